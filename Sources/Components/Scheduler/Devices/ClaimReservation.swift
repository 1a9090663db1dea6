internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The change that PreBind makes to a ResourceClaim: its allocation, if it has none, and the pod in `reservedFor`.
struct ClaimReservation: Sendable {
    /// The error when the claim has changed so that the decision no longer holds.
    struct Outdated: Error, CustomStringConvertible {
        var description: String
    }

    private static let attemptsMax = 10

    /// The claim as it was when the pod's node was chosen.
    var claim: ResourceV1.ResourceClaim
    var allocation: ResourceV1.AllocationResult
    /// The requests of each container, if the claim is for extended resources and has to be created first.
    var mappings: [CoreV1.ContainerExtendedResourceRequest]?

    var key: ObjectKey { ObjectKey(self.claim.metadata) }
    /// True if the allocation is yet to be written.
    var isNew: Bool { self.claim.status.allocation == nil }

    /// Writes the reservation, also onto newer versions of the claim, because all pods that share a claim write to it.
    /// - Returns: the claim as the server has stored it.
    func write(for pod: CoreV1.Pod, with client: KubernetesClient) async throws -> ResourceV1.ResourceClaim {
        var claim = self.claim
        for _ in 1..<Self.attemptsMax {
            do {
                return try await self.write(over: claim, for: pod, with: client)
            } catch let error as StatusError where error.isConflict {
                claim = try await client.get(type(of: claim), namespace: self.key.namespace, name: self.key.name)
            }
        }
        return try await self.write(over: claim, for: pod, with: client)
    }

    private func write(
        over current: ResourceV1.ResourceClaim,
        for pod: CoreV1.Pod,
        with client: KubernetesClient
    ) async throws -> ResourceV1.ResourceClaim {
        guard current.metadata.uid == self.claim.metadata.uid, current.metadata.deletionTimestamp == nil else {
            throw Outdated(description: "claim \(self.key) got deleted in the meantime")
        }
        guard current.status.allocation == self.claim.status.allocation else {
            let change = current.status.allocation == nil ? "deallocated" : "allocated"
            throw Outdated(description: "claim \(self.key) got \(change) elsewhere in the meantime")
        }
        var claim = current
        if self.isNew, !claim.metadata.finalizers.contains(ResourceClaims.finalizer) {
            claim.metadata.finalizers.append(ResourceClaims.finalizer)
            claim = try await client.update(claim)
        }
        claim.status.allocation = self.allocation
        if !claim.isReserved(for: pod) { claim.status.reservedFor.append(ResourceClaims.consumer(pod)) }
        return try await client.updateStatus(claim)
    }
}
