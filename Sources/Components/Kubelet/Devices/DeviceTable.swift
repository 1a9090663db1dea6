internal import KubernetesAPI

/// The devices of the node, as their plugins report them, and which container has which. Pure.
struct DeviceTable {
    /// One kind of device.
    struct Resource: Hashable {
        /// The devices that the plugin last reported, by ID.
        var devices: [String: Device] = [:]
        /// True if the resource's plugin is connected.
        var isConnected = false
        var options = DevicePluginAPI.DevicePluginOptions()
    }

    /// One device.
    struct Device: Hashable {
        var isHealthy: Bool
        /// The device's NUMA nodes; empty if the plugin reports none.
        var nodes: NUMAMask
    }

    /// A container's allocation of one resource.
    struct Assignment: Hashable, Sendable {
        var devices: Set<String>
        /// The plugin's `Allocate` response; nil while the call is pending.
        var response: DevicePluginAPI.ContainerAllocateResponse?
    }

    /// The identity of a container that holds devices.
    struct Holder: Hashable, Sendable {
        var uid: String
        var container: String
    }

    var resources: [String: Resource] = [:]
    var assignments: [Holder: [String: Assignment]] = [:]

    // MARK: Plugins

    mutating func connect(_ name: String, _ options: DevicePluginAPI.DevicePluginOptions) {
        self.resources[name, default: Resource()].isConnected = true
        self.resources[name]?.options = options
    }

    /// Replaces a resource's devices with the complete list that its plugin reported.
    mutating func report(_ devices: [DevicePluginAPI.Device], of name: String) {
        self.resources[name]?.devices = Dictionary(
            devices.map { device in
                let nodes = NUMAMask(device.topology.nodes.map { Int(clamping: $0.id) })
                return (device.id, Device(isHealthy: device.health == Self.healthy, nodes: nodes))
            }
        ) { _, last in last }
    }

    private static let healthy = "Healthy"

    /// Marks a resource's plugin as gone. Its devices still count as capacity, but cannot be allocated.
    mutating func disconnect(_ name: String) {
        guard var resource = self.resources[name] else { return }
        resource.isConnected = false
        resource.devices = resource.devices.mapValues { Device(isHealthy: false, nodes: $0.nodes) }
        self.resources[name] = resource
    }

    /// The capacity and allocatable device count of each resource.
    var amounts: [String: (capacity: Int, allocatable: Int)] {
        self.resources.mapValues { ($0.devices.count, $0.devices.values.count { $0.isHealthy }) }
    }

    /// The health of a container's devices (KEP-4680). As in Kubernetes, one that no plugin reports counts as healthy.
    func health(of holder: Holder) -> [CoreV1.ResourceStatus] {
        (self.assignments[holder] ?? [:]).sorted { $0.key < $1.key }.map { name, assignment in
            let devices = assignment.devices.sorted().map { id in
                let isHealthy = self.resources[name]?.devices[id]?.isHealthy ?? true
                return CoreV1.ResourceHealth {
                    $0.resourceID = id
                    $0.health = isHealthy ? .healthy : .unhealthy
                }
            }
            return CoreV1.ResourceStatus {
                $0.name = CoreV1.ResourceName(rawValue: name)
                $0.resources = devices
            }
        }
    }

    // MARK: Giving out

    /// A container's requested count of each device plugin resource.
    func requests(of container: CoreV1.Container) -> [(name: String, count: Int)] {
        container.resources.limits.sorted { $0.key < $1.key }.compactMap { name, quantity in
            let count = Int(clamping: quantity.amount.value)
            return self.resources[name] != nil && count > 0 ? (name, count) : nil
        }
    }

