internal import KubernetesAPI
internal import Wire

/// The things that a pod takes on its node: resources, host ports and disks.
struct PodDemand: Hashable, Sendable {
    /// A port of the host.
    struct HostPort: Hashable, Sendable {
        var address: String
        var `protocol`: CoreV1.PortProtocol
        var port: Int32

        /// True if the two ports cannot be used on the same node.
        func conflicts(with other: HostPort) -> Bool {
            guard self.port == other.port, self.protocol == other.protocol else { return false }
            return self.address == other.address || self.isAny || other.isAny
        }

        private var isAny: Bool { self.address == "0.0.0.0" }
    }

    /// A network disk that the pod names itself, and that pods of one node share only to read.
    struct Disk: Hashable, Sendable {
        var identity: [String]
        var isReadOnly: Bool

        func conflicts(with other: Disk) -> Bool {
            self.identity == other.identity && !(self.isReadOnly && other.isReadOnly)
        }
    }

    /// The default requests used in scoring for a container without any: it still uses resources.
    private static let assumedMilliCPU: Int64 = 100
    private static let assumedMemoryBytes: Int64 = 200 * 1024 * 1024

    let requests: ResourceAmounts
    /// The requests as they count in scoring.
    let scoredRequests: StandardAmounts
    let hostPorts: [HostPort]
    let disks: [Disk]

    init(_ pod: CoreV1.Pod) {
        // While a pod is being resized, its node has to hold the old size and the new, unless it never can.
        let spec = PodResources.heldSpec(of: pod)
        let containers = spec.containers
        let initContainers = spec.initContainers
        let running = containers.map(Requests.init)
        let initial = initContainers.map(Requests.init)
        let overhead = ResourceAmounts(spec.overhead)
        let podLevel = spec.resources?.requests ?? [:]
        func total(_ amounts: (Requests) -> ResourceAmounts) -> ResourceAmounts {
            var sum = Self.sum(of: amounts, initial: initial, running: running)
            sum.set(podLevel)
            return sum + overhead
        }
        var requests = total(\.plain)
        requests.standard.pods = 1
        self.requests = requests
        self.scoredRequests = total(\.scored).standard
        let sidecars = initContainers.filter(\.isSidecar)
        self.hostPorts = (containers + sidecars).flatMap(\.ports).filter { $0.hostPort > 0 }.map { port in
            HostPort(
                address: port.hostIP.isEmpty ? "0.0.0.0" : port.hostIP,
                protocol: port.protocol.isEmpty ? .tcp : port.protocol,
                port: port.hostPort
            )
        }
        self.disks = spec.volumes.flatMap { Self.disks(of: $0.volumeSource) }
    }

    /// The requests of one container.
    private struct Requests {
        var plain: ResourceAmounts
        var scored: ResourceAmounts
        var isSidecar: Bool

        init(_ container: CoreV1.Container) {
            let list = container.resources.requests
            self.plain = ResourceAmounts(list)
            self.scored = self.plain
            if list["cpu"] == nil { self.scored.standard.milliCPU = PodDemand.assumedMilliCPU }
            if list["memory"] == nil { self.scored.standard.memoryBytes = PodDemand.assumedMemoryBytes }
            self.isSidecar = container.isSidecar
        }
    }

    /// Containers run side by side, init containers one after the other before them; those that keep running
    /// (sidecars) count beside all that come after.
    private static func sum(
        of amounts: (Requests) -> ResourceAmounts,
        initial: [Requests],
        running: [Requests]
    ) -> ResourceAmounts {
        var sidecars = ResourceAmounts()
        var starting = ResourceAmounts()
        for container in initial {
            starting = starting.atLeast(sidecars + amounts(container))
            if container.isSidecar { sidecars = sidecars + amounts(container) }
        }
        return running.reduce(sidecars) { $0 + amounts($1) }.atLeast(starting)
    }

    static func disks(of source: CoreV1.VolumeSource) -> [Disk] {
        if let disk = source.iscsi { return [Disk(identity: ["iscsi", disk.iqn], isReadOnly: disk.readOnly)] }
        if let disk = source.gcePersistentDisk {
            return [Disk(identity: ["gce", disk.pdName], isReadOnly: disk.readOnly)]
        }
        if let disk = source.awsElasticBlockStore {
            return [Disk(identity: ["aws", disk.volumeID], isReadOnly: false)]
        }
        guard let disk = source.rbd else { return [] }
        return disk.monitors.map { Disk(identity: ["rbd", $0, disk.pool, disk.image], isReadOnly: disk.readOnly) }
    }
}
