package import Core

/// The claims of a service account token: subject, audiences, lifetime and bound object.
package struct ServiceAccountClaims: Hashable, Sendable {
    /// An object that the token is bound to. The token is valid only while the object exists.
    package struct Reference: Hashable, Sendable, Codable {
        /// The object's name.
        package var name: String
        /// The object's uid.
        package var uid: String

        /// Refers to an object.
        package init(name: String, uid: String) {
            self.name = name
            self.uid = uid
        }
    }

    /// The cluster's issuer URL.
    package var issuer: String
    /// The token's audiences (`aud`); never empty.
    package var audiences: [String]
    /// The service account's namespace.
    package var namespace: String
    /// The service account.
    package var serviceAccount: Reference
    /// The pod that the token is bound to.
    package var pod: Reference?
    /// The node of that pod.
    package var node: Reference?
    /// The secret that the token is bound to.
    package var secret: Reference?
    /// The token's unique ID (`jti`).
    package var tokenID: String
    /// The time of issue (`iat`), from which the token is valid.
    package var issuedAt: Instant
    /// The expiry time (`exp`).
    package var expiresAt: Instant

    /// Makes the claims of one token.
    package init(
        issuer: String,
        audiences: [String],
        namespace: String,
        serviceAccount: Reference,
        pod: Reference? = nil,
        node: Reference? = nil,
        secret: Reference? = nil,
        tokenID: String,
        issuedAt: Instant,
        expiresAt: Instant
    ) {
        self.issuer = issuer
        self.audiences = audiences
        self.namespace = namespace
        self.serviceAccount = serviceAccount
        self.pod = pod
        self.node = node
        self.secret = secret
        self.tokenID = tokenID
        self.issuedAt = issuedAt
        self.expiresAt = expiresAt
    }

    /// The user's name that Kubernetes gives the account.
    package var username: String {
        "system:serviceaccount:\(self.namespace):\(self.serviceAccount.name)"
    }

    /// The groups that Kubernetes puts the account in.
    package var groups: [String] {
        ["system:serviceaccounts", "system:serviceaccounts:\(self.namespace)", "system:authenticated"]
    }
}
