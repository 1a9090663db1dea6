internal import Core
internal import Documents
internal import KubernetesAPI
internal import Linux
internal import Logging
internal import Logs
internal import RPC
internal import Synchronization
internal import Transport

/// Allocates devices to containers. Device plugins report the available devices: they register on the kubelet's socket,
/// and the kubelet calls them on their own sockets.
///
/// State: `Mutex`; children of `run` follow the plugins' device streams.
final class DeviceManager: Sendable {
    private struct Plugin: Sendable {
        var resource: String
        var options: DevicePluginAPI.DevicePluginOptions
        var client: DevicePluginClient
    }

    private struct State {
        var table = DeviceTable()
        var plugins: [String: Plugin] = [:]
    }

    static let version = "v1beta1"
    private static let checkpointName = "kubelet_internal_checkpoint"

    private let directory: String
    let logger: Logger
    private let state = Mutex(State())
    private let arrivals: AsyncStream<Plugin>
    private let door: AsyncStream<Plugin>.Continuation

    /// Restores the allocations of an earlier kubelet from the checkpoint. Blocking.
    /// - Parameter directory: the directory of the sockets and the checkpoint.
    init(directory: String, logger: Logger) {
        self.directory = directory
        self.logger = logger
        (self.arrivals, self.door) = AsyncStream.makeStream()
        guard let bytes = try? Files.read("\(directory)/\(Self.checkpointName)"),
            let json = try? JSONParser.parse(bytes)
        else { return }
        let checkpoint = DeviceCheckpoint(json: json)
        self.state.withLock { state in
            state.table.assignments = checkpoint.assignments
            // The resources have no devices until their plugins register again.
            for name in checkpoint.resources { state.table.resources[name] = DeviceTable.Resource() }
        }
    }

    // MARK: Plugins

