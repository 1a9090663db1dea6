internal import Core
internal import NIOCore
internal import Synchronization
internal import Transport

extension RegistryConnection {
    /// The characters in scopes that need no percent-encoding in a query.
    private static let kept = ":/,"

    private struct TokenAnswer: Codable {
        var token: String?
        var accessToken: String?

        enum CodingKeys: String, CodingKey {
            case token
            case accessToken = "access_token"
        }
    }

    /// Obtains the `Authorization` value for later requests, as the host's `WWW-Authenticate` challenges ask.
    func authenticate(_ headers: [String], on url: HTTPURL) async throws {
        for challenge in headers.compactMap(AuthenticationChallenge.init) {
            switch challenge {
            case .basic:
                guard let authorization = self.credentials?.authorization else { continue }
                self.state.withLock { $0.authorization = authorization }
                return
            case .bearer(let realm, let service, let scope):
                let token = try await self.token(realm: realm, service: service, scope: scope, url)
                self.state.withLock { $0.authorization = "Bearer " + token }
                return
            }
        }
    }

    private func token(realm: String, service: String?, scope: String?, _ registry: HTTPURL) async throws -> String {
        var fields = [("scope", scope ?? "repository:\(self.reference.repository):pull")]
        if let service { fields.append(("service", service)) }
        // An identity token is sent in the body, because URLs are logged along the way.
        var isExchange = false
        if case .identity(let token)? = self.credentials {
            isExchange = true
            fields += [("grant_type", "refresh_token"), ("refresh_token", token), ("client_id", "martlet")]
        }
        let form = fields.map { "\($0)=\(PercentEncoding.encode($1, keeping: Self.kept))" }.joined(separator: "&")
        let joint = realm.contains("?") ? "&" : "?"
        guard let url = HTTPURL(isExchange ? realm : realm + joint + form), url.isSecure || !registry.isSecure
        else {
            throw RuntimeError(.unavailable, "\(self.reference): unusable token service \(realm)")
        }
        var headers: HTTPHeaders = ["user-agent": "martlet", "accept": "application/json"]
        if let authorization = self.credentials?.authorization { headers.set("authorization", authorization) }
        if isExchange { headers.set("content-type", "application/x-www-form-urlencoded") }
        let response = try await self.send(url, headers, form: isExchange ? form : nil)
        guard response.status == 200 else {
            if response.status == 401 || response.status == 403 { throw await self.denial(response) }
            let status = Self.unexpected(response, method: isExchange ? "POST" : "GET", from: url)
            throw RuntimeError(.unavailable, "\(self.reference): failed to authorize: \(status)")
        }
        let bytes = Array(try await response.body.collect(upTo: 1 << 20).readableBytesView)
        let answer = try JSONFile.decodeForeign(TokenAnswer.self, from: bytes, "token")
        guard let token = answer.token ?? answer.accessToken, !token.isEmpty else {
            throw RuntimeError(.unavailable, "\(self.reference): token service returned no token")
        }
        return token
    }
}

/// A registry's authentication challenge: the `www-authenticate` header of its 401 (RFC 9110, section 11.6.1).
enum AuthenticationChallenge: Hashable {
    case basic
    /// A token from the realm, for a service and a scope.
    case bearer(realm: String, service: String?, scope: String?)

    /// Nil when the header asks for something else.
    init?(_ header: String) {
        let scheme = header.prefix { $0 != " " }
        let parameters = Self.parameters(header[scheme.endIndex...])
        switch scheme.lowercased() {
        case "basic": self = .basic
        case "bearer":
            guard let realm = parameters["realm"] else { return nil }
            self = .bearer(realm: realm, service: parameters["service"], scope: parameters["scope"])
        default: return nil
        }
    }

    /// `name="value",name=value`; quoted values may hold commas.
    private static func parameters(_ text: Substring) -> [String: String] {
        var result: [String: String] = [:]
        var rest = text
        while true {
            rest = rest.drop { $0 == " " || $0 == "," }
            let name = rest.prefix { $0 != "=" }
            rest = rest[name.endIndex...].dropFirst()
            guard !name.isEmpty, !rest.isEmpty else { return result }
            if rest.first == "\"" {
                let value = rest.dropFirst().prefix { $0 != "\"" }
                rest = rest[value.endIndex...].dropFirst()
                result[name.lowercased()] = String(value)
            } else {
                let value = rest.prefix { $0 != "," }
                rest = rest[value.endIndex...]
                result[name.lowercased()] = String(value)
            }
        }
    }
}
