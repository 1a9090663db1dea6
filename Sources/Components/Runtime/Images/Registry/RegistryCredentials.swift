internal import FoundationEssentials

/// The credentials with which a client authenticates to a registry.
package enum RegistryCredentials: Sendable {
    case basic(user: String, password: String)
    /// A bearer token made elsewhere.
    case token(String)
    /// An identity token (OAuth 2 refresh token), which the registry's token service exchanges for access tokens.
    case identity(String)

    /// Decodes `user:password` in base64, as Docker's configuration files store it.
    init?(encoded: String) {
        guard !encoded.isEmpty, let data = Data(base64Encoded: encoded) else { return nil }
        let parts = String(decoding: data, as: UTF8.self).split(separator: ":", maxSplits: 1)
        guard parts.count == 2 else { return nil }
        self = .basic(user: String(parts[0]), password: String(parts[1]))
    }

    /// The value of an `authorization` header; nil for an identity token, which must be exchanged first.
    var authorization: String? {
        switch self {
        case .basic(let user, let password): "Basic " + Data("\(user):\(password)".utf8).base64EncodedString()
        case .token(let token): "Bearer " + token
        case .identity: nil
        }
    }
}
