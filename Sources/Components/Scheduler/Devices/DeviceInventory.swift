internal import APIRules
internal import KubernetesAPI
internal import Wire

/// The devices that drivers publish in ResourceSlices, by pool and by node.
struct DeviceInventory {
    /// The name of a pool.
    struct PoolID: Hashable, Comparable, CustomStringConvertible {
        var driver: String
        var name: String

        var description: String { "\(self.driver)/\(self.name)" }

        static func < (left: Self, right: Self) -> Bool { (left.driver, left.name) < (right.driver, right.name) }
    }

    /// The name of a device.
    struct DeviceID: Hashable {
        var pool: PoolID
        var name: String
    }

    /// A published device, which caches the results of selectors.
    final class Device {
        private static let verdictsMax = 32

        let id: DeviceID
        let slice: ResourceV1beta1.ResourceSliceSpec
        private let basic: ResourceV1beta1.BasicDevice
        private var verdicts: [String: Result<Bool, DeviceSelectorProgram.Fault>] = [:]

        init?(_ device: ResourceV1beta1.Device, in slice: ResourceV1beta1.ResourceSliceSpec) {
            guard let basic = device.basic else { return nil }
            self.id = DeviceID(pool: PoolID(driver: slice.driver, name: slice.pool.name), name: device.name)
            self.slice = slice
            self.basic = basic
        }

        func meets(_ program: DeviceSelectorProgram, expression: String) -> Result<Bool, DeviceSelectorProgram.Fault> {
            if let known = self.verdicts[expression] { return known }
            if self.verdicts.count >= Self.verdictsMax { self.verdicts = [:] }
            let verdict = Result { () throws(DeviceSelectorProgram.Fault) in
                try program.matches(self.basic, driver: self.id.pool.driver)
            }
            self.verdicts[expression] = verdict
            return verdict
        }

        /// An attribute by its name with a domain, which the device may leave out if it is its driver's.
        func attribute(_ name: String) -> ResourceV1beta1.DeviceAttribute? {
            let (attributes, prefix) = (self.basic.attributes, self.id.pool.driver + "/")
            return attributes[name] ?? (name.hasPrefix(prefix) ? attributes[String(name.dropFirst(prefix.count))] : nil)
        }
    }

    /// The part of a pool's newest generation that one node reaches.
    struct Pool {
        var id: PoolID
        var devices: [Device]
        /// False while slices of the generation are missing.
        var isComplete: Bool
        /// A name that several devices have, which makes the pool invalid.
        var duplicate: String?
    }

    private struct Slice {
        var spec: ResourceV1beta1.ResourceSliceSpec
        var devices: [Device]

        func isReached(from node: NodeState) -> Bool {
            if let selection = NodeSelection(affinity: self.spec.nodeSelector) { return selection.selects(node) }
            return self.spec.allNodes || self.spec.nodeName == node.name
        }
    }

    private var slices: [PoolID: [String: Slice]] = [:]
    /// The pool of each slice, by node name and then slice name. Network-attached devices are under the node name "".
    private var poolsOfNodes: [String: [String: PoolID]] = [:]

    mutating func replace(_ old: ResourceV1beta1.ResourceSlice?, by new: ResourceV1beta1.ResourceSlice?) {
        if let old, let pool = self.poolsOfNodes[old.spec.nodeName]?.removeValue(forKey: old.metadata.name) {
            self.slices[pool]?[old.metadata.name] = nil
            if self.slices[pool]?.isEmpty == true { self.slices[pool] = nil }
            if self.poolsOfNodes[old.spec.nodeName]?.isEmpty == true { self.poolsOfNodes[old.spec.nodeName] = nil }
        }
        guard let new else { return }
        let (spec, name) = (new.spec, new.metadata.name)
        let pool = PoolID(driver: spec.driver, name: spec.pool.name)
        self.slices[pool, default: [:]][name] = Slice(
            spec: spec,
            devices: spec.devices.compactMap { Device($0, in: spec) }
        )
        self.poolsOfNodes[spec.nodeName, default: [:]][name] = pool
    }

    /// The pools that a node reaches, in the order of their names.
    func pools(on node: NodeState) -> [Pool] {
        let ids = Set([node.name, ""].flatMap { (self.poolsOfNodes[$0] ?? [:]).values })
        return ids.sorted().compactMap { id in
            let all = (self.slices[id] ?? [:]).sorted { $0.key < $1.key }.map(\.value)
            let generation = all.map(\.spec.pool.generation).max()
            let current = all.filter { $0.spec.pool.generation == generation }
            let reached = current.filter { $0.isReached(from: node) }
            guard let count = reached.first?.spec.pool.resourceSliceCount else { return nil }
            let devices = reached.flatMap(\.devices)
            var names: Set<String> = []
            let duplicate = devices.first { !names.insert($0.id.name).inserted }?.id.name
            return Pool(id: id, devices: devices, isComplete: count == current.count, duplicate: duplicate)
        }
    }
}