    /// Serves plugins until cancelled.
    /// - Parameter healthChanged: called when the health of devices may have changed.
    func run(healthChanged: @escaping @Sendable () -> Void = {}) async throws {
        let directory = self.directory
        let socket = "\(directory)/kubelet.sock"
        try await FileThreads.run {
            try Files.makeDirectories(directory, mode: 0o750)
            // Plugins see the kubelet's socket go and come, and register again.
            for name in try Files.names(in: directory) where name != Self.checkpointName {
                if Files.kind(of: "\(directory)/\(name)") != .directory { try Files.remove("\(directory)/\(name)") }
            }
        }
        let router = GRPCRouter()
        router.register(RegistrationService.register) { request, _ in try self.register(request) }
        let server = try HTTPServer(addresses: [.unix(path: socket)], logger: self.logger, handler: router)
        try await server.bind()
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("registration server") { try await server.run() }
            group.addPart("device plugins") {
                await withDiscardingTaskGroup { plugins in
                    for await plugin in self.arrivals { plugins.addTask { await self.follow(plugin, healthChanged) } }
                    plugins.cancelAll()
                }
            }
            try await group.next()
        }
    }

    private func register(_ request: DevicePluginAPI.RegisterRequest) throws -> DevicePluginAPI.Empty {
        guard request.version == Self.version else {
            throw GRPCStatus(
                .unknown,
                "requested API version \"\(request.version)\" is not supported by kubelet."
                    + " Supported version is [\"\(Self.version)\"]"
            )
        }
        let name = request.resourceName
        guard Self.isExtended(name) else { throw GRPCStatus(.unknown, "the ResourceName \"\(name)\" is invalid") }
        guard !request.endpoint.isEmpty, !request.endpoint.contains("/"), request.endpoint != ".." else {
            throw GRPCStatus(.unknown, "endpoint \"\(request.endpoint)\" must be the name of a socket")
        }
        try self.add(name, socket: "\(self.directory)/\(request.endpoint)", request.options)
        return DevicePluginAPI.Empty()
    }

    /// Starts using a plugin for a resource, replacing any earlier plugin for that resource.
    func add(_ resource: String, socket: String, _ options: DevicePluginAPI.DevicePluginOptions) throws {
        let client = try DevicePluginClient(socket: socket, logger: self.logger)
        self.door.yield(Plugin(resource: resource, options: options, client: client))
    }

    /// True for an extended resource, one that is not native to Kubernetes.
    static func isExtended(_ name: String) -> Bool {
        let parts = name.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2, parts.allSatisfy({ !$0.isEmpty && $0.count <= 63 }) else { return false }
        return !parts[0].hasSuffix("kubernetes.io") && parts.joined().allSatisfy { $0.isASCII && !$0.isWhitespace }
    }

    /// Follows a plugin's device stream until it ends.
    private func follow(_ plugin: Plugin, _ healthChanged: () -> Void) async {
        let name = plugin.resource
        let earlier = self.state.withLock { state in
            state.table.connect(name, plugin.options)
            return state.plugins.updateValue(plugin, forKey: name)
        }
        await earlier?.client.shutdown()
        self.logger.info("device plugin registered", metadata: ["resource": "\(name)"])
        do {
            let reader = plugin.client.devices()
            while let list = try await reader.next() {
                self.state.withLock { $0.table.report(list.devices, of: name) }
                healthChanged()
                self.logger.succeeded(to: "watch device plugin", name)
                await self.save()
            }
        } catch {
            self.logger.failed(to: "watch device plugin", name, cause: error, logAfter: .zero)
        }
        let isLast = self.state.withLock { state in
            guard state.plugins[name]?.client.isSame(as: plugin.client) ?? false else { return false }
            state.plugins[name] = nil
            state.table.disconnect(name)
            return true
        }
        healthChanged()
        await plugin.client.shutdown()
        if isLast { self.logger.info("device plugin disconnected", metadata: ["resource": "\(name)"]) }
    }

    /// The capacity and allocatable device count of each resource.
    var amounts: [String: (capacity: Int, allocatable: Int)] { self.state.withLock { $0.table.amounts } }

    /// The devices and their holders as they are now.
    var table: DeviceTable { self.state.withLock { $0.table } }

    // MARK: Giving out

    /// Returns the topology hints for each of a container's device resources that has NUMA information.
    func hints(for pod: CoreV1.Pod, _ container: CoreV1.Container, nodes: [Int]) -> [[TopologyHint]] {
        let holder = DeviceTable.Holder(uid: pod.metadata.uid, container: container.name)
        return self.state.withLock { state in
            state.table.requests(of: container).compactMap { name, count in
                state.table.hints(name, count, holder: holder, pod: pod, nodes: nodes)
            }
        }
    }

    /// True if the container requests a device plugin resource.
    func concerns(_ container: CoreV1.Container) -> Bool {
        self.state.withLock { !$0.table.requests(of: container).isEmpty }
    }

    /// Allocates the devices that a container requests. An existing allocation is kept.
    func allocate(to container: CoreV1.Container, of pod: CoreV1.Pod, from nodes: NUMAMask?) async throws {
        for (name, count) in self.state.withLock({ $0.table.requests(of: container) }) {
            try await self.allocate(name, count, to: container.name, of: pod, from: nodes)
        }
    }

    private func allocate(
        _ name: String,
        _ count: Int,
        to container: String,
        of pod: CoreV1.Pod,
        from nodes: NUMAMask?
    ) async throws {
        let holder = DeviceTable.Holder(uid: pod.metadata.uid, container: container)
        let (first, plugin) = try self.state.withLock { state in
            (try state.table.offer(name, count, to: holder, of: pod, from: nodes), state.plugins[name])
        }
        guard let first else { return }
        guard let plugin else { throw OperationError("endpoint not found in cache for a registered resource: \(name)") }
        var preferred: [String] = []
        if plugin.options.getPreferredAllocationAvailable, first.fixed.count < first.needed {
            let group = first.groups.first { !$0.isEmpty } ?? []
            let available = group.count + first.fixed.count >= count ? group : first.groups.flatMap(\.self)
            preferred = try await plugin.client.preferred(
                (available + first.fixed).sorted(),
                including: first.fixed,
                count: count
            )
        }
        // The offer is computed again, because another container may have taken some of the devices meanwhile.
        let devices = try self.state.withLock { state -> Set<String> in
            guard let offer = try state.table.offer(name, count, to: holder, of: pod, from: nodes) else { return [] }
            let chosen = DeviceTable.choose(offer, preferred: preferred)
            state.table.assignments[holder, default: [:]][name] = DeviceTable.Assignment(devices: chosen)
            return chosen
        }
        do {
            let response = try await plugin.client.allocate(devices)
            self.state.withLock { $0.table.assignments[holder]?[name]?.response = response }
        } catch {
            self.state.withLock { $0.table.assignments[holder]?[name] = nil }
            throw error
        }
        await self.save()
    }

    /// The device settings for a container about to be created. Calls `PreStartContainer` on the plugins that ask for
    /// it.
    func prepare(_ container: CoreV1.Container, of pod: CoreV1.Pod) async throws -> DeviceAccess {
        let holder = DeviceTable.Holder(uid: pod.metadata.uid, container: container.name)
        let container = pod.withoutClaimedResources(of: container)
        var access = DeviceAccess()
        for (name, _) in self.state.withLock({ $0.table.requests(of: container) }) {
            let (assignment, plugin) = self.state.withLock { state in
                (state.table.assignments[holder]?[name], state.plugins[name])
            }
            guard let assignment, let response = assignment.response else {
                throw OperationError("no devices of \(name) are allocated to container \(container.name)")
            }
            if let plugin, plugin.options.preStartRequired { try await plugin.client.preStart(assignment.devices) }
            access.add(response)
        }
        return access
    }

    /// Frees a pod's devices. A pod without devices is not an error.
    func release(uid: String) async {
        if self.state.withLock({ $0.table.release(uid: uid) }) { await self.save() }
    }

    /// The pods that have devices.
    var holders: Set<String> { self.state.withLock { Set($0.table.assignments.keys.map(\.uid)) } }

    private func save() async {
        let path = "\(self.directory)/\(Self.checkpointName)"
        do {
            try await FileThreads.run {
                // The file is written under the lock, so that the newest state wins whichever task writes it.
                try self.state.withLock { state in
                    let json = DeviceCheckpoint(state.table).json(state.table)
                    try Files.replace(path, with: json.encoded, durable: false)
                }
            }
        } catch {
            self.logger.warning("failed to write device checkpoint", metadata: [LogKey.error: "\(error)"])
        }
    }
}
