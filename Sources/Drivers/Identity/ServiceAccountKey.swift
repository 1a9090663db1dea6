package import Core
internal import JWTKit

/// The key that signs the tokens of service accounts, and those that verify them: RSA (RS256) or ECDSA (ES256, ES384,
/// ES512).
package struct ServiceAccountKey: Sendable {
    /// The maximum token size. Longer tokens are rejected without being parsed.
    package static let tokenSizeBytesMax = 16_384

    /// The allowed clock skew between issuer and verifier, as in Kubernetes.
    private static let leeway = Duration.seconds(60)

    /// The private key: whoever has it can be any service account.
    package let privateKeyPEM: String
    /// The public half of the signing key, for components that only verify tokens.
    package let publicKeyPEM: String
    /// The key ID in a token's header: the hash of the public key, as Kubernetes computes it.
    package let keyID: String
    /// The algorithms of the verification keys, sorted.
    package let algorithms: [String]
    /// The verification keys as the JSON web key set that `/openid/v1/jwks` serves.
    package let jsonWebKeySet: String
    private let signer: JWTKeyCollection
    private let verifiers: JWTKeyCollection
    private let verified = VerifiedTokens()

    /// Makes a new key (ECDSA P-256).
    package init() async throws(IdentityError) {
        let key: AccountPrivateKey
        do {
            key = try AccountPrivateKey()
        } catch {
            throw IdentityError(.invalidKey, "generate a service account key", cause: error)
        }
        try await self.init(key, [key.publicKey])
    }

    /// Loads a key from PEM text.
    /// - Parameter verification: The PEM texts of the keys that verify tokens; if empty, the signing key is used.
    package init(privateKeyPEM: String, verification: [String] = []) async throws(IdentityError) {
        let key = try AccountPrivateKey(pem: privateKeyPEM)
        var verifiers: [AccountPublicKey] = []
        for pem in verification { verifiers += try AccountPublicKey.read(pem: pem) }
        try await self.init(key, verifiers.isEmpty ? [key.publicKey] : verifiers)
    }

    private init(_ key: AccountPrivateKey, _ verifiers: [AccountPublicKey]) async throws(IdentityError) {
        self.privateKeyPEM = key.pem
        self.publicKeyPEM = key.publicKey.pem
        self.keyID = key.publicKey.keyID
        self.algorithms = Set(verifiers.map(\.algorithm)).sorted()
        self.signer = JWTKeyCollection()
        self.verifiers = JWTKeyCollection()
        await key.add(to: self.signer)
        var seen: Set<String> = []
        var described: [String] = []
        for verifier in verifiers where seen.insert(verifier.keyID).inserted {
            await verifier.add(to: self.verifiers)
            described.append(try verifier.jsonWebKey())
        }
        self.jsonWebKeySet = #"{"keys":[\#(described.joined(separator: ","))]}"#
    }

    /// Signs a token that makes `claims`.
    package func sign(_ claims: ServiceAccountClaims) async throws(IdentityError) -> String {
        do {
            return try await self.signer.sign(ServiceAccountPayload(claims), kid: JWKIdentifier(string: self.keyID))
        } catch {
            throw IdentityError(.invalidToken, "sign a token for \(claims.username)", cause: error)
        }
    }

    /// Signs a legacy Secret-based token.
    package func sign(_ claims: LegacyTokenClaims) async throws(IdentityError) -> String {
        do {
            return try await self.signer.sign(LegacyTokenPayload(claims), kid: JWKIdentifier(string: self.keyID))
        } catch {
            throw IdentityError(.invalidToken, "sign a token for \(claims.username)", cause: error)
        }
    }

    /// Verifies a legacy Secret-based token and returns its claims.
    package func verifyLegacy(_ token: String) async throws(IdentityError) -> LegacyTokenClaims {
        guard token.utf8.count <= Self.tokenSizeBytesMax,
            let payload = try? await self.verifiers.verify(token, as: LegacyTokenPayload.self, iteratingKeys: true),
            payload.iss == LegacyTokenPayload.issuer, payload.sub == payload.claims.username
        else { throw IdentityError(.invalidToken, "verify a token: malformed, or not signed by this cluster") }
        return payload.claims
    }

    /// Checks the signature, the time against `now`, the issuer, and that the token is meant for one of `audiences`.
    package func verify(
        _ token: String,
        issuer: String,
        audiences: [String],
        now: Instant
    ) async throws(IdentityError) -> ServiceAccountClaims {
        guard token.utf8.count <= Self.tokenSizeBytesMax else {
            throw IdentityError(.invalidToken, "verify a token: longer than \(Self.tokenSizeBytesMax) bytes")
        }
        let payload: ServiceAccountPayload
        do {
            payload = try await self.verified.payload(of: token) {
                try await self.verifiers.verify(token, as: ServiceAccountPayload.self, iteratingKeys: true)
            }
        } catch {
            // The cause is left out: it may quote the token.
            throw IdentityError(.invalidToken, "verify a token: malformed, or not signed by this cluster")
        }
        let claims = payload.claims
        guard claims.issuer == issuer, payload.sub == claims.username else {
            throw IdentityError(.invalidToken, "verify a token: issuer or subject is not of this cluster")
        }
        guard now - Self.leeway <= claims.expiresAt else {
            throw IdentityError(.expired, "verify a token: it has expired")
        }
        guard payload.nbf <= (now + Self.leeway).secondsSinceEpoch else {
            throw IdentityError(.expired, "verify a token: it is not valid yet")
        }
        guard claims.audiences.contains(where: audiences.contains) else {
            throw IdentityError(.wrongAudience, "verify a token: audience mismatch")
        }
        return claims
    }
}
