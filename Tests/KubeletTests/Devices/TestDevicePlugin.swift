import Linux
import Logging
import RPC
import RPCMessages
import Synchronization
import Transport
import Wire

@testable import Kubelet

/// A device plugin as a maker of devices would write it.
final class TestDevicePlugin: Sendable {
    struct State {
        var devices: [DevicePluginAPI.Device] = []
        /// What was asked, in order.
        var calls: [String] = []
        var allocation = DevicePluginAPI.ContainerAllocateResponse()
        var preferred: [String] = []
    }

    let state = Mutex(State())
    private let changes: AsyncStream<Void>
    private let door: AsyncStream<Void>.Continuation
    private let directory: String
    private let endpoint: String
    private static let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    init(in directory: String, endpoint: String) {
        self.directory = directory
        self.endpoint = endpoint
        (self.changes, self.door) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    }

    static func device(_ id: String, isHealthy: Bool = true, node: Int64? = nil) -> DevicePluginAPI.Device {
        DevicePluginAPI.Device {
            $0.id = id
            $0.health = isHealthy ? "Healthy" : "Unhealthy"
            if let node { $0.topology.nodes = [DevicePluginAPI.NUMANode { $0.id = node }] }
        }
    }

    /// Has other devices from now on.
    func report(_ devices: [DevicePluginAPI.Device]) {
        self.state.withLock { $0.devices = devices }
        self.door.yield()
    }

    var calls: [String] { self.state.withLock { $0.calls } }

    private func note(_ call: String) { self.state.withLock { $0.calls.append(call) } }

    /// Binds the socket, as a plugin must before it registers: the kubelet calls back only once.
    func listen() async throws -> HTTPServer {
        let router = GRPCRouter()
        typealias Service = DevicePluginAPI.DevicePluginService
        router.registerServerStreaming(Service.listAndWatch) { _, _, writer in
            let list = { DevicePluginAPI.ListAndWatchResponse { $0.devices = self.state.withLock { $0.devices } } }
            try await writer.write(list())
            for await _ in self.changes { try await writer.write(list()) }
        }
        router.register(Service.getPreferredAllocation) { request, _ in
            let asked = request.containerRequests.first
            self.note("prefer \(asked?.allocationSize ?? 0) of \(asked?.availableDeviceIDs ?? [])")
            return DevicePluginAPI.PreferredAllocationResponse {
                $0.containerResponses = [
                    DevicePluginAPI.ContainerPreferredAllocationResponse {
                        $0.deviceIDs = self.state.withLock { $0.preferred }
                    }
                ]
            }
        }
        router.register(Service.allocate) { request, _ in
            self.note("allocate \(request.containerRequests.first?.devicesIds ?? [])")
            return DevicePluginAPI.AllocateResponse {
                $0.containerResponses = [self.state.withLock { $0.allocation }]
            }
        }
        router.register(Service.preStartContainer) { request, _ in
            self.note("start \(request.devicesIds)")
            return DevicePluginAPI.PreStartContainerResponse()
        }
        let path = "\(self.directory)/\(self.endpoint)"
        try Files.remove(path)
        // Its list of devices never ends by itself.
        var limits = HTTPLimits()
        limits.drainTimeout = .zero
        let server = try HTTPServer(
            addresses: [.unix(path: path)],
            limits: limits,
            logger: Self.logger,
            handler: router
        )
        try await server.bind()
        return server
    }

    /// Makes itself known to the kubelet once the kubelet is there.
    func register(
        _ resource: String,
        version: String = "v1beta1",
        _ options: DevicePluginAPI.DevicePluginOptions = DevicePluginAPI.DevicePluginOptions()
    ) async throws {
        let http = try HTTPClient(endpoint: .unix(path: "\(self.directory)/kubelet.sock"), logger: Self.logger)
        let request = DevicePluginAPI.RegisterRequest {
            $0.version = version
            $0.endpoint = self.endpoint
            $0.resourceName = resource
            $0.options = options
        }
        let result: Result<Void, any Error>
        do {
            _ = try await GRPCClient(http: http).call(RegistrationService.register, request, timeout: .seconds(10))
            result = .success(())
        } catch {
            result = .failure(error)
        }
        await http.shutdown()
        try result.get()
    }
}
