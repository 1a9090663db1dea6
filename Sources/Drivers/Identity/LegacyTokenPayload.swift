internal import JWTKit

/// The JWT payload of a legacy Secret-based token, with the claim names that Kubernetes uses.
struct LegacyTokenPayload: JWTPayload {
    static let issuer = "kubernetes/serviceaccount"

    private enum CodingKeys: String, CodingKey {
        case iss, sub
        case namespace = "kubernetes.io/serviceaccount/namespace"
        case secret = "kubernetes.io/serviceaccount/secret.name"
        case name = "kubernetes.io/serviceaccount/service-account.name"
        case uid = "kubernetes.io/serviceaccount/service-account.uid"
    }

    var iss: String
    var sub: String
    var namespace: String
    var secret: String
    var name: String
    var uid: String

    init(_ claims: LegacyTokenClaims) {
        self.iss = Self.issuer
        self.sub = claims.username
        self.namespace = claims.namespace
        self.secret = claims.secretName
        self.name = claims.serviceAccount.name
        self.uid = claims.serviceAccount.uid
    }

    /// Does nothing: the library checks the signature, and the token does not expire.
    func verify(using algorithm: some JWTAlgorithm) async throws {}

    var claims: LegacyTokenClaims {
        LegacyTokenClaims(
            namespace: self.namespace,
            serviceAccount: .init(name: self.name, uid: self.uid),
            secretName: self.secret
        )
    }
}
