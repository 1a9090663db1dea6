internal import JWTKit

/// The key set of an OIDC provider (RFC 7517), which verifies the signatures of its tokens.
package struct OpenIDKeys: Sendable {
    private struct AnyPayload: JWTPayload {
        func verify(using algorithm: some JWTAlgorithm) async throws {}
    }

    private let keys: JWTKeyCollection

    /// - Parameter json: the key set as the provider serves it; each key names its algorithm.
    package init(json: String) async throws(IdentityError) {
        self.keys = JWTKeyCollection()
        do {
            try await self.keys.add(jwksJSON: json)
        } catch {
            throw IdentityError(.invalidKey, "read an OIDC provider's JWKS", cause: error)
        }
    }

    /// True if one of the keys verifies the token's signature. The caller must check times, issuer and audience.
    package func hasSigned(_ token: String) async -> Bool {
        (try? await self.keys.verify(token, as: AnyPayload.self)) != nil
    }
}
