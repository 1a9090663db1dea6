/// An identity provider whose tokens the server takes (OpenID Connect).
package struct OpenIDIssuer: Hashable, Sendable {
    /// The issuer URL: the tokens' `iss` and the base of the provider's discovery document.
    package var url: String
    /// Another place of the discovery document.
    package var discoveryURL: String?
    /// CA bundle for the provider's certificate (PEM); nil: the system's root CAs.
    package var authorityPEM: String?
    /// Accepted audiences; a token must name one of them.
    package var audiences: [String]
    /// The claim that is the user's name.
    package var usernameClaim = "sub"
    /// Put before the name.
    package var usernamePrefix: String
    /// The claim that holds the user's groups.
    package var groupsClaim: String?
    /// Put before each group.
    package var groupsPrefix = ""
    /// The claim that is the user's uid.
    package var uidClaim: String?
    /// Accepted signing algorithms (RFC 7518 §3.1).
    package var signingAlgorithms = Self.knownAlgorithms
    /// Claims that tokens must make, with these values.
    package var requiredClaims: [String: String] = [:]
    /// Expressions that say more than the claims by their names.
    package var mapping = ClaimMapping()

    /// Ways of signing that need no secret in common.
    package static let knownAlgorithms: Set<String> = [
        "RS256", "RS384", "RS512", "ES256", "ES384", "ES512", "PS256", "PS384", "PS512",
    ]

    /// A provider; names are told from those of other issuers by the issuer's URL, unless another prefix is set.
    package init(url: String, audiences: [String]) {
        self.url = url
        self.audiences = audiences
        self.usernamePrefix = url + "#"
    }
}
