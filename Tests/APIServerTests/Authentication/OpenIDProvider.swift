import APIServer
import Core
import Documents
import Identity
import Synchronization
import Testing
import Transport

/// An identity provider: a server with a discovery document and keys, which can change and fail.
final class OpenIDProvider: Sendable {
    private struct State {
        var keys: [JSONValue]
        var isBroken = false
        var keysAskedCount = 0
        var named: String?
    }

    let url: String
    let caPEM: String
    private let state: Mutex<State>

    private init(_ url: String, _ caPEM: String, _ state: State) {
        self.url = url
        self.caPEM = caPEM
        self.state = Mutex(state)
    }

    /// Runs `body` beside a provider that has these keys.
    static func run(_ keys: [OpenIDKey], _ body: (OpenIDProvider) async throws -> Void) async throws {
        let authority = try CertificateAuthority(commonName: "provider", now: SystemWallClock().now())
        let running = Mutex<OpenIDProvider?>(nil)
        try await WebhookServer.run(authority) { path, _ in
            running.withLock { $0 }?.answer(path)
        } _: { url in
            let provider = OpenIDProvider(url, authority.certificatePEM, State(keys: keys.map(\.json)))
            running.withLock { $0 = provider }
            try await body(provider)
        }
    }

    private func answer(_ path: String) -> JSONValue? {
        self.state.withLock { state in
            guard !state.isBroken else { return nil }
            switch path {
            case "/.well-known/openid-configuration", "/elsewhere":
                return ["issuer": .string(state.named ?? self.url), "jwks_uri": .string(self.url + "/keys")]
            case "/keys":
                state.keysAskedCount += 1
                return ["keys": .array(state.keys)]
            default: return nil
            }
        }
    }

    /// How often somebody has asked for the keys.
    var keysAskedCount: Int { self.state.withLock { $0.keysAskedCount } }

    /// From now on the provider has other keys.
    func change(to keys: [OpenIDKey]) { self.state.withLock { $0.keys = keys.map(\.json) } }

    /// From now on the provider answers nothing of use; or does again.
    func setBroken(_ isBroken: Bool) { self.state.withLock { $0.isBroken = isBroken } }

    /// From now on its document names another issuer.
    func name(_ issuer: String) { self.state.withLock { $0.named = issuer } }

    /// The entry of an AuthenticationConfiguration.
    func entry(
        audiences: [String] = ["martlet"],
        mappings: JSONValue = ["username": ["claim": "sub", "prefix": ""]],
        more: [(String, JSONValue)] = [],
        issuer: [(String, JSONValue)] = []
    ) -> JSONValue {
        var about: JSONObject = [
            "url": .string(self.url), "certificateAuthority": .string(self.caPEM),
            "audiences": .array(audiences.map(JSONValue.string)),
        ]
        for (name, value) in issuer { about[name] = value }
        return .object(JSONObject([("issuer", .object(about)), ("claimMappings", mappings)] + more))
    }

    /// An AuthenticationConfiguration of these entries.
    static func file(_ entries: JSONValue...) -> String {
        let file: JSONValue = [
            "apiVersion": "apiserver.config.k8s.io/v1beta1", "kind": "AuthenticationConfiguration",
            "jwt": .array(entries),
        ]
        return file.text
    }
}

extension TestServer {
    /// Whom the server takes the bearer of a token for: the review, or a rejection.
    func whoAmI(_ token: String) async throws -> TestResponse {
        let nobody = try Self.client(self.port, self.authority, user: nil)
        let path = "/apis/authentication.k8s.io/v1/selfsubjectreviews"
        let headers: HTTPHeaders = ["authorization": "Bearer \(token)"]
        let answer = try await Self.send(nobody, "POST", path, Array("{}".utf8), headers: headers)
        await nobody.shutdown()
        return answer
    }
}
