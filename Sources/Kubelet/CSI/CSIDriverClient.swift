internal import Logging
internal import RPC
internal import Transport
internal import Wire

/// One CSI driver's node service, over its socket. Failures come in the words that Kubernetes' events carry.
struct CSIDriverClient: Sendable {
    private let http: HTTPClient
    private let rpc: GRPCClient

    /// Timeout of every CSI call.
    private static let timeout = Duration.seconds(120)

    init(socket: String, logger: Logger) throws {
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

    /// The node's identity according to the driver (`NodeGetInfo`).
    func nodeInfo() async throws(CRIError) -> CSI.NodeGetInfoResponse {
        try await self.call(CSI.NodeService.nodeGetInfo, CSI.NodeGetInfoRequest())
    }

    /// The driver's node capabilities.
    func capabilities() async throws(CRIError) -> Set<Int32> {
        let response = try await self.call(CSI.NodeService.nodeGetCapabilities, CSI.NodeGetCapabilitiesRequest())
        return Set(response.capabilities.map(\.rpc.type.rawValue))
    }

    /// Readies a volume for all pods of the node.
    func stage(_ request: CSI.NodeStageVolumeRequest) async throws(CRIError) {
        _ = try await self.call(CSI.NodeService.nodeStageVolume, request)
    }

    func unstage(volume: String, at path: String) async throws(CRIError) {
        let request = CSI.NodeUnstageVolumeRequest {
            $0.volumeId = volume
            $0.stagingTargetPath = path
        }
        _ = try await self.call(CSI.NodeService.nodeUnstageVolume, request)
    }

    /// Shows a volume to one pod.
    func publish(_ request: CSI.NodePublishVolumeRequest) async throws(CRIError) {
        _ = try await self.call(CSI.NodeService.nodePublishVolume, request)
    }

    func unpublish(volume: String, at path: String) async throws(CRIError) {
        let request = CSI.NodeUnpublishVolumeRequest {
            $0.volumeId = volume
            $0.targetPath = path
        }
        _ = try await self.call(CSI.NodeService.nodeUnpublishVolume, request)
    }

    /// A volume's usage, in bytes and inodes.
    func usage(_ request: CSI.NodeGetVolumeStatsRequest) async throws(CRIError) -> [CSI.VolumeUsage] {
        try await self.call(CSI.NodeService.nodeGetVolumeStats, request).usage
    }

    /// Has a volume that has become larger show it.
    func expand(_ request: CSI.NodeExpandVolumeRequest) async throws(CRIError) {
        _ = try await self.call(CSI.NodeService.nodeExpandVolume, request)
    }

    func shutdown() async { await self.http.shutdown() }
}
