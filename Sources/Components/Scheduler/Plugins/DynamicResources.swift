internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// DynamicResources: rules out nodes that do not reach a pod's allocated claims, or lack devices for others.
final class DynamicResourcesFilter: Filter {
    /// The claims to allocate on a node, with their devices.
    private struct Solution {
        var allocator: DeviceAllocator
        var choices: [DeviceSearch.Choice] = []
        /// The last of the allocator's claims, if extended resources need one on this node.
        var extended: ExtendedResourceClaim?
    }

    /// The limit of search steps per node once a cycle has spent those of two nodes.
    private static let nodeStepsMin = 2000
    /// The most elements of `firstAvailable`, which is also the score for getting the first.
    private static let optionsMax = 8
    /// The most containers of a pod with a claim for extended resources, whose mappings can grow with their square.
    private static let containersMax = 256

    private let pod: ScheduledPod
    private let cluster: ClusterState
    private let allocated: [ResourceV1.ResourceClaim]
    private let allocator: DeviceAllocator
    /// The pod's extended resources that DeviceClasses provide.
    private let extendedResources: [String]
    /// The claim that a failed attempt has made for those.
    private let leftover: ResourceV1.ResourceClaim?
    private let nodeSteps: Int
    private var stepsSpent = 0
    /// The results by node. They do not depend on pods, so they also hold for preemption.
    private var results: [NodeSlot: Result<Solution, AllocationFailure>] = [:]
    /// The claims that have ruled out a node, as indices into `allocated`.
    private var unavailable: Set<Int> = []
    /// The first problem that was met in a claim, class or pool.
    private var firstError: String?
    /// The first node on which the search ran out of steps.
    private var undecidedNode: String?

    init?(_ input: PluginInput) throws(Rejection) {
        let extended = input.pod.demand.requests.extended
        guard input.pod.hasResourceClaims || !extended.isEmpty else { return nil }
        let state = input.cluster.devices
        let resources = extended.filter { $0.value > 0 && state.classes.name(backing: $0.key) != nil }.map(\.key)
        let claims = try Self.claims(of: input.pod, in: state)
        let leftover = state.extendedClaim(of: input.pod)
        guard !claims.isEmpty || !resources.isEmpty || leftover != nil else { return nil }
        var allocator = DeviceAllocator(classes: state.classes)
        for claim in claims where claim.status.allocation == nil { try allocator.add(claim) }
        self.pod = input.pod
        self.cluster = input.cluster
        self.allocated = claims.filter { $0.status.allocation != nil }
        self.allocator = allocator
        self.extendedResources = resources
        self.leftover = leftover
        self.nodeSteps = max(Self.nodeStepsMin, input.profile.deviceSearchSteps)
    }

    private static func claims(
        of pod: ScheduledPod,
        in state: DeviceState
    ) throws(Rejection) -> [ResourceV1.ResourceClaim] {
        func unresolvable(_ reason: String) -> Rejection { Rejection(reason, isFinal: true) }
        var claims: [ResourceV1.ResourceClaim] = []
        for entry in pod.pod.spec.resourceClaims {
            let reference = ResourceClaims.reference(entry, of: pod.pod)
            guard reference != .pending else { throw unresolvable(ResourceClaims.notCreated(for: pod.pod)) }
            guard let name = reference.name else { continue }
            let key = ObjectKey(namespace: pod.key.namespace, name: name)
            guard let claim = state.claims[key] else { throw unresolvable("could not find ResourceClaim \"\(key)\"") }
            if claim.metadata.deletionTimestamp != nil {
                throw unresolvable("resourceclaim \"\(name)\" is being deleted")
            }
            if case .generated = reference, let mismatch = ResourceClaims.ownerMismatch(of: claim, for: pod.pod) {
                throw unresolvable(mismatch)
            }
            if claim.status.reservedFor.count >= ResourceClaims.consumersMax, !claim.isReserved(for: pod.pod) {
                throw unresolvable("resourceclaim in use")
            }
            if claim.status.allocation == nil, state.allocating.contains(key) {
                throw unresolvable("resource claim \(key) is in the process of being allocated")
            }
            if !claims.contains(claim) { claims.append(claim) }
        }
        return claims
    }

    // MARK: Filter

    func removeInfeasible(from nodes: inout [NodeSlot]) {
        nodes.keep { (try? self.result(on: self.cluster.nodes[$0]).get()) != nil }
    }

    func rejection(of node: NodeState) -> Rejection {
        switch self.result(on: node) {
        case .success: preconditionFailure("\(node.name) must have been removed")
        case .failure(.infeasible(let reason)), .failure(.error(let reason)): Rejection(reason, isFinal: true)
        case .failure(.timeout): Rejection("timed out trying to allocate devices", isFinal: true)
        }
    }

    /// The error with which the attempt ends. A search that ran out of steps is none if another node is feasible.
    func error(hasFeasibleNode: Bool) -> String? {
        let timeout = self.undecidedNode.map { "node \($0): timed out trying to allocate devices" }
        let text = self.firstError ?? (hasFeasibleNode ? nil : timeout)
        return text.map { "running \"DynamicResources\" filter plugin: \($0)" }
    }

