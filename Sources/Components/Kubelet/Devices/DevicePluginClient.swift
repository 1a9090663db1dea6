internal import Logging
internal import RPC
internal import Transport

/// One device plugin, over its socket.
struct DevicePluginClient: Sendable {
    private let http: HTTPClient
    private let rpc: GRPCClient

    /// Timeout of a device plugin call.
    private static let timeout = Duration.seconds(30)

    init(socket: String, logger: Logger) throws {
        self.http = try HTTPClient(endpoint: .unix(path: socket), logger: logger)
        self.rpc = GRPCClient(http: self.http)
    }

    /// The plugin's options, which name the optional calls it wants.
    func options() async throws -> DevicePluginAPI.DevicePluginOptions {
        let method = DevicePluginAPI.DevicePluginService.getDevicePluginOptions
        return try await self.rpc.call(method, DevicePluginAPI.Empty(), timeout: Self.timeout)
    }

    /// Streams the plugin's device list, which is sent again whenever it changes.
    func devices() -> RPCReader<DevicePluginAPI.ListAndWatchResponse> {
        self.rpc.serverStream(DevicePluginAPI.DevicePluginService.listAndWatch, DevicePluginAPI.Empty())
    }

    /// The plugin's preferred allocation among the available devices.
    func preferred(_ available: [String], including fixed: Set<String>, count: Int) async throws -> [String] {
        let request = DevicePluginAPI.PreferredAllocationRequest {
            $0.containerRequests = [
                DevicePluginAPI.ContainerPreferredAllocationRequest {
                    $0.availableDeviceIDs = available
                    $0.mustIncludeDeviceIDs = fixed.sorted()
                    $0.allocationSize = Int32(clamping: count)
                }
            ]
        }
        let method = DevicePluginAPI.DevicePluginService.getPreferredAllocation
        let response = try await self.rpc.call(method, request, timeout: Self.timeout)
        return response.containerResponses.first?.deviceIDs ?? []
    }

    /// Prepares devices, and says what a container needs to use them.
    func allocate(_ devices: Set<String>) async throws -> DevicePluginAPI.ContainerAllocateResponse {
        let request = DevicePluginAPI.AllocateRequest {
            $0.containerRequests = [
                DevicePluginAPI.ContainerAllocateRequest { $0.devicesIds = devices.sorted() }
            ]
        }
        let response = try await self.rpc.call(
            DevicePluginAPI.DevicePluginService.allocate,
            request,
            timeout: Self.timeout
        )
        guard let first = response.containerResponses.first else {
            throw OperationError("no containers return in allocation response")
        }
        return first
    }

    /// Tells the plugin that a container with these devices is about to start.
    func preStart(_ devices: Set<String>) async throws {
        _ = try await self.rpc.call(
            DevicePluginAPI.DevicePluginService.preStartContainer,
            DevicePluginAPI.PreStartContainerRequest { $0.devicesIds = devices.sorted() },
            timeout: Self.timeout
        )
    }

    func isSame(as other: DevicePluginClient) -> Bool { self.http === other.http }

    func shutdown() async { await self.http.shutdown() }
}
