internal import Blocking
package import Core
package import Linux
package import Logging
internal import Logs
internal import RPC
internal import Synchronization
internal import Transport
internal import VolumeCopies

/// The CSI driver `local.martlet.io`, whose volumes are directories on their node. It serves CSI's three services and
/// its registration with the kubelet on one unix socket, and has no client of the API server.
package final class LocalVolumeDriver: Sendable {
    /// The driver's configuration.
    package struct Configuration: Sendable {
        /// The node's name, which is its topology.
        package var nodeName: String
        /// The directory of volumes and snapshots, which is created with the first volume.
        package var directory: String
        /// The socket, in the kubelet's `plugins_registry`.
        package var socket: String
        /// Returns the time for which the data of deleted volumes are kept. While it throws, they stay.
        package var retention: @Sendable () async throws -> Duration = { .zero }
        /// False if the node is set to keep no deleted volumes, which an error then gives as the reason.
        package var keepsDeleted = true
        /// Asks the API whether the kept copy of a volume may be erased. If it throws, the copy stays.
        package var mayErase: @Sendable (_ volume: String) async throws -> Bool = { _ in false }
        /// Returns true while kept copies have to give way on a disk.
        package var isDiskShort: @Sendable (FileSystemUsage) -> Bool = { _ in false }

        /// Creates a configuration.
        package init(nodeName: String, directory: String, socket: String) {
            self.nodeName = nodeName
            self.directory = directory
            self.socket = socket
        }
    }

    let configuration: Configuration
    /// Wakes the sweeper, which sleeps while no deleted volume is kept.
    let deletions = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    let operations = VolumeOperations()
    let moves = MoveLeases()
    let refusedDeletions = RefusedDeletions()
    private let sweeps = KeyedLock()
    let clock: any WallClock
    let logger: Logger
    private let isStopping = Atomic(false)

    /// Makes the driver; nothing runs yet.
    package init(_ configuration: Configuration, clock: any WallClock, logger: Logger) {
        self.configuration = configuration
        self.clock = clock
        self.logger = logger
    }

    /// Serves until cancelled.
    package func run() async throws {
        let arrivals = VolumeDirectory(forArrivalsAt: self.configuration.directory)
        // A power cut may have left half a volume. If it stays now, the next arrival reports why.
        try? await BlockingWork.run { try arrivals.discardStaged() }
        self.deletions.continuation.yield()
        let router = GRPCRouter()
        self.serveRegistration(on: router)
        self.serveIdentity(on: router)
        self.serveController(on: router)
        self.serveNode(on: router)
        let socket = self.configuration.socket
        try Files.makeDirectories(Files.parent(socket), mode: 0o750)
        let server = try HTTPServer(
            addresses: [.unix(path: socket)],
            logger: self.logger,
            handler: CopyEndpoint(driver: self, others: router)
        )
        try await withTaskCancellationHandler {
            try await race({ try await server.run() }, against: { try await self.sweep() })
        } onCancel: {
            self.isStopping.store(true, ordering: .relaxed)
        }
    }

    private func sweep() async throws {
        // This may take long, and must not keep pods from their volumes.
        do {
            try await BlockingWork.run { try self.shelves.removeLeftovers() }
        } catch {
            self.logger.failed(to: "finish erasing deleted volumes", cause: error, logAfter: .zero)
        }
        try await self.sweeper.run(wokenBy: self.deletions.stream)
    }

    /// Carries out an order of the volumes' reconciler, or of a move.
    func carryOut(_ order: CopyOrder) async throws {
        let isErasure = [.erase, .eraseData].contains(order.action)
        try await self.operations.run(writing: self.item(.volume, order.volume), isLengthy: isErasure) {
            let isMoving = self.isMoving(order.volume)
            try self.shelves.carryOut(order, on: self.shelves.copies(of: order.volume).map { $0.held(isMoving) })
        }
    }

    func isMoving(_ id: String) -> Bool { self.moves.isHeld(id, now: self.clock.steady()) }

    var shelves: VolumeShelves { VolumeShelves(self.store) }

    var sweeper: KeptVolumeSweeper {
        KeptVolumeSweeper(
            shelves: self.shelves,
            operations: self.operations,
            configuration: self.configuration,
            turns: self.sweeps,
            logger: self.logger
        )
    }

    var store: VolumeStore {
        VolumeStore(root: self.configuration.directory, system: LinuxSystemCalls(), clock: self.clock) {
            self.isStopping.load(ordering: .relaxed)
        }
    }

    var topology: CSI.Topology { CSI.Topology { $0.segments = [LocalCSIDriver.nodeKey: self.configuration.nodeName] } }

    func item(_ kind: VolumeStoreItem.Kind, _ id: String) throws -> VolumeStoreItem {
        try VolumeStoreItem(kind, id: id, root: self.configuration.directory)
    }

    private func serveRegistration(on router: GRPCRouter) {
        router.register(PluginRegistration.RegistrationService.getInfo) { _, _ in
            PluginRegistration.PluginInfo {
                $0.type = "CSIPlugin"
                $0.name = LocalCSIDriver.name
                $0.supportedVersions = ["1.0.0"]
            }
        }
        // The kubelet logs a failure, and tries again.
        router.register(PluginRegistration.RegistrationService.notifyRegistrationStatus) { _, _ in
            PluginRegistration.RegistrationStatusResponse()
        }
    }

    private func serveIdentity(on router: GRPCRouter) {
        router.register(CSI.IdentityService.getPluginInfo) { _, _ in
            CSI.GetPluginInfoResponse {
                $0.name = LocalCSIDriver.name
                $0.vendorVersion = ProductVersion.kubernetes
            }
        }
        router.register(CSI.IdentityService.getPluginCapabilities) { _, _ in
            CSI.GetPluginCapabilitiesResponse {
                $0.capabilities = [
                    CSI.PluginCapability { $0.service.type = .controllerService },
                    CSI.PluginCapability { $0.service.type = .volumeAccessibilityConstraints },
                    CSI.PluginCapability { $0.volumeExpansion.type = .online },
                ]
            }
        }
        router.register(CSI.IdentityService.probe) { _, _ in CSI.ProbeResponse { $0.ready.value = true } }
    }
}
