internal import Core
internal import Identity
internal import KubernetesAPI

/// Authenticates the bootstrap tokens of joining machines, by the Secrets `bootstrap-token-<id>` in `kube-system`.
struct BootstrapTokens: TokenVerifier {
    let stored: StoredObjects
    let clock: any WallClock

    func verify(_ token: String, audiences: [String]) async throws -> Authentication? {
        guard let token = BootstrapToken(token) else { return nil }
        let namespace = BootstrapToken.namespace
        let name = BootstrapToken.secretName(id: token.id)
        guard let secret = try await self.stored.find(CoreV1.Secret.self, namespace: namespace, name: name),
            secret.type == .bootstrapToken, secret.metadata.deletionTimestamp == nil,
            let record = BootstrapToken.Record(secretName: name, data: secret.data),
            SameText.isSame(record.token.secret.utf8, token.secret.utf8),
            record.allows(.authentication, at: self.clock.now()),
            record.extraGroups.allSatisfy(BootstrapToken.isExtraGroup)
        else { throw StatusError.unauthorized() }
        var groups = [BootstrapToken.group]
        for group in record.extraGroups where !groups.contains(group) { groups.append(group) }
        return Authentication(user: User(name: "system:bootstrap:\(token.id)", groups: groups), audiences: audiences)
    }
}
