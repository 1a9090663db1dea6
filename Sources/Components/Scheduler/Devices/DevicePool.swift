internal import KubernetesAPI
internal import Wire

/// The newest generation of a resource pool.
struct DevicePool {
    /// The name of a pool.
    struct ID: Hashable, Comparable, CustomStringConvertible {
        var driver: String
        var name: String

        var description: String { "\(self.driver)/\(self.name)" }

        static func < (left: Self, right: Self) -> Bool { (left.driver, left.name) < (right.driver, right.name) }
    }

    /// The name of a counter that the partitions of a device share.
    struct Counter: Hashable {
        var pool: ID
        var set: String
        var name: String
    }

    /// A ResourceSlice with its devices.
    struct Slice {
        let spec: ResourceV1.ResourceSliceSpec
        let devices: [PublishedDevice]

        init(_ spec: ResourceV1.ResourceSliceSpec) {
            self.spec = spec
            self.devices = spec.devices.map { PublishedDevice($0, in: spec) }
        }
    }

    /// The reason why no device of a pool is allocated, as messages word it.
    enum Problem: String {
        /// Slices of the generation are missing.
        case incomplete = "being updated"
        /// Devices or counter sets have the same name, or a device consumes a counter that does not exist.
        case invalid
    }

    let id: ID
    let problem: Problem?
    let hasBindingConditions: Bool
    private let slices: [Slice]
    private let counters: [Counter: Quantity]

    /// - Parameter all: the slices of all generations, by name.
    init(_ id: ID, slices all: [String: Slice]) {
        let generation = all.values.map(\.spec.pool.generation).max()
        let slices = all.filter { $0.value.spec.pool.generation == generation }.sorted { $0.key < $1.key }.map(\.value)
        let devices = slices.flatMap(\.devices)
        let sets = slices.flatMap(\.spec.sharedCounters)
        var counters: [Counter: Quantity] = [:]
        for set in sets {
            for (name, counter) in set.counters {
                counters[Counter(pool: id, set: set.name, name: name)] = counter.value.amount
            }
        }
        let isValid =
            Set(devices.map(\.id.name)).count == devices.count && Set(sets.map(\.name)).count == sets.count
            && devices.lazy.flatMap(\.counters).allSatisfy { counters[$0.counter] != nil }
        let isComplete = slices.first?.spec.pool.resourceSliceCount == Int64(slices.count)
        self.id = id
        self.problem = isComplete ? (isValid ? nil : .invalid) : .incomplete
        self.hasBindingConditions = devices.contains { !$0.spec.bindingConditions.isEmpty }
        self.slices = slices
        self.counters = counters
    }

    /// The devices that a node reaches.
    func devices(on node: NodeState) -> [PublishedDevice] {
        self.slices.flatMap { slice in
            if slice.spec.perDeviceNodeSelection == true { return slice.devices.filter { $0.reach.contains(node) } }
            return slice.devices.first?.reach.contains(node) == true ? slice.devices : []
        }
    }

    /// The amounts that the allocated devices of all nodes leave of the counters.
    func countersLeft(_ usage: DeviceUsage) -> [Counter: Quantity] {
        var left = self.counters
        guard !left.isEmpty else { return left }
        for device in self.slices.lazy.flatMap(\.devices) where usage.contains(device.id) {
            for (counter, amount) in device.counters { left[counter]? -= amount }
        }
        return left
    }
}
