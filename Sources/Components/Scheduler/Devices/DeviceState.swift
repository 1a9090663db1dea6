internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The objects of dynamic resource allocation, with the allocations that are decided and not yet written.
struct DeviceState {
    /// True if the feature gate is on, so that these objects are watched.
    var isEnabled = false
    var classes: [String: ResourceV1beta1.DeviceClassSpec] = [:]
    var inventory = DeviceInventory()
    private(set) var claims: [ObjectKey: ResourceV1beta1.ResourceClaim] = [:]
    /// The devices of all allocations, written or not.
    private(set) var allocated = Multiset<DeviceInventory.DeviceID>()
    /// The claims whose allocations are not yet written.
    private(set) var allocating: Set<ObjectKey> = []
    /// The reservations of assumed pods, until their writing begins.
    private var waiting: [ObjectKey: [ClaimReservation]] = [:]

    /// Records a claim from a watch or from the response to a write, keeping the newer of two versions.
    /// - Returns: true if devices have become free.
    @discardableResult
    mutating func set(_ claim: ResourceV1beta1.ResourceClaim?, _ key: ObjectKey) -> Bool {
        let old = self.claims[key]
        if let old, let claim, old.metadata.uid == claim.metadata.uid,
            Int64(claim.metadata.resourceVersion) ?? 0 < Int64(old.metadata.resourceVersion) ?? 0
        {
            return false
        }
        self.claims[key] = claim
        self.count(old?.status.allocation, times: -1)
        self.count(claim?.status.allocation, times: 1)
        return old?.status.allocation != nil && old?.status.allocation != claim?.status.allocation
    }

    /// Holds the devices of a pod that has been assumed on a node.
    mutating func assume(_ reservations: [ClaimReservation], for pod: ObjectKey) {
        guard !reservations.isEmpty else { return }
        self.waiting[pod] = reservations
        for reservation in reservations where reservation.isNew {
            self.allocating.insert(reservation.key)
            self.count(reservation.allocation, times: 1)
        }
    }

    /// Hands out a pod's reservations, once. Their devices stay held until `finish`.
    mutating func takeReservations(of pod: ObjectKey) -> [ClaimReservation]? {
        self.waiting.isEmpty ? nil : self.waiting.removeValue(forKey: pod)
    }

    /// Ends what `assume` began: from now on only the claims themselves hold devices.
    /// - Parameter written: the server's answers, which the watch may not have told yet.
    mutating func finish(_ reservations: [ClaimReservation], written: [ResourceV1beta1.ResourceClaim]) {
        for claim in written where self.claims[ObjectKey(claim.metadata)]?.metadata.uid == claim.metadata.uid {
            self.set(claim, ObjectKey(claim.metadata))
        }
        for reservation in reservations where reservation.isNew {
            self.allocating.remove(reservation.key)
            self.count(reservation.allocation, times: -1)
        }
    }

    private mutating func count(_ allocation: ResourceV1beta1.AllocationResult?, times: Int) {
        for result in allocation?.devices.results ?? [] where result.adminAccess != true {
            let pool = DeviceInventory.PoolID(driver: result.driver, name: result.pool)
            self.allocated.add(DeviceInventory.DeviceID(pool: pool, name: result.device), times: times)
        }
    }
}