    /// The healthy unallocated devices, and those reusable from the same pod's init containers, which exit before the
    /// others start.
    private func free(_ name: String, for pod: CoreV1.Pod) -> (free: Set<String>, reusable: Set<String>) {
        let healthy = Set(self.resources[name]?.devices.filter { $0.value.isHealthy }.keys.map(\.self) ?? [])
        let passing = Set(PodLifecycle.passing(pod.spec).map(\.name))
        var taken: Set<String> = []
        var reusable: Set<String> = []
        for (holder, assignments) in self.assignments {
            let devices = assignments[name]?.devices ?? []
            if holder.uid == pod.metadata.uid, passing.contains(holder.container) {
                reusable.formUnion(devices)
            } else {
                taken.formUnion(devices)
            }
        }
        reusable.formIntersection(healthy)
        return (healthy.subtracting(taken), reusable.subtracting(taken))
    }

    /// Returns the topology hints for allocating `count` devices; nil if no device reports its NUMA nodes.
    func hints(_ name: String, _ count: Int, holder: Holder, pod: CoreV1.Pod, nodes: [Int]) -> [TopologyHint]? {
        guard let resource = self.resources[name], resource.devices.values.contains(where: { !$0.nodes.isEmpty }) else {
            return nil
        }
        let own = self.assignments[holder]?[name]?.devices
        let free = self.free(name, for: pod).free
        // A device without NUMA affinity counts as local to every NUMA node.
        func near(_ nodes: NUMAMask) -> Set<String> {
            Set(resource.devices.filter { $0.value.nodes.isEmpty || $0.value.nodes.intersects(nodes) }.keys)
        }
        return TopologyHint.all(of: nodes) {
            near($0).count >= count
        } isPossible: { nodes in
            own.map { $0.isSubset(of: near(nodes)) } ?? (free.intersection(near(nodes)).count >= count)
        }
    }

    /// The candidate devices for a container: the required ones, and further ones to choose from, in groups that are
    /// used up in order.
    struct Offer: Equatable {
        var needed: Int
        var fixed: Set<String>
        var groups: [[String]]
    }

    /// A container's candidate devices for a resource; nil when it already has its allocation.
    func offer(
        _ name: String,
        _ count: Int,
        to holder: Holder,
        of pod: CoreV1.Pod,
        from nodes: NUMAMask?
    ) throws(OperationError) -> Offer? {
        if let own = self.assignments[holder]?[name]?.devices, own.count == count { return nil }
        guard let resource = self.resources[name] else {
            throw OperationError("cannot allocate unregistered device \(name)")
        }
        guard resource.devices.values.contains(where: \.isHealthy) else {
            throw OperationError("no healthy devices present; cannot allocate unhealthy devices \(name)")
        }
        let (free, reusable) = self.free(name, for: pod)
        guard free.union(reusable).count >= count else {
            throw OperationError(
                "requested number of devices unavailable for \(name). Requested: \(count), Available: \(free.count)"
            )
        }
        let fixed = Set(reusable.sorted().prefix(count))
        let rest = free.union(reusable).subtracting(fixed).sorted()
        guard let nodes else { return Offer(needed: count, fixed: fixed, groups: [rest]) }
        func place(_ id: String) -> Int {
            let there = resource.devices[id]?.nodes ?? NUMAMask()
            return there.isEmpty ? 1 : there.intersects(nodes) ? 0 : 2
        }
        let groups = (0...2).map { number in rest.filter { place($0) == number } }.filter { !$0.isEmpty }
        return Offer(needed: count, fixed: fixed, groups: groups)
    }

    /// Returns the devices to allocate. Within each group of the offer, those that the plugin prefers come first.
    static func choose(_ offer: Offer, preferred: [String] = []) -> Set<String> {
        var chosen = offer.fixed
        for group in offer.groups {
            let liked = preferred.filter { group.contains($0) }
            for id in liked + group where chosen.count < offer.needed { chosen.insert(id) }
        }
        return chosen
    }

    mutating func release(uid: String) -> Bool {
        let count = self.assignments.count
        self.assignments = self.assignments.filter { $0.key.uid != uid }
        return self.assignments.count != count
    }
}
