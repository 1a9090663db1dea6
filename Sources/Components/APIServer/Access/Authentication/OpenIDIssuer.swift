/// An OpenID Connect identity provider whose tokens the server accepts.
package struct OpenIDIssuer: Hashable, Sendable {
    /// The issuer URL: the tokens' `iss` and the base of the provider's discovery document.
    package var url: String
    /// The URL of the discovery document, if it is not at the default location.
    package var discoveryURL: String?
    /// CA bundle for the provider's certificate (PEM); nil: the system's root CAs.
    package var caPEM: String?
    /// Accepted audiences; a token must name one of them.
    package var audiences: [String]
    /// The claim that is the user's name.
    package var usernameClaim = "sub"
    /// The prefix added to the username.
    package var usernamePrefix: String
    /// The claim that holds the user's groups.
    package var groupsClaim: String?
    /// The prefix added to each group name.
    package var groupsPrefix = ""
    /// The claim that is the user's uid.
    package var uidClaim: String?
    /// Accepted signing algorithms (RFC 7518 §3.1).
    package var signingAlgorithms = Self.knownAlgorithms
    /// Claims that tokens must make, with these values.
    package var requiredClaims: [String: String] = [:]
    /// The CEL expressions that validate and map claims, where naming a claim is not enough.
    package var mapping = ClaimMapping()

    /// The supported signing algorithms, all of which are asymmetric.
    package static let knownAlgorithms: Set<String> = [
        "RS256", "RS384", "RS512", "ES256", "ES384", "ES512", "PS256", "PS384", "PS512",
    ]

    /// Creates an issuer. By default its usernames are prefixed with its URL, to keep them apart from other issuers'.
    package init(url: String, audiences: [String]) {
        self.url = url
        self.audiences = audiences
        self.usernamePrefix = url + "#"
    }
}
