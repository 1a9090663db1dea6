internal import Core
internal import Identity
internal import KubernetesAPI

/// Authenticates service account tokens. A token is valid only while its account and its bound object exist.
struct AccountTokens: TokenVerifier {
    private static let legacyIssuer = "kubernetes/serviceaccount"
    private static let extraPrefix = "authentication.kubernetes.io/"

    let key: ServiceAccountKey
    let issuers: Set<String>
    /// The implicit audiences of tokens that name none: this server's.
    let ownAudiences: [String]
    let clock: any WallClock
    let stored: StoredObjects

    func verify(_ token: String, audiences: [String]) async throws -> Authentication? {
        guard let issuer = TokenText.issuer(of: token) else { return nil }
        if self.issuers.contains(issuer) { return try await self.bound(token, issuer: issuer, audiences: audiences) }
        return issuer == Self.legacyIssuer ? try await self.legacy(token, audiences) : nil
    }

    private func bound(_ token: String, issuer: String, audiences: [String]) async throws -> Authentication {
        let claims: ServiceAccountClaims
        do {
            claims = try await self.key.verify(
                token,
                issuer: issuer,
                audiences: audiences,
                now: self.clock.now()
            )
        } catch {
            throw StatusError.unauthorized()
        }
        let account = claims.serviceAccount
        try await self.require(CoreV1.ServiceAccount.self, namespace: claims.namespace, reference: account)
        var user = User(name: claims.username, uid: account.uid, groups: claims.groups)
        if let secret = claims.secret {
            try await self.require(CoreV1.Secret.self, namespace: claims.namespace, reference: secret)
        }
        if let pod = claims.pod {
            try await self.require(CoreV1.Pod.self, namespace: claims.namespace, reference: pod)
            user.extra[Self.extraPrefix + "pod-name"] = [pod.name]
            user.extra[Self.extraPrefix + "pod-uid"] = [pod.uid]
        }
        if let node = claims.node {
            // A pod's token says on which node the pod was; only a token that is bound to the node itself dies with it.
            if claims.pod == nil { try await self.require(CoreV1.Node.self, namespace: "", reference: node) }
            user.extra[Self.extraPrefix + "node-name"] = [node.name]
            user.extra[Self.extraPrefix + "node-uid"] = [node.uid]
        }
        if !claims.tokenID.isEmpty { user.extra[User.credentialID] = ["JTI=\(claims.tokenID)"] }
        return Authentication(user: user, audiences: audiences.filter(claims.audiences.contains))
    }

    /// Authenticates a legacy token, which is valid only while its Secret holds it.
    private func legacy(_ token: String, _ audiences: [String]) async throws -> Authentication {
        let meant = audiences.filter(self.ownAudiences.contains)
        guard !meant.isEmpty, let claims = try? await self.key.verifyLegacy(token) else {
            throw StatusError.unauthorized()
        }
        try await self.require(
            CoreV1.ServiceAccount.self,
            namespace: claims.namespace,
            reference: claims.serviceAccount
        )
        let name = claims.secretName
        guard let secret = try await self.stored.find(CoreV1.Secret.self, namespace: claims.namespace, name: name),
            secret.metadata.deletionTimestamp == nil, SameText.isSame(secret.data["token"] ?? [], Array(token.utf8))
        else { throw StatusError.unauthorized() }
        // Even a rejected use keeps the token from being deleted.
        await LegacyTokenTracking.noteUse(of: secret, in: self.stored)
        guard secret.metadata.labels[LegacyTokenTracking.invalidSinceLabel, default: ""].isEmpty else {
            throw StatusError.unauthorized()
        }
        return Authentication(
            user: User(name: claims.username, uid: claims.serviceAccount.uid, groups: claims.groups),
            audiences: meant
        )
    }

    private func require(
        _ type: (some TypedMessage).Type,
        namespace: String,
        reference: ServiceAccountClaims.Reference
    ) async throws {
        let found = try await self.stored.of(type)?.metadata(namespace: namespace, name: reference.name)
        guard let meta = found, meta.uid == reference.uid, self.isThere(meta) else {
            throw StatusError.unauthorized()
        }
    }

    /// True unless the `deletionTimestamp` is a minute or more ago: an object being deleted gets that long to finish
    /// its work.
    private func isThere(_ meta: MetaV1.ObjectMeta) -> Bool {
        guard let deletion = meta.deletionTimestamp else { return true }
        return self.clock.now() < deletion.instant + .seconds(60)
    }
}
