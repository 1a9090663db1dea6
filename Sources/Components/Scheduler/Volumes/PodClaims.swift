internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A pod's PVCs: the volumes of the bound ones, and the candidates for those that wait for the pod's node.
struct PodClaims {
    /// The volumes of the bound claims; nil for one that does not exist.
    private(set) var bound: [CoreV1.PersistentVolume?] = []
    /// The waiting PVCs, smallest first, so that none takes a volume that a larger one needs.
    private(set) var waiting: [WaitingClaim] = []

    /// - Throws: the problem with a claim that rules out every node.
    init(_ pod: ScheduledPod, _ state: VolumeState) throws(Rejection) {
        var hasImmediate = false
        var seen: Set<ObjectKey> = []
        for use in pod.claims where seen.insert(use.key).inserted {
            let claim = try Self.claim(use, of: pod, in: state)
            if claim.isFullyBound {
                self.bound.append(state.volumes[claim.spec.volumeName])
            } else if claim.spec.volumeName.isEmpty, let waited = state.storageClass(of: claim), waited.waitsForConsumer
            {
                self.waiting.append(WaitingClaim(claim, of: waited, in: state))
            } else {
                hasImmediate = true
            }
        }
        if hasImmediate { throw Rejection("pod has unbound immediate PersistentVolumeClaims", isFinal: true) }
        self.waiting.sort { $0.size < $1.size }
    }

    private static func claim(
        _ use: ScheduledPod.Claim,
        of pod: ScheduledPod,
        in state: VolumeState
    ) throws(Rejection) -> CoreV1.PersistentVolumeClaim {
        let name = "persistentvolumeclaim \"\(use.key.name)\""
        guard let claim = state.claims[use.key] else {
            let waiting = "waiting for ephemeral volume controller to create the \(name)"
            throw Rejection(use.isEphemeral ? waiting : "\(name) not found", isFinal: true)
        }
        if claim.status.phase == .lost {
            throw Rejection(
                "\(name) bound to non-existent persistentvolume \"\(claim.spec.volumeName)\"",
                isFinal: true
            )
        }
        if claim.metadata.deletionTimestamp != nil { throw Rejection("\(name) is being deleted", isFinal: true) }
        if use.isEphemeral, claim.metadata.controllerReference?.uid != pod.uid {
            throw Rejection("PVC \(use.key) was not created for pod \(pod.key) (pod is not owner)", isFinal: true)
        }
        return claim
    }

    /// The bindings that give all waiting claims a volume on a node; the reason if there are none.
    func bindings(on node: NodeState) -> Result<[ClaimPlan], Rejection> {
        var plans: [ClaimPlan] = []
        for waiting in self.waiting {
            let unbindable = Rejection("node(s) didn't find available persistent volumes to bind", isFinal: true)
            if let selected = waiting.selectedNode {
                guard selected == node.name else { return .failure(unbindable) }
            } else if let volume = waiting.volume(on: node, besides: plans.compactMap(\.volume?.metadata.name)) {
                plans.append(ClaimPlan(claim: waiting.claim, volume: volume))
                continue
            }
            guard waiting.canProvision(on: node) else { return .failure(unbindable) }
            guard waiting.hasCapacity(on: node) else {
                return .failure(Rejection("node(s) did not have enough free storage", isFinal: true))
            }
            plans.append(ClaimPlan(claim: waiting.claim, volume: nil))
        }
        return .success(plans)
    }

    /// The percentage that the waiting claims would take of each class's storage on a node, in no order. Volumes that
    /// are to be provisioned count only if no claim gets an existing one.
    func utilizations(on node: NodeState) -> [Int] {
        guard let plans = try? self.bindings(on: node).get() else { return [] }
        let hasExisting = plans.contains { $0.volume != nil }
        var classes: [String: (requested: Double, capacity: Double)] = [:]
        for (waiting, plan) in zip(self.waiting, plans) {
            guard let capacity = hasExisting ? plan.volume?.size : waiting.capacity(on: node) else { continue }
            var sums = classes[waiting.claim.className] ?? (0, 0)
            sums.requested += Double(waiting.size.value)
            // Provisioned volumes of a class all come out of the same capacity.
            sums.capacity = Double(capacity.value) + (hasExisting ? sums.capacity : 0)
            classes[waiting.claim.className] = sums
        }
        return classes.values.map { $0.capacity > 0 ? Int(min(max($0.requested * 100 / $0.capacity, 0), 100)) : 100 }
    }
}