    private func result(on node: NodeState) -> Result<Solution, AllocationFailure> {
        if let known = self.results[node.slot] { return known }
        if let firstError { return .failure(.error(firstError)) }
        let result = Result { () throws(AllocationFailure) in try self.solve(on: node) }
        if case .failure(.error(let text)) = result { self.firstError = text }
        if case .failure(.timeout) = result { self.undecidedNode = self.undecidedNode ?? node.name }
        self.results[node.slot] = result
        return result
    }

    private func solve(on node: NodeState) throws(AllocationFailure) -> Solution {
        guard self.leftover == nil else { throw .infeasible("cannot schedule extended resource claim") }
        let state = self.cluster.devices
        var solution = Solution(allocator: self.allocator)
        var classes: [String: String] = [:]
        for resource in self.extendedResources { classes[resource] = state.classes.name(backing: resource, on: node) }
        let spec = self.pod.pod.spec
        guard classes.isEmpty || spec.initContainers.count + spec.containers.count <= Self.containersMax else {
            throw .infeasible("cannot allocate extended resources for more than \(Self.containersMax) containers")
        }
        // A resource that only the pod's overhead names makes no request.
        if !classes.isEmpty, case let extended = ExtendedResourceClaim(for: self.pod.pod, classes: classes),
            !extended.mappings.isEmpty
        {
            solution.extended = extended
            do { try solution.allocator.add(extended.claim) } catch { throw .error(error.reasons.joined()) }
        }
        let granted = self.stepsSpent < 2 * self.nodeSteps ? self.nodeSteps : Self.nodeStepsMin
        var steps = granted
        defer { self.stepsSpent += granted - steps }
        solution.choices = try solution.allocator.choose(on: node, in: state, steps: &steps)
        let unusable = self.allocated.indices.filter { place in
            let claim = self.allocated[place]
            return NodeSelection(affinity: claim.status.allocation?.nodeSelector)?.selects(node) == false
                || state.hasFailedToBind(claim)
        }
        self.unavailable.formUnion(unusable)
        guard unusable.isEmpty else { throw .infeasible("resourceclaim not available on the node") }
        return solution
    }

    private func solution(on node: NodeState) -> Solution {
        guard let solution = try? self.result(on: node).get() else {
            preconditionFailure("\(self.pod.key) must fit \(node.name), which has passed the filter")
        }
        return solution
    }

    // MARK: The other extension points

    /// Score: the points of a feasible node, which are more for earlier elements of `firstAvailable`.
    fileprivate func points(of node: NodeState) -> Int {
        func points(_ claim: ResourceV1.ResourceClaim, chosen: [String]) -> Int {
            claim.spec.devices.requests.reduce(0) { sum, request in
                let place = request.firstAvailable.firstIndex { chosen.contains("\(request.name)/\($0.name)") }
                return sum + max(0, Self.optionsMax - (place ?? Self.optionsMax))
            }
        }
        let choices = self.solution(on: node).choices
        let old = self.allocated.map { points($0, chosen: $0.status.allocation?.devices.results.map(\.request) ?? []) }
        let new = self.allocator.claims.enumerated().map { place, claim in
            points(claim, chosen: choices.filter { $0.claim == place }.map(\.option.name))
        }
        return (old + new).reduce(0, +)
    }

    /// Reserve: the changes to the pod's claims for a feasible node.
    func reservations(on node: NodeState, random: inout SeededGenerator) -> [ClaimReservation] {
        let solution = self.solution(on: node)
        let allocations = solution.allocator.allocations(of: solution.choices, on: node.name, random: &random)
        var new = zip(solution.allocator.claims, allocations).map { ClaimReservation(claim: $0, allocation: $1) }
        if let extended = solution.extended { new[new.count - 1].mappings = extended.mappings }
        // A claim that already lists the pod is written anyway, because the cached version may be stale.
        let old = self.allocated.compactMap { claim in
            claim.status.allocation.map { ClaimReservation(claim: claim, allocation: $0) }
        }
        return new + old
    }

    /// PostFilter: a change to a claim that keeps the pod from some node.
    var release: ClaimRelease? {
        if let leftover { return ClaimRelease(claim: leftover, action: .delete) }
        let claims = self.unavailable.sorted().map { self.allocated[$0] }
        let uid = self.pod.uid
        if let own = claims.first(where: { $0.status.reservedFor.allSatisfy { $0.uid == uid } }) {
            return ClaimRelease(claim: own, action: .deallocate)
        }
        let shared = claims.first { $0.isReserved(for: self.pod.pod) }
        return shared.map { ClaimRelease(claim: $0, action: .unreserve(podUID: uid)) }
    }
}

/// DynamicResources: prefers nodes on which requests get earlier elements of their `firstAvailable`.
enum DynamicResourcesScore: Score {
    static func scores(of nodes: [NodeSlot], _ input: PluginInput) -> [Int]? {
        guard let filter = input.claimFilter else { return nil }
        return Self.normalized(nodes.map { filter.points(of: input.cluster.nodes[$0]) })
    }
}
