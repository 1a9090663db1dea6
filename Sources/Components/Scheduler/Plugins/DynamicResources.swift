internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// DynamicResources: rules out nodes that do not reach a pod's allocated claims, or lack devices for others.
final class DynamicResourcesFilter: Filter {
    /// The limit of search steps per node, and the lower limit once a cycle has spent `cycleSteps`.
    private static let nodeSteps = (most: 50_000, least: 1000)
    private static let cycleSteps = 200_000

    private let input: PluginInput
    private let allocated: [ResourceV1beta1.ResourceClaim]
    private let unallocated: [ResourceV1beta1.ResourceClaim]
    private let allocator: DeviceAllocator
    private var stepsLeft = DynamicResourcesFilter.cycleSteps
    /// The allocation results by node. They do not depend on pods, so they also hold for preemption.
    private var results: [NodeSlot: Result<[ResourceV1beta1.AllocationResult], Rejection>] = [:]
    /// The claims that have ruled out a node, as indices into `allocated`.
    private var unavailable: Set<Int> = []

    init?(_ input: PluginInput) throws(Rejection) {
        guard input.pod.hasResourceClaims else { return nil }
        let claims = try Self.claims(of: input.pod, in: input.cluster.devices)
        self.input = input
        self.allocated = claims.filter { $0.status.allocation != nil }
        self.unallocated = claims.filter { $0.status.allocation == nil }
        self.allocator = try DeviceAllocator(self.unallocated, classes: input.cluster.devices.classes)
    }

    private static func claims(
        of pod: ScheduledPod,
        in state: DeviceState
    ) throws(Rejection) -> [ResourceV1beta1.ResourceClaim] {
        func refusal(_ reason: String) -> Rejection { Rejection(reason, isFinal: true) }
        guard state.isEnabled else { throw refusal("the scheduler's feature gate DynamicResourceAllocation is off") }
        var claims: [ResourceV1beta1.ResourceClaim] = []
        for entry in pod.pod.spec.resourceClaims {
            let reference = ResourceClaims.reference(entry, of: pod.pod)
            guard reference != .pending else { throw refusal(ResourceClaims.notCreated(for: pod.pod)) }
            guard let name = reference.name else { continue }
            let key = ObjectKey(namespace: pod.key.namespace, name: name)
            guard let claim = state.claims[key] else { throw refusal("could not find ResourceClaim \"\(key)\"") }
            if claim.metadata.deletionTimestamp != nil { throw refusal("resourceclaim \"\(name)\" is being deleted") }
            if case .generated = reference, let fault = ResourceClaims.ownerFault(of: claim, for: pod.pod) {
                throw refusal(fault)
            }
            if claim.status.reservedFor.count >= ResourceClaims.consumersMax, !claim.isReserved(for: pod.pod) {
                throw refusal("resourceclaim in use")
            }
            if claim.status.allocation == nil, state.allocating.contains(key) {
                throw refusal("resource claim \(key) is in the process of being allocated")
            }
            if !claims.contains(claim) { claims.append(claim) }
        }
        return claims
    }

    func removeInfeasible(from nodes: inout [NodeSlot]) {
        nodes.keep { (try? self.result(on: self.input.cluster.nodes[$0]).get()) != nil }
    }

    func rejection(of node: NodeState) -> Rejection {
        guard case .failure(let rejection) = self.result(on: node) else {
            preconditionFailure("\(node.name) must have been removed")
        }
        return rejection
    }

    private func result(on node: NodeState) -> Result<[ResourceV1beta1.AllocationResult], Rejection> {
        if let known = self.results[node.slot] { return known }
        let result = Result { () throws(Rejection) in try self.allocate(on: node) }
        self.results[node.slot] = result
        return result
    }

    private func allocate(on node: NodeState) throws(Rejection) -> [ResourceV1beta1.AllocationResult] {
        let elsewhere = self.allocated.indices.filter {
            NodeSelection(affinity: self.allocated[$0].status.allocation?.nodeSelector)?.selects(node) == false
        }
        self.unavailable.formUnion(elsewhere)
        var allocations: [ResourceV1beta1.AllocationResult] = []
        if !self.unallocated.isEmpty {
            let granted = self.stepsLeft > 0 ? Self.nodeSteps.most : Self.nodeSteps.least
            var steps = granted
            defer { self.stepsLeft -= granted - steps }
            let state = self.input.cluster.devices
            let pools = state.inventory.pools(on: node)
            allocations = try self.allocator.allocate(from: pools, besides: state.allocated, steps: &steps)
        }
        guard elsewhere.isEmpty else { throw Rejection("resourceclaim not available on the node", isFinal: true) }
        return allocations
    }

    /// Reserve: the changes to the pod's claims for a node that has just passed the filter.
    static func reservations(on node: NodeState, _ input: PluginInput) -> [ClaimReservation] {
        guard let filter = try? Self(input), let allocations = try? filter.allocate(on: node) else {
            preconditionFailure("\(input.pod.key) must fit \(node.name), which was chosen for it")
        }
        // A claim that already lists the pod is written anyway, because the cached version may be stale.
        return zip(filter.unallocated, allocations).map(ClaimReservation.init)
            + filter.allocated.compactMap { claim in
                claim.status.allocation.map { ClaimReservation(claim: claim, allocation: $0) }
            }
    }

    /// PostFilter: a claim that keeps the pod from some node and that nobody else uses, without its allocation.
    var deallocation: ResourceV1beta1.ResourceClaim? {
        let uid = self.input.pod.uid
        var claim = self.unavailable.sorted().map { self.allocated[$0] }.first { claim in
            claim.status.reservedFor.allSatisfy { $0.uid == uid }
        }
        claim?.status = ResourceV1beta1.ResourceClaimStatus()
        return claim
    }
}
