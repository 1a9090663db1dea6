internal import KubernetesAPI
internal import Linux
internal import Logging
internal import RPC
internal import Transport

/// The pod resources API, which tells agents on the node which container has which devices and CPUs (KEP-606).
struct PodResourcesServer: Sendable {
    let resources: ResourceManager
    let claims: ClaimManager?
    let pods: @Sendable () -> [CoreV1.Pod]

    /// Serves on `kubelet.sock` in a directory until cancelled.
    func run(in directory: String, logger: Logger) async throws {
        typealias Service = PodResourcesAPI.PodResourcesListerService
        try await FileThreads.run { try Files.makeDirectories(directory, mode: 0o750) }
        let router = GRPCRouter()
        router.register(Service.list) { _, _ in
            PodResourcesAPI.ListPodResourcesResponse { $0.podResources = self.active.map(self.holdings(of:)) }
        }
        router.register(Service.get) { request, _ in
            let namespace = request.podNamespace
            let name = request.podName
            guard let pod = self.active.first(where: { $0.metadata.namespace == namespace && $0.metadata.name == name })
            else { throw GRPCStatus(.unknown, "pod \(name) in namespace \(namespace) not found") }
            return PodResourcesAPI.GetPodResourcesResponse { $0.podResources = self.holdings(of: pod) }
        }
        router.register(Service.getAllocatableResources) { _, _ in self.allocatable }
        let server = try HTTPServer(
            addresses: [.unix(path: "\(directory)/kubelet.sock")],
            logger: logger,
            handler: router
        )
        try await server.bind()
        try await server.run()
    }

    private var active: [CoreV1.Pod] { self.pods().filter { !$0.status.isOver } }

    private var allocatable: PodResourcesAPI.AllocatableResourcesResponse {
        let table = self.resources.devices.table
        let healthy = table.resources.mapValues { resource in Set(resource.devices.filter(\.value.isHealthy).keys) }
        let cpus = self.resources.cpus.map { $0.topology.cpus.ids.subtracting($0.reserved.ids) } ?? []
        return PodResourcesAPI.AllocatableResourcesResponse {
            $0.devices = self.devices(healthy, in: table)
            $0.cpuIds = cpus.sorted().map { Int64($0) }
        }
    }

    private func holdings(of pod: CoreV1.Pod) -> PodResourcesAPI.PodResources {
        let uid = pod.metadata.uid
        let table = self.resources.devices.table
        var result = PodResourcesAPI.PodResources {
            $0.namespace = pod.metadata.namespace
            $0.name = pod.metadata.name
        }
        for container in pod.spec.initContainers.filter(\.isSidecar) + pod.spec.containers {
            let assigned = table.assignments[DeviceTable.Holder(uid: uid, container: container.name)] ?? [:]
            let cpus = self.resources.cpus?.exclusiveCPUs(of: container.name, in: uid)?.ids ?? []
            let uses = Dictionary(grouping: ClaimUse.all(of: container, in: pod), by: \.claim)
            let holdings = PodResourcesAPI.ContainerResources {
                $0.name = container.name
                $0.devices = self.devices(assigned.mapValues(\.devices), in: table)
                $0.cpuIds = cpus.sorted().map { Int64($0) }
                $0.dynamicResources = uses.keys.sorted().map { self.claim($0, uses: uses[$0] ?? [], of: pod) }
            }
            result.containers.append(holdings)
        }
        return result
    }

    /// One entry for each device, since each has NUMA nodes of its own.
    private func devices(_ ids: [String: Set<String>], in table: DeviceTable) -> [PodResourcesAPI.ContainerDevices] {
        ids.sorted { $0.key < $1.key }.flatMap { name, ids in
            ids.sorted().map { id in
                var entry = PodResourcesAPI.ContainerDevices {
                    $0.resourceName = name
                    $0.deviceIds = [id]
                }
                for node in 0..<UInt64.bitWidth where table.resources[name]?.devices[id]?.nodes.contains(node) == true {
                    entry.topology.nodes.append(PodResourcesAPI.NUMANode { $0.id = Int64(node) })
                }
                return entry
            }
        }
    }

    private func claim(_ name: String, uses: [ClaimUse], of pod: CoreV1.Pod) -> PodResourcesAPI.DynamicResource {
        var claim = PodResourcesAPI.DynamicResource {
            $0.claimNamespace = pod.metadata.namespace
            $0.claimName = name
        }
        claim.claimResources = uses.flatMap { self.claims?.devices(for: $0, in: pod) ?? [] }.map { driver, device in
            PodResourcesAPI.ClaimResource {
                $0.driverName = driver
                $0.poolName = device.poolName
                $0.deviceName = device.deviceName
                $0.shareId = device.shareId
                $0.cdiDevices = device.cdiDeviceIds.map { id in PodResourcesAPI.CDIDevice { $0.name = id } }
            }
        }
        return claim
    }
}
