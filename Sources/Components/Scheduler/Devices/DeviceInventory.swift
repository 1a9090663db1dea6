internal import KubernetesAPI
internal import Wire

/// The devices that drivers publish in ResourceSlices, by pool and by node.
final class DeviceInventory {
    /// The part of a pool that one node reaches.
    typealias Offer = (pool: DevicePool, devices: [PublishedDevice])

    /// The DeviceTaintRules, by name.
    var taintRules: [String: ResourceV1.DeviceTaintRule] = [:]
    private var slices: [DevicePool.ID: [String: DevicePool.Slice]] = [:]
    /// The pools that were asked for since their slices last changed.
    private var pools: [DevicePool.ID: DevicePool] = [:]
    /// The pool of each slice, by node name and then slice name. Network-attached devices are under the node name "".
    private var poolsOfNodes: [String: [String: DevicePool.ID]] = [:]

    func replace(_ old: ResourceV1.ResourceSlice?, by new: ResourceV1.ResourceSlice?) {
        if let old, case let node = old.spec.nodeName ?? "",
            let pool = self.poolsOfNodes[node]?.removeValue(forKey: old.metadata.name)
        {
            self.pools[pool] = nil
            self.slices[pool]?[old.metadata.name] = nil
            if self.slices[pool]?.isEmpty == true { self.slices[pool] = nil }
            if self.poolsOfNodes[node]?.isEmpty == true { self.poolsOfNodes[node] = nil }
        }
        guard let new else { return }
        let spec = new.spec
        let name = new.metadata.name
        let pool = DevicePool.ID(driver: spec.driver, name: spec.pool.name)
        self.pools[pool] = nil
        self.slices[pool, default: [:]][name] = DevicePool.Slice(spec)
        self.poolsOfNodes[spec.nodeName ?? "", default: [:]][name] = pool
    }

    /// The pools that a node reaches, in the order of their names. Those that may make a pod wait come last.
    func offers(on node: NodeState) -> [Offer] {
        let ids = Set([node.name, ""].flatMap { (self.poolsOfNodes[$0] ?? [:]).values })
        let offers = ids.sorted().compactMap { id -> Offer? in
            let pool = self.pools[id] ?? DevicePool(id, slices: self.slices[id] ?? [:])
            self.pools[id] = pool
            let devices = pool.devices(on: node)
            return devices.isEmpty ? nil : (pool, devices)
        }
        return offers.filter { !$0.pool.hasBindingConditions } + offers.filter(\.pool.hasBindingConditions)
    }

    /// True unless a taint of the device, or of a rule for it, keeps a request with these tolerations away (KEP-5055).
    func isTolerated(_ device: PublishedDevice, by tolerations: [ResourceV1.DeviceToleration]) -> Bool {
        let id = device.id
        let added = self.taintRules.values.compactMap {
            $0.taint(driver: id.pool.driver, pool: id.pool.name, device: id.name)
        }
        return (device.spec.taints + added).allSatisfy { taint in
            !taint.repels || tolerations.contains { $0.tolerates(taint) }
        }
    }
}