/// A claim that gets its volume once its first pod has a node (WaitForFirstConsumer).
struct WaitingClaim {
    let claim: CoreV1.PersistentVolumeClaim
    let size: Quantity
    /// The node on which its volume is being provisioned already.
    let selectedNode: String?
    /// The volumes that suffice, the smallest first.
    private let volumes: [CoreV1.PersistentVolume]
    /// The indices into `volumes` of those that require a node label, by key and value. A node matches few among
    /// thousands.
    private var byLabel: [String: [String: [Int]]] = [:]
    private var others: [Int] = []
    private let hasProvisioner: Bool
    private let allowedTopologies: [CoreV1.TopologySelectorTerm]
    /// The topologies with enough storage capacity for the PVC; nil if its driver does not report capacity.
    private var roomy: [(nodes: LabelSelector, capacity: Quantity)]?

    init(_ claim: CoreV1.PersistentVolumeClaim, of storageClass: StorageV1.StorageClass, in state: VolumeState) {
        let size = claim.spec.resources.requests["storage"]?.amount ?? .zero
        self.claim = claim
        self.size = size
        self.selectedNode = claim.metadata.annotations[VolumeAnnotation.selectedNode]
        self.hasProvisioner = storageClass.hasProvisioner
        self.allowedTopologies = storageClass.allowedTopologies
        self.volumes = Self.sufficient(state.unboundVolumes(for: claim), for: claim)
        for (place, volume) in self.volumes.enumerated() {
            let terms = volume.spec.nodeAffinity?.required?.nodeSelectorTerms ?? []
            guard terms.count == 1, let label = terms[0].matchExpressions.first(where: { $0.operator == .in }) else {
                self.others.append(place)
                continue
            }
            for value in label.values { self.byLabel[label.key, default: [:]][value, default: []].append(place) }
        }
        guard state.drivers[storageClass.provisioner]?.spec.storageCapacity == true else { return }
        self.roomy = state.capacities.values.compactMap { capacity in
            guard capacity.storageClassName == storageClass.metadata.name,
                let room = capacity.maximumVolumeSize ?? capacity.capacity, room.amount >= size,
                let nodes = try? LabelSelector(capacity.nodeTopology)
            else { return nil }
            return (nodes, (capacity.capacity ?? room).amount)
        }
    }

    /// Returns the volumes that satisfy the PVC, smallest first. If one is reserved for it, only that one is returned.
    private static func sufficient(
        _ volumes: [CoreV1.PersistentVolume],
        for claim: CoreV1.PersistentVolumeClaim
    ) -> [CoreV1.PersistentVolume] {
        let sufficient = volumes.filter(VolumeMatch(claim: claim).accepts)
        if let reserved = sufficient.first(where: { $0.spec.claimRef != nil }) { return [reserved] }
        return sufficient.map { (size: $0.size, name: $0.metadata.name, volume: $0) }
            .sorted { ($0.size, $0.name) < ($1.size, $1.name) }.map(\.volume)
    }

    /// True if every node is as good for it as any other.
    var fitsAnywhere: Bool {
        self.selectedNode == nil && self.hasProvisioner && self.allowedTopologies.isEmpty && self.roomy == nil
    }

    /// True if it may get an existing volume, or its driver reports capacity.
    var hasKnownCapacity: Bool { !self.volumes.isEmpty || self.roomy != nil }

    fileprivate func volume(on node: NodeState, besides taken: [String]) -> CoreV1.PersistentVolume? {
        let lists = self.byLabel.compactMap { key, places in node.labels[key].flatMap { places[$0] } } + [self.others]
        let firsts = lists.compactMap { places in
            places.first { place in
                self.volumes[place].isReachable(fromNode: node.name, labels: node.labels)
                    && !taken.contains(self.volumes[place].metadata.name)
            }
        }
        return firsts.min().map { self.volumes[$0] }
    }

    fileprivate func canProvision(on node: NodeState) -> Bool {
        guard self.hasProvisioner else { return false }
        return self.allowedTopologies.isEmpty
            || self.allowedTopologies.contains { term in
                !term.matchLabelExpressions.isEmpty
                    && term.matchLabelExpressions.allSatisfy { node.labels[$0.key].map($0.values.contains) ?? false }
            }
    }

    fileprivate func hasCapacity(on node: NodeState) -> Bool {
        self.roomy?.contains { $0.nodes.matches(node.labels) } ?? true
    }

    /// The largest sufficient capacity that a node reaches; nil if none is reported.
    fileprivate func capacity(on node: NodeState) -> Quantity? {
        self.roomy?.lazy.filter { $0.nodes.matches(node.labels) }.map(\.capacity).max()
    }
}
