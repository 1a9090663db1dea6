internal import Blocking
internal import Core
internal import KubernetesAPI
internal import Lifecycle
internal import Linux
internal import Logging
internal import Logs
internal import Machines
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Proxy
package import Reporting
internal import Settings
internal import StateFiles
internal import Supervision

/// The host's process in a cluster of local nodes (`martlet node keep`). It keeps what the host does for them: the
/// published ports, the names for the API server's certificate, NAT, and the rules in the host's firewalls.
///
/// It holds the cluster's `ProcessLock`, as a node's supervisor does, and so ends with `martlet stop` and `reset`. It
/// follows the settings in the data directory's marker, so that new nodes and ports need no restart.
package struct LocalClusterReconciler {
    /// The components in its log.
    static let components = ["firewall", "published-ports"]
    private static let startTimeout = Duration.seconds(120)
    private static let hostNamesMax = 64

    private var cluster: LocalCluster
    private let logger: Logger
    private var publisher: PortPublisher
    private var firewall: FirewallReconciler
    private var nat: KernelTable
    private var record: PublicationRecord?
    /// The ports that each node serves to the world, by its name.
    private var publishedPorts: [String: PortWatch] = [:]

    private var layout: ClusterLayout { ClusterLayout(self.cluster.options) }

    private init(_ cluster: LocalCluster, logger: Logger) throws {
        let options = cluster.options
        self.cluster = cluster
        self.logger = logger
        self.publisher = PortPublisher(anyAddress: options.anyAddress, logger: logger.of("published-ports"))
        self.firewall = try FirewallReconciler(
            cluster: options.tableName,
            families: options.families,
            logger: logger.of("firewall")
        )
        self.nat = KernelTable(try NftClient())
    }

    /// Starts the process unless it runs, and waits until it has made a pass with the cluster's settings.
    /// - Parameter program: the path of the program to start; nil for this one.
    package static func start(for cluster: LocalCluster, program: String? = nil, console: Console) async throws {
        let layout = ClusterLayout(cluster.options)
        if ProcessLock.holder(path: layout.pidFile) == nil {
            try await BackgroundProcess(layout: layout, console: console, program: program, timeout: Self.startTimeout)
                .start(["node", "keep", "--data-dir", cluster.options.dataDirectory])
        }
        let message =
            "the host's process does not follow the settings: \(command: .logs("published-ports")) may say why"
        try await withTimeLimit(Self.startTimeout, message: message) {
            while PublicationRecord.read(layout)?.flags != cluster.shapeSettings.flags {
                try await SystemWallClock().sleep(for: .milliseconds(20))
            }
        }
    }

    /// Runs until SIGTERM or SIGINT. The descriptors are those that `BackgroundProcess` has handed on.
    package static func run(_ cluster: LocalCluster, readyDescriptor: Int32, lockDescriptor: Int32?) async throws {
        let report = StartChannel(try Descriptor(inherited: readyDescriptor, flag: "--ready-descriptor"))
        let inherited = try lockDescriptor.map { try Descriptor(inherited: $0, flag: "--lock-descriptor") }
        let lock = try inherited.map(ProcessLock.init) ?? ProcessLock(path: ClusterLayout(cluster.options).pidFile)
        let (logger, _, rotation) = NodeLog(cluster.options).open(level: Logger.Level.notice)
        try await lock.holding {
            try await ComponentRun.untilSignalled {
                try await withThrowingDiscardingTaskGroup { relays in
                    var reconciler = try LocalClusterReconciler(cluster, logger: logger)
                    // The nodes cannot do without NAT, so their start fails if there is none.
                    try await reconciler.keepNAT()
                    await reconciler.pass(&relays)
                    report.reportReady()
                    while true {
                        try await SystemWallClock().sleep(for: NodeContext.followInterval)
                        await reconciler.pass(&relays)
                        await logger.attempt { try rotation.rotateIfLarge() }
                    }
                }
            }
        }
    }

    private mutating func pass(_ relays: inout ThrowingDiscardingTaskGroup<any Error>) async {
        let ports = self.logger.of("published-ports")
        let firewall = self.logger.of("firewall")
        await ports.attempt { try self.followSettings() }
        let entries = await self.publish(in: &relays)
        PublicationRecord.log(entries, to: ports)
        let record = PublicationRecord(flags: self.cluster.shapeSettings.flags, entries: entries)
        await firewall.attempt { try await self.keepNAT() }
        await firewall.attempt { try await self.keepFirewalls(opening: record.open) }
        await ports.attempt { try self.layout.hostNames.update(Self.hostNames()) }
        guard record != self.record || !Files.exists(self.layout.publishedPorts.path) else { return }
        await ports.attempt {
            try self.layout.publishedPorts.write(record)
            self.record = record
        }
    }

    private mutating func followSettings() throws {
        let directory = self.cluster.options.dataDirectory
        guard DirectoryMarker.read(in: directory)?.record != self.cluster.options.record else { return }
        self.cluster = try LocalCluster(installed: InstalledNode.options(in: directory))
    }

    /// Publishes the ports, each with the running nodes that may serve it.
    private mutating func publish(in relays: inout ThrowingDiscardingTaskGroup<any Error>) async
        -> [PublicationRecord.Entry]
    {
        let options = self.cluster.options
        let links = try? HostLinks()
        let running = self.cluster.nodes.filter { $0.state(links) == .running }
        for node in running where self.publishedPorts[node.name] == nil {
            self.publishedPorts[node.name] = node.options.watchPublishedPorts()
        }
        func route(_ port: PublishedPort) -> PortPublisher.Route {
            let nodes = port.nodePort == options.apiServer.port ? running.filter(\.isControlPlane) : running
            return (port, nodes.map(\.options.nodeAddress))
        }
        let served = Set(running.flatMap { self.publishedPorts[$0.name]?() ?? [] } + [options.apiServer.port])
        guard let network = PrivateNetwork(options) else {
            return await self.publisher.publish(
                self.cluster.shape.publication.ports(served: served).map(route),
                in: &relays
            )
        }
        // In a private network, this host stands in for a single node, at whose own ports the machine's arrive.
        let wanted = network.ports.all(served: served)
        let own = Set(wanted.map(\.nodePort)).sorted().map { PublishedPort($0, to: $0) }
        let failed = await self.publisher.publish(own.map(route), in: &relays).filter { $0.failure != nil }
        do {
            return try await BlockingWork.run { try network.publish(served: served) } + failed
        } catch {
            return wanted.map { PublicationRecord.Entry(mapping: $0, failure: "\(error)") }
        }
    }

    /// Keeps the table for the nodes' outgoing traffic, which a firewall's reload may flush with all others.
    private mutating func keepNAT() async throws {
        let rules = self.cluster.shape.networks.map { network in
            let header = network.family == .ipv4 ? "ip" : "ip6"
            return "\(header) saddr \(network) oifname != \"\(self.cluster.bridge)\" masquerade"
        }
        var table = NftTable(name: self.cluster.options.tableName, family: .inet)
        table.chains["nodes"] = .init(hook: "type nat hook postrouting priority srcnat; policy accept;", rules: rules)
        _ = try self.nat.look()
        try await self.nat.put(table)
    }

    /// As on any other machine, the API's port is left to the administrator.
    private mutating func keepFirewalls(opening ports: [PublishedPort]) async throws {
        let options = self.cluster.options
        var traffic = FirewallTraffic(bridge: self.cluster.bridge, podRanges: self.cluster.shape.networks)
        traffic.publishedPorts = Set(
            ports.filter { $0.nodePort != options.apiServer.port && !$0.isLoopback }.map(\.port)
        )
        try await self.firewall.keep(options.firewall.enabled ? traffic : nil)
    }

    /// Returns the host's name and addresses, those that are likely to last first.
    private static func hostNames() throws -> [String] {
        let links = try HostLinks().links.values.sorted { $0.index < $1.index }
        let name = NodeAddress.hostName()
        let lasting = links.flatMap(\.lasting).map(\.description)
        let others = Set(links.flatMap(\.addresses)).subtracting(lasting).sorted()
        return Array(
            ((NameRules.dnsSubdomain(name).isEmpty ? [name] : []) + lasting + others).prefix(Self.hostNamesMax)
        )
    }
}
