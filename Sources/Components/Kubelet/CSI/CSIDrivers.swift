internal import Core
internal import KubernetesAPI
internal import Logging
internal import Logs
internal import Synchronization

/// The CSI drivers that have registered on this node.
///
/// State: `Mutex`.
final class CSIDrivers: Sendable {
    /// A registered driver.
    struct Driver: Sendable {
        var name: String
        var client: CSIDriverClient
        var capabilities: Set<Int32>
        /// The node's identity according to the driver (`NodeGetInfo`).
        var info: CSI.NodeGetInfoResponse

        func can(_ capability: CSI.NodeServiceCapability.RPC.TypeValue) -> Bool {
            self.capabilities.contains(capability.rawValue)
        }
    }

    private let drivers = Mutex<[String: Driver]>([:])
    /// Called with the driver's name and node info when a driver registers, and with nil info when it is removed.
    private let announce: @Sendable (String, CSI.NodeGetInfoResponse?) async throws -> Void
    /// The kubelet's root directory.
    private let root: String
    private let clock: any WallClock
    private let logger: Logger

    init(
        root: String,
        clock: any WallClock,
        logger: Logger,
        announce: @escaping @Sendable (String, CSI.NodeGetInfoResponse?) async throws -> Void
    ) {
        self.root = root
        self.logger = logger
        self.announce = announce
        self.clock = clock
    }

    /// Registers a driver, replacing any earlier driver of the same name.
    func add(_ name: String, socket: String) async throws {
        let alias = try await FileThreads.run { CSIRootAlias(root: self.root, endpoint: socket) }
        let client = try CSIDriverClient(socket: socket, alias: alias, logger: self.logger)
        do {
            let driver = Driver(
                name: name,
                client: client,
                capabilities: try await client.capabilities(),
                info: try await client.nodeInfo()
            )
            try await self.announce(name, driver.info)
            let earlier = self.drivers.withLock { $0.updateValue(driver, forKey: name) }
            await earlier?.client.shutdown()
        } catch {
            await client.shutdown()
            throw error
        }
        self.logger.info("CSI driver registered", metadata: ["driver": "\(name)"])
    }

    private static let announcementInterval = Duration.seconds(60)

    /// Announces all drivers periodically until cancelled, because the CSINode is deleted with its Node and others may
    /// change either object.
    func keepAnnounced() async {
        while !Task.isCancelled {
            try? await self.clock.tick(every: Self.announcementInterval)
            for name in self.drivers.withLock({ $0.keys.sorted() }) {
                guard let driver = try? self.driver(name) else { continue }
                do {
                    try await self.announce(driver.name, driver.info)
                    // The driver may have been removed during the call.
                    if !self.has(driver.name) { try await self.announce(driver.name, nil) }
                    self.logger.succeeded(to: "add driver to CSINode", driver.name)
                } catch {
                    self.logger.failed(to: "add driver to CSINode", driver.name, cause: error, logAfter: .zero)
                }
            }
        }
    }

    /// Recounts the drivers that ask for it (KEP-4876), until cancelled.
    /// - Parameter period: returns a driver's `nodeAllocatableUpdatePeriodSeconds`.
    func keepCounted(period: (String) async throws -> Int64?) async {
        var countedAt: [String: Instant] = [:]
        var pause = Self.announcementInterval
        while (try? await self.wait(pause)) != nil {
            pause = Self.announcementInterval
            countedAt = countedAt.filter { self.has($0.key) }
            for name in self.drivers.withLock({ $0.keys.sorted() }) {
                // `keepAnnounced` reports an API server that does not answer.
                guard let seconds = try? await period(name) else { continue }
                let interval = Duration.seconds(max(seconds, 1))
                let now = self.clock.steady()
                var left = countedAt[name].map { interval - (now - $0) } ?? .zero
                if left <= .zero {
                    countedAt[name] = now
                    left = interval
                    await self.recount(name)
                }
                pause = min(pause, left)
            }
        }
    }

    /// Waits. The usual interval may end early, so that an idle node wakes up no more often for it.
    private func wait(_ pause: Duration) async throws {
        guard pause < Self.announcementInterval else { return try await self.clock.tick(every: pause) }
        try await self.clock.sleep(for: pause)
    }

    /// Asks a driver again how many volumes the node can have, and announces a changed number. Failures are logged.
    func recount(_ name: String) async {
        do {
            let count = try await self.driver(name).client.nodeInfo().maxVolumesPerNode
            let changed = self.drivers.withLock { drivers -> CSI.NodeGetInfoResponse? in
                guard drivers[name]?.info.maxVolumesPerNode != count else { return nil }
                drivers[name]?.info.maxVolumesPerNode = count
                return drivers[name]?.info
            }
            if let changed { try await self.announce(name, changed) }
            // The driver may have been removed during the call.
            if !self.has(name) { try await self.announce(name, nil) }
            self.logger.succeeded(to: "update the volume limit of driver", name)
        } catch {
            self.logger.failed(to: "update the volume limit of driver", name, cause: error, logAfter: .zero)
        }
    }

    func remove(_ name: String) async {
        guard let driver = self.drivers.withLock({ $0.removeValue(forKey: name) }) else { return }
        await driver.client.shutdown()
        do {
            try await self.announce(name, nil)
        } catch {
            self.logger.warning("failed to remove driver from CSINode", metadata: [LogKey.error: "\(error)"])
        }
        self.logger.info("CSI driver deregistered", metadata: ["driver": "\(name)"])
    }

    private func has(_ name: String) -> Bool { self.drivers.withLock { $0[name] != nil } }

    /// The plugin's name in metrics. A pod can name any driver, and each name would leave a series for good.
    func metricName(of driver: String) -> String {
        self.has(driver) ? "kubernetes.io/csi:\(driver)" : "kubernetes.io/csi"
    }

    func driver(_ name: String) throws(OperationError) -> Driver {
        guard let driver = self.drivers.withLock({ $0[name] }) else {
            throw OperationError("driver name \(name) not found in the list of registered CSI drivers")
        }
        return driver
    }
}
