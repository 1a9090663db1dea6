internal import Logging
internal import RPC
internal import Transport

/// A client for one CSI driver's node service, over its socket. Errors are worded as in Kubernetes' events.
struct CSIDriverClient: Sendable {
    private let http: HTTPClient
    private let rpc: GRPCClient
    private let alias: CSIRootAlias?

    /// Timeout of most CSI calls.
    private static let timeout = Duration.seconds(120)
    /// The stats of all pods wait for this call, which hangs if the volume does.
    private static let usageTimeout = Duration.seconds(3)

    init(socket: String, alias: CSIRootAlias? = nil, logger: Logger) throws {
        self.alias = alias
        self.http = try HTTPClient(endpoint: .unix(path: socket), logger: logger)
        self.rpc = GRPCClient(http: self.http)
    }

    func call<Request, Response>(
        _ method: RPCMethod<Request, Response>,
        _ request: Request,
        timeout: Duration = CSIDriverClient.timeout
    ) async throws(CRIError) -> Response {
        do {
            return try await self.rpc.call(method, request, timeout: timeout)
        } catch {
            throw CRIError(error)
        }
    }

    /// Returns the request with the kubelet's paths translated to the paths that the driver sees.
    private func aliased<Request>(_ request: Request, _ paths: WritableKeyPath<Request, String>...) -> Request {
        guard let alias = self.alias else { return request }
        var request = request
        for path in paths { request[keyPath: path] = alias.path(request[keyPath: path]) }
        return request
    }

    /// The node's identity according to the driver (`NodeGetInfo`).
    func nodeInfo() async throws(CRIError) -> CSI.NodeGetInfoResponse {
        try await self.call(CSI.NodeService.nodeGetInfo, CSI.NodeGetInfoRequest())
    }

    /// The driver's node capabilities.
    func capabilities() async throws(CRIError) -> Set<Int32> {
        let response = try await self.call(CSI.NodeService.nodeGetCapabilities, CSI.NodeGetCapabilitiesRequest())
        return Set(response.capabilities.map(\.rpc.type.rawValue))
    }

    /// Stages a volume for all pods of the node (`NodeStageVolume`).
    func stage(_ request: CSI.NodeStageVolumeRequest) async throws(CRIError) {
        _ = try await self.call(CSI.NodeService.nodeStageVolume, self.aliased(request, \.stagingTargetPath))
    }

    func unstage(volume: String, at path: String) async throws(CRIError) {
        let request = CSI.NodeUnstageVolumeRequest {
            $0.volumeId = volume
            $0.stagingTargetPath = path
        }
        _ = try await self.call(CSI.NodeService.nodeUnstageVolume, self.aliased(request, \.stagingTargetPath))
    }

    /// Publishes a volume to one pod (`NodePublishVolume`).
    func publish(_ request: CSI.NodePublishVolumeRequest) async throws(CRIError) {
        let request = self.aliased(request, \.stagingTargetPath, \.targetPath)
        _ = try await self.call(CSI.NodeService.nodePublishVolume, request)
    }

    func unpublish(volume: String, at path: String) async throws(CRIError) {
        let request = CSI.NodeUnpublishVolumeRequest {
            $0.volumeId = volume
            $0.targetPath = path
        }
        _ = try await self.call(CSI.NodeService.nodeUnpublishVolume, self.aliased(request, \.targetPath))
    }

    /// A volume's usage, in bytes and inodes.
    func usage(_ request: CSI.NodeGetVolumeStatsRequest) async throws(CRIError) -> [CSI.VolumeUsage] {
        let request = self.aliased(request, \.stagingTargetPath, \.volumePath)
        return try await self.call(CSI.NodeService.nodeGetVolumeStats, request, timeout: Self.usageTimeout).usage
    }

    /// Completes the expansion of a volume on the node (`NodeExpandVolume`).
    func expand(_ request: CSI.NodeExpandVolumeRequest) async throws(CRIError) {
        let request = self.aliased(request, \.stagingTargetPath, \.volumePath)
        _ = try await self.call(CSI.NodeService.nodeExpandVolume, request)
    }

    func shutdown() async { await self.http.shutdown() }
}
