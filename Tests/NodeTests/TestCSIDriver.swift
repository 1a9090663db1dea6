import Linux
import Logging
import RPC
import RPCMessages
import Synchronization
import Transport
import Wire

@testable import Kubelet

/// A CSI driver as small as one can be: its volumes are directories, and what it mounts it binds.
final class TestCSIDriver: Sendable {
    struct State {
        /// What was asked, in order: `stage v1`.
        var calls: [String] = []
        /// The calls that fail.
        var failures: [String: GRPCCode] = [:]
        var volumesMax: Int64 = 7
        var attributes: [String: String] = [:]
        var secrets: [String: String] = [:]
        /// What the kubelet said to its registration; nil before that.
        var registered: String?
        var capabilities: [CSI.NodeServiceCapability.RPC.TypeValue] = [
            .stageUnstageVolume, .getVolumeStats, .expandVolume,
        ]
    }

    static let name = "dir.csi.example.com"
    let state = Mutex(State())
    /// Where the volumes are.
    let directory: String
    /// The kubelet's directory, outside of which the driver sees nothing, as if it ran in a container.
    private let root: String
    var socket: String { self.root + "/plugins_registry/dir.sock" }

    init(directory: String, root: String) {
        self.directory = directory
        self.root = root
    }

    var calls: [String] { self.state.withLock { $0.calls } }

    private func note(_ call: String) throws {
        self.state.withLock { $0.calls.append(call) }
        if let code = self.state.withLock({ $0.failures[call] }) { throw GRPCStatus(code, "cannot \(call)") }
    }

    /// Serves the driver and its registration until cancelled.
    func run() async throws {
        let router = GRPCRouter()
        self.serveRegistration(on: router)
        self.serveNode(on: router)
        try Files.makeDirectories(Files.parent(self.socket))
        let server = try HTTPServer(
            addresses: [.unix(path: self.socket)],
            logger: RuntimeFixture.logger,
            handler: router
        )
        try await server.run()
    }

    private func serveRegistration(on router: GRPCRouter) {
        router.register(PluginRegistration.RegistrationService.getInfo) { _, _ in
            PluginRegistration.PluginInfo {
                $0.type = "CSIPlugin"
                $0.name = Self.name
                $0.endpoint = self.socket
                $0.supportedVersions = ["1.0.0"]
            }
        }
        router.register(PluginRegistration.RegistrationService.notifyRegistrationStatus) { status, _ in
            self.state.withLock { $0.registered = status.pluginRegistered ? "" : status.error }
            return PluginRegistration.RegistrationStatusResponse()
        }
    }

    private func serveNode(on router: GRPCRouter) {
        router.register(CSI.NodeService.nodeGetInfo) { _, _ in
            CSI.NodeGetInfoResponse {
                $0.nodeId = "node-of-driver"
                $0.maxVolumesPerNode = self.state.withLock { $0.volumesMax }
            }
        }
        router.register(CSI.NodeService.nodeGetCapabilities) { _, _ in
            CSI.NodeGetCapabilitiesResponse {
                $0.capabilities = self.state.withLock { $0.capabilities }.map { type in
                    CSI.NodeServiceCapability { $0.rpc.type = type }
                }
            }
        }
        router.register(CSI.NodeService.nodeStageVolume) { request, _ in
            try self.note("stage \(request.volumeId)")
            try self.bind("\(self.directory)/\(request.volumeId)", to: request.stagingTargetPath)
            return CSI.NodeStageVolumeResponse()
        }
        router.register(CSI.NodeService.nodeUnstageVolume) { request, _ in
            try self.note("unstage \(request.volumeId)")
            try self.unbind(request.stagingTargetPath)
            return CSI.NodeUnstageVolumeResponse()
        }
        router.register(CSI.NodeService.nodePublishVolume) { request, _ in
            try self.note("publish \(request.volumeId)")
            self.state.withLock { state in
                state.attributes = request.volumeContext
                state.secrets = request.secrets
            }
            let source = request.stagingTargetPath
            if request.volumeCapability.isBlock {
                try self.bind("/dev/zero", to: request.targetPath)
            } else {
                try self.bind(source.isEmpty ? "\(self.directory)/ephemeral" : source, to: request.targetPath)
            }
            return CSI.NodePublishVolumeResponse()
        }
        router.register(CSI.NodeService.nodeGetVolumeStats) { _, _ in
            let totals: [(CSI.VolumeUsage.Unit, Int64)] = [(.bytes, 1000), (.inodes, 10)]
            return CSI.NodeGetVolumeStatsResponse {
                $0.usage = totals.map { unit, total in
                    CSI.VolumeUsage {
                        $0.unit = unit
                        $0.total = total
                        $0.available = total / 10 * 4
                        $0.used = total / 10 * 5
                    }
                }
            }
        }
        router.register(CSI.NodeService.nodeExpandVolume) { request, _ in
            try self.note("expand \(request.volumeId) to \(request.capacityRange.requiredBytes)")
            return CSI.NodeExpandVolumeResponse { $0.capacityBytes = request.capacityRange.requiredBytes }
        }
        router.register(CSI.NodeService.nodeUnpublishVolume) { request, _ in
            try self.note("unpublish \(request.volumeId)")
            try self.unbind(request.targetPath)
            return CSI.NodeUnpublishVolumeResponse()
        }
    }

    private func bind(_ source: String, to target: String) throws {
        guard Files.exists(source) else { throw GRPCStatus(.notFound, "volume \(source) does not exist") }
        if Files.kind(of: source) == .directory {
            try Files.makeDirectories(target)
        } else {
            try Files.write([], to: target)
        }
        guard try !self.isMounted(target) else { return }
        try LinuxSystemCalls().mount(Mount(source: source, target: target, type: "", flags: [.bind], data: ""))
    }

    /// Says so of what is not there, too: the kubelet may ask twice.
    private func unbind(_ target: String) throws {
        if try self.isMounted(target) { try LinuxSystemCalls().unmount(target) }
        switch Files.kind(of: target) {
        case .directory: try Files.removeDirectory(target)
        case nil: break
        default: try Files.remove(target)
        }
    }

    private func isMounted(_ target: String) throws -> Bool {
        guard target.hasPrefix(self.root + "/") else { throw GRPCStatus(.notFound, "\(target) is out of reach") }
        let real = (Files.linkTarget(self.root) ?? self.root) + target.dropFirst(self.root.count)
        return try LinuxSystemCalls().mountTable().entries.contains { $0.target == real }
    }
}
