internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The change that PostFilter makes to a ResourceClaim that is in its pod's way.
struct ClaimRelease: Sendable {
    enum Action: Equatable {
        /// Frees the devices, so that the next attempt can choose others.
        case deallocate
        /// Takes the pod out of `reservedFor`, so that the last pod of a claim whose devices failed can deallocate it.
        case unreserve(podUID: String)
        /// Deletes the claim that an earlier attempt has made for extended resources.
        case delete
    }

    let claim: ResourceV1.ResourceClaim
    let action: Action

    /// Fails with a conflict if the claim has changed since the decision.
    func write(with client: KubernetesClient) async throws {
        var claim = self.claim
        switch self.action {
        case .deallocate: claim.status = ResourceV1.ResourceClaimStatus()
        case .unreserve(let uid): claim.status.reservedFor.removeAll { $0.uid == uid }
        case .delete:
            claim.metadata.finalizers.removeAll { $0 == ResourceClaims.finalizer }
            let metadata = try await client.update(claim).metadata
            guard metadata.deletionTimestamp == nil else { return }
            return try await client.delete(type(of: claim), namespace: metadata.namespace, name: metadata.name)
        }
        try await client.updateStatus(claim)
    }
}
