package import Core
internal import KubernetesAPI
package import KubernetesClient
internal import Linux
package import Logging
internal import Logs
internal import RPC
internal import Transport

/// The agent of one node: runs the pods that are bound to it, and reports their status and the node's.
package final class Kubelet: Sendable {
    private let configuration: Configuration
    private let client: KubernetesClient?
    private let credentials: CertificateManager?
    private let clock: any WallClock
    private let logger: Logger
    private let runtime: HTTPClient

    /// A kubelet; without a client it runs static pods only.
    package init(
        configuration: Configuration,
        client: KubernetesClient?,
        clock: any WallClock = SystemWallClock(),
        logger: Logger
    ) throws {
        self.configuration = configuration
        self.client = client
        self.credentials = nil
        self.clock = clock
        self.logger = logger
        self.runtime = try HTTPClient(endpoint: .unix(path: configuration.runtimeSocketPath), logger: logger)
    }

    /// Creates a kubelet that manages its own credentials.
    package init(
        configuration: Configuration,
        credentials: KubeletCredentials,
        clock: any WallClock = SystemWallClock(),
        logger: Logger
    ) throws {
        self.configuration = configuration
        self.client = credentials.client
        self.credentials = credentials.manager
        self.clock = clock
        self.logger = logger
        self.runtime = try HTTPClient(endpoint: .unix(path: configuration.runtimeSocketPath), logger: logger)
    }

    /// Runs until cancelled. Containers go on running, and the next kubelet takes them over.
    package func run() async throws {
        let metrics = self.client?.metrics ?? MetricRegistry()
        let cri = CRIClient(GRPCClient(http: self.runtime), metrics: metrics)
        guard let version = await self.waitForRuntime(cri) else { return }
        var configuration = self.configuration
        if let driver = try await self.cgroupDriver(cri) { configuration.cgroupDriver = driver }
        let machine = MachineFacts.read()
        var node = NodeFacts(
            name: self.configuration.nodeName,
            ips: self.configuration.nodeIPs,
            cpuCores: machine.cpuCores,
            memoryBytes: machine.memoryBytes,
            runtimeName: version.runtimeName
        )
        try Files.makeDirectories(configuration.rootDirectory)
        let disk = try LinuxSystemCalls().usage(ofFileSystemAt: configuration.rootDirectory)
        let resources = NodeCapacity(configuration: configuration, machine: machine, diskBytes: disk.capacityBytes)
        node.allocatable = resources.allocatable.mapValues(\.amount)
        node.crashBackOffMax = configuration.crashBackOffMax
        node.features = configuration.features
        node.throttlePaths = MachineFacts.throttlePaths()
        let isUnified = try CgroupLayout.current().isUnified
        node.killsContainersWhole = !configuration.killsSingleProcessForMemory && isUnified
        node.podSwapBytes = configuration.swapBehavior == .limited ? machine.swapBytes : 0
        node.limitsSwap = machine.swapBytes > 0 && MachineFacts.hasSwapController
        if isUnified {
            node.memoryQoS = MemoryQoS(
                throttlingFactor: configuration.memoryThrottlingFactor,
                reservation: configuration.memoryReservation,
                allocatableBytes: node.allocatable["memory"]?.value ?? 0,
                pageBytes: machine.pageBytes
            )
        } else if configuration.memoryThrottlingFactor != nil || configuration.memoryReservation != .none {
            self.logger.warning("memoryThrottlingFactor and memoryReservationPolicy have no effect without cgroup v2")
        }
        let session = try KubeletSession(
            configuration: configuration,
            client: self.client,
            credentials: self.credentials,
            cri: cri,
            node: node,
            machine: machine,
            runtimeVersion: "\(version.runtimeName)://\(version.runtimeVersion)",
            clock: self.clock,
            logger: self.logger,
            metrics: metrics
        )
        try await session.run()
        await self.runtime.shutdown()
    }

    /// Asks the runtime for its cgroup driver. Tries a few times, because the runtime may have only just started.
    private func cgroupDriver(_ cri: CRIClient) async throws -> CgroupDriver? {
        for _ in 1..<3 {
            do throws(CRIError) {
                return try await cri.cgroupDriver()
            } catch {
                self.logger.debug("CRI RuntimeConfig failed", metadata: [LogKey.error: "\(error)"])
                try await self.clock.sleep(for: .milliseconds(500))
            }
        }
        return try await cri.cgroupDriver()
    }

    /// Asks the runtime for its version until it answers; returns nil if the task is cancelled.
    private func waitForRuntime(_ cri: CRIClient) async -> CRI.VersionResponse? {
        var backoff = Backoff(first: .milliseconds(50), max: .seconds(5))
        while !Task.isCancelled {
            do throws(CRIError) {
                let version = try await cri.version()
                self.logger.succeeded(to: "reach the container runtime")
                return version
            } catch {
                self.logger.failed(to: "reach the container runtime", cause: error)
                try? await self.clock.sleep(for: backoff.next())
            }
        }
        return nil
    }
}
