internal import Core
internal import Crypto
internal import Documents
internal import KubernetesAPI
package import Logging
internal import Logs
internal import NIOCore
internal import Synchronization
internal import Transport

/// The sign-in at an OpenID Connect provider, by the authorization code flow with PKCE (RFC 7636).
///
/// It only obtains an ID token. The API server verifies that, as it does with every other bearer token.
package struct OpenIDLogin: Sendable {
    /// Anybody can begin a sign-in, so the requests to the provider that run at the same time are limited.
    private static let requestsMax = 8
    private static let requests = Atomic(0)
    private static let timeout = Duration.seconds(10)
    private static let answerBytesMax = 1 << 20

    /// The URL of the provider's discovery document.
    package var discoveryURL: String
    /// CA bundle for the provider's certificate (PEM); nil: the system's root CAs.
    package var caPEM: String?
    /// The client's ID at the provider.
    package var clientID: String
    /// The client's secret; nil for a public client.
    package var clientSecret: String?
    /// The scopes to ask for.
    package var scopes: [String]
    private let logger: Logger

    /// Creates the login of a public client.
    package init(discoveryURL: String, clientID: String, scopes: [String], logger: Logger) {
        self.discoveryURL = discoveryURL
        self.clientID = clientID
        self.scopes = scopes
        self.logger = logger
    }

    /// Returns the provider's page, and the secret that the browser must keep until it comes back.
    func start(callback: String) async throws -> (url: String, secret: String) {
        let secret = Base64.encodeURL(SymmetricKey(size: .bits256).withUnsafeBytes { Array($0) })
        let query = Self.form([
            ("response_type", "code"), ("client_id", self.clientID), ("redirect_uri", callback),
            ("scope", self.scopes.joined(separator: " ")), ("state", Self.state(of: secret)),
            ("code_challenge", Self.hash(secret)), ("code_challenge_method", "S256"),
        ])
        let page = try await self.endpoint("authorization_endpoint")
        return (page + (page.contains("?") ? "&" : "?") + query, secret)
    }

    /// Exchanges the provider's answer for an ID token.
    /// - Parameter secrets: those that the browser has kept. One must belong to the answer, or another site forged it.
    func finish(_ answer: TextMap<String>, secrets: [String], callback: String) async throws -> String {
        guard let secret = secrets.first(where: { Self.state(of: $0) == answer["state"] }) else {
            throw StatusError.unauthorized("the sign-in took too long, or was begun in another browser; try again")
        }
        guard let code = answer["code"] else { throw Self.loginError(answer["error_description"] ?? answer["error"]) }
        var fields = [
            ("grant_type", "authorization_code"), ("code", code), ("redirect_uri", callback),
            ("client_id", self.clientID), ("code_verifier", secret),
        ]
        if let clientSecret { fields.append(("client_secret", clientSecret)) }
        let tokens = try await self.ask(try await self.endpoint("token_endpoint"), form: Self.form(fields))
        guard let token = tokens["id_token"]?.string else {
            throw Self.loginError(tokens["error_description"]?.string ?? tokens["error"]?.string)
        }
        return token
    }

    private func endpoint(_ name: String) async throws -> String {
        guard let url = try await self.ask(self.discoveryURL, form: nil)[name]?.string, url.hasPrefix("https://"),
            url.isVisibleASCII
        else { throw StatusError.serviceUnavailable("\(self.discoveryURL) names no \(name) with https") }
        return url
    }

    private func ask(_ address: String, form: String?) async throws -> JSONValue {
        let running = Self.requests.add(1, ordering: .relaxed).newValue
        defer { Self.requests.subtract(1, ordering: .relaxed) }
        guard running <= Self.requestsMax else {
            throw StatusError.tooManyRequests("too many sign-ins are under way; try again", retryAfterSeconds: 1)
        }
        do {
            let answer = try await self.fetch(address, form: form)
            self.logger.succeeded(to: "ask the identity provider")
            return answer
        } catch {
            self.logger.failed(to: "ask the identity provider", cause: "\(address): \(error)", logAfter: .zero)
            throw StatusError.serviceUnavailable("the identity provider does not answer; the API server's log says why")
        }
    }

    private func fetch(_ address: String, form: String?) async throws -> JSONValue {
        guard let url = HTTPURL(address) else { throw StatusError.badRequest("not a URL") }
        var options = HTTPClientOptions(proxy: try ProxySettings.current.proxy(for: url))
        options.version = .negotiated
        let tls = TLSClientConfiguration(trust: self.caPEM.map { .authorities(pem: $0) } ?? .system)
        let client = try HTTPClient(endpoint: url.endpoint, tls: tls, options: options, logger: self.logger)
        var head = HTTPRequestHead(
            method: form == nil ? "GET" : "POST",
            path: url.path,
            headers: ["accept": "application/json"]
        )
        if form != nil { head.headers.append("content-type", "application/x-www-form-urlencoded") }
        return try await client.shuttingDown {
            let response = try await client.execute(
                head,
                body: form.map { ByteBuffer(string: $0) },
                timeout: Self.timeout
            )
            let body = try await response.body.collect(upTo: Self.answerBytesMax)
            return try JSONParser.parse(Array(buffer: body))
        }
    }

    private static func loginError(_ reason: String?) -> StatusError {
        .unauthorized("the identity provider refused the sign-in: \(reason?.prefix(500) ?? "it sent no ID token")")
    }

    private static func state(of secret: String) -> String { Self.hash("state " + secret) }

    private static func hash(_ text: String) -> String { Base64.encodeURL(Array(SHA256.hash(data: Array(text.utf8)))) }

    private static func form(_ fields: [(String, String)]) -> String {
        fields.map { "\($0)=\(PercentEncoding.encode($1))" }.joined(separator: "&")
    }
}
