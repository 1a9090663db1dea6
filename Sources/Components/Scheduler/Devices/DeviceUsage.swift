internal import KubernetesAPI
internal import Wire

/// The devices, and the shares of devices, that allocations hold. Admin access holds nothing.
struct DeviceUsage {
    private var whole = Multiset<PublishedDevice.ID>()
    private var shared = Multiset<PublishedDevice.ID>()
    /// The sums of the shares, by device and by the name of its capacity.
    private(set) var consumed: [PublishedDevice.ID: [String: Quantity]] = [:]

    /// True if an allocation has the device or a share of it.
    func contains(_ id: PublishedDevice.ID) -> Bool { self.whole.contains(id) || self.shared.contains(id) }

    /// True if a further request may have the device, or a share of it.
    func admits(_ device: PublishedDevice) -> Bool {
        device.isShareable ? !self.whole.contains(device.id) : !self.contains(device.id)
    }

    /// Counts an allocation; a `times` of -1 removes it.
    mutating func count(_ allocation: ResourceV1.AllocationResult?, times: Int) {
        for result in allocation?.devices.results ?? [] where result.adminAccess != true {
            let pool = DevicePool.ID(driver: result.driver, name: result.pool)
            let id = PublishedDevice.ID(pool: pool, name: result.device)
            guard result.shareID != nil else {
                self.whole.add(id, times: times)
                continue
            }
            self.shared.add(id, times: times)
            for (name, share) in result.consumedCapacity {
                self.consumed[id, default: [:]][name, default: .zero] += times < 0 ? -share.amount : share.amount
            }
            if !self.shared.contains(id) { self.consumed[id] = nil }
        }
    }
}
