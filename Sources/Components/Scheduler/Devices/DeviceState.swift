internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The objects of dynamic resource allocation, with the allocations that are decided and not yet written.
struct DeviceState {
    let classes = DeviceClasses()
    let inventory = DeviceInventory()
    private(set) var claims: [ObjectKey: ResourceV1.ResourceClaim] = [:]
    /// The devices of all allocations, written or not.
    private(set) var usage = DeviceUsage()
    /// The claims whose allocations are not yet written.
    private(set) var allocating: Set<ObjectKey> = []
    /// The reservations of assumed pods, until their writing begins.
    private var waiting: [ObjectKey: [ClaimReservation]] = [:]
    /// The claims that were made for extended resources, by pod.
    private var extendedClaims: [ObjectKey: Set<ObjectKey>] = [:]
    /// Those of them that the watch has not told yet, and whose deletion it may therefore never tell.
    private var unwatched: Set<ObjectKey> = []
    /// The claims for whose binding conditions a pod has waited in vain, until they are deallocated.
    var overdue: Set<ObjectKey> = []

    /// Records a claim from a watch or from the response to a write, keeping the newer of two versions.
    /// - Returns: true if devices have become free.
    @discardableResult
    mutating func set(_ claim: ResourceV1.ResourceClaim?, _ key: ObjectKey) -> Bool {
        let old = self.claims[key]
        self.unwatched.remove(key)
        if let old, let claim, old.metadata.uid == claim.metadata.uid,
            Int64(claim.metadata.resourceVersion) ?? 0 < Int64(old.metadata.resourceVersion) ?? 0
        {
            return false
        }
        self.claims[key] = claim
        self.usage.count(old?.status.allocation, times: -1)
        self.usage.count(claim?.status.allocation, times: 1)
        let former = old.flatMap(ExtendedResourceClaim.owner)
        let owner = claim.flatMap(ExtendedResourceClaim.owner)
        if let former {
            self.extendedClaims[former]?.remove(key)
            if self.extendedClaims[former]?.isEmpty == true { self.extendedClaims[former] = nil }
        }
        if let owner { self.extendedClaims[owner, default: []].insert(key) }
        let isFreed = old?.status.allocation != nil && old?.status.allocation != claim?.status.allocation
        if isFreed { self.overdue.remove(key) }
        return isFreed
    }

    /// A claim that was made for the pod's extended resources.
    func extendedClaim(of pod: ScheduledPod) -> ResourceV1.ResourceClaim? {
        self.extendedClaims[pod.key]?.sorted().compactMap { self.claims[$0] }
            .first { ResourceClaims.ownerMismatch(of: $0, for: pod.pod) == nil }
    }

    /// True if a driver has reported a binding failure for the claim's devices, or has taken too long.
    func hasFailedToBind(_ claim: ResourceV1.ResourceClaim) -> Bool {
        switch BindingConditions(of: claim) {
        case .met: false
        case .pending: self.overdue.contains(ObjectKey(claim.metadata))
        case .failed: true
        }
    }

    /// The numbers of a node's devices that provide an extended resource; nil if no class provides it there.
    func use(of resource: String, on node: NodeState) -> (allocated: Int64, all: Int64)? {
        guard let selection = self.classes.name(backing: resource, on: node).flatMap(self.classes.selection) else {
            return nil
        }
        // Only administrators write the selectors of a class, so these need no limit.
        var steps = Int.max
        let devices = self.inventory.offers(on: node).flatMap(\.devices).filter {
            (try? selection.selects($0, steps: &steps)) == true
        }
        return (Int64(devices.count { self.usage.contains($0.id) }), Int64(devices.count))
    }

    /// Holds the devices of a pod that has been assumed on a node.
    mutating func assume(_ reservations: [ClaimReservation], for pod: ObjectKey) {
        guard !reservations.isEmpty else { return }
        self.waiting[pod] = reservations
        for reservation in reservations where reservation.isNew {
            self.allocating.insert(reservation.key)
            self.usage.count(reservation.allocation, times: 1)
        }
    }

    /// Hands out a pod's reservations, once. Their devices stay held until `finish`.
    mutating func takeReservations(of pod: ObjectKey) -> [ClaimReservation]? {
        self.waiting.isEmpty ? nil : self.waiting.removeValue(forKey: pod)
    }

    /// Ends what `assume` began: from now on only the claims themselves hold devices.
    /// - Parameter written: the server's answers, which the watch may not have told yet.
    mutating func finish(_ reservations: [ClaimReservation], written: [ResourceV1.ResourceClaim]) {
        for (reservation, claim) in zip(reservations, written) {
            let key = ObjectKey(claim.metadata)
            let isUnwatched = reservation.mappings != nil && self.claims[key] == nil
            if isUnwatched || self.claims[key]?.metadata.uid == claim.metadata.uid { self.set(claim, key) }
            if isUnwatched { self.unwatched.insert(key) }
        }
        for reservation in reservations where reservation.isNew {
            self.allocating.remove(reservation.key)
            self.usage.count(reservation.allocation, times: -1)
        }
    }

    /// Forgets the claims that were made for a pod and that the watch has not told, when the pod leaves its node.
    /// - Returns: true if there were any.
    mutating func forgetUnwatchedClaims(of pod: ObjectKey) -> Bool {
        guard !self.unwatched.isEmpty else { return false }
        let keys = self.unwatched.intersection(self.extendedClaims[pod] ?? [])
        for key in keys { self.set(nil, key) }
        return !keys.isEmpty
    }
}
