internal import Core
internal import DesiredObjects
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Logs
package import NodeConfiguration
internal import NodeState
internal import Proxy
internal import Settings
internal import Supervision

extension FirewallSection: NodeComponent {
    package var logNames: [String] { ["firewall"] }

    package func tasks(on node: NodeContext) async -> [ComponentTask] {
        guard node.hasOwnControlPlane else { return [] }
        guard !self.enabled else { return [("firewall", { try await Self.run(on: node) })] }
        let logger = node.logger.of("firewall")
        await logger.attempt {
            try await self.removeFromHost(node.options)
            let names = try HostFirewall.examine(node.options).names.joined(separator: ", ")
            guard !names.isEmpty else { return }
            logger.notice("found a firewall, and left it alone as configured", metadata: [LogKey.name: "\(names)"])
        }
        return []
    }

    package func removeFromHost(_ options: ClusterOptions) async throws {
        let logger = Logger(label: "firewall") { _ in SwiftLogNoOpLogHandler() }
        var reconciler = try FirewallReconciler(cluster: options.tableName, families: [.ipv4, .ipv6], logger: logger)
        try await reconciler.keep(nil)
        try await FirewalldPolicy(options: options).remove(from: reconciler.snapshot())
    }

    private static func run(on node: NodeContext) async throws {
        var passes = try FirewallPasses(node)
        // The other nodes are watched only on a machine that has a firewall.
        while !node.options.isMultiNode || !passes.findsFirewall() {
            await passes.run(nodes: [])
            try await node.clock.tick(every: NodeContext.followInterval)
        }
        let informers = SharedInformers(try node.client(.proxy), logger: passes.logger)
        let nodes = try informers.informer(CoreV1.Node.self)
        try await informers.run("rule sync", passingEvery: NodeContext.followInterval) {
            await passes.run(nodes: nodes.list())
        }
    }
}

/// The work on a node's firewalls that is repeated, with what one pass remembers for the next.
private struct FirewallPasses {
    let logger: Logger
    private let options: ClusterOptions
    private let added: AddedServiceRanges
    private let ports: [PortClaim]
    private let publishedPorts: PortWatch
    private var reconciler: FirewallReconciler
    /// The firewalls as they were when the work that depends on nothing else was last done.
    private var handled: FirewallSnapshot?
    private var advice: String?

    init(_ node: NodeContext) throws {
        self.options = node.options
        self.logger = node.logger.of("firewall")
        self.added = node.addedServiceRanges
        self.ports = node.options.ports
        self.publishedPorts = node.options.watchPublishedPorts()
        self.reconciler = try FirewallReconciler(
            cluster: node.options.tableName,
            families: node.options.families,
            logger: self.logger
        )
    }

    mutating func findsFirewall() -> Bool { (try? self.reconciler.snapshot().names.isEmpty) == false }

    mutating func run(nodes: [CoreV1.Node]) async {
        do {
            let snapshot = try self.reconciler.snapshot()
            if snapshot != self.handled {
                self.handled = snapshot
                await self.logger.attempt { [self] in try await self.handOverForwarding(snapshot) }
                await self.logger.attempt { [self] in try self.keepPolicy(snapshot) }
                let advice = HostFirewall(snapshot, options: self.options).advice
                if let advice, advice != self.advice { self.logger.notice("\(advice)") }
                self.advice = advice
            }
            let traffic = snapshot.isEmpty ? nil : self.traffic(nodes: nodes)
            // A single node without a network may have taken the address of Docker's bridge, which is no uplink.
            let isChosen = self.options.isMultiNode || self.options.isNodeAddressFixed
            try await self.reconciler.keep(traffic, addresses: isChosen ? self.options.nodeAddresses : [])
            self.logger.succeeded(to: "open the firewall for the cluster")
        } catch {
            self.logger.failed(to: "open the firewall for the cluster", cause: error, level: .error, logAfter: .zero)
        }
    }

    private func keepPolicy(_ snapshot: FirewallSnapshot) throws {
        let policy = FirewalldPolicy(options: self.options)
        guard snapshot.hasFirewalld, try policy.write() else { return }
        self.logger.notice("added a policy to firewalld's configuration", metadata: [LogKey.path: "\(policy.path)"])
    }

    /// Does what Docker would have done, had it been the first to enable forwarding. That is done once, so that an
    /// administrator can undo it as on any other machine.
    private func handOverForwarding(_ snapshot: FirewallSnapshot) async throws {
        let record = KernelSettingsRecord(ClusterLayout(self.options))
        guard snapshot.hasDocker(.ipv4), record.hadNoForwarding else { return }
        // Both `ip-forward` and `ip-forward-no-drop` tell Docker to leave the policy alone.
        if Files.line("/etc/docker/daemon.json")?.contains("\"ip-forward") != true,
            try await snapshot.closeDockersForwarding()
        {
            self.logger.notice("set the policy of FORWARD to DROP, as Docker does when it enables forwarding itself")
        }
        try record.forgetForwarding()
    }

    private func traffic(nodes: [CoreV1.Node]) -> FirewallTraffic {
        let options = self.options
        var traffic = FirewallTraffic(bridge: options.bridgeName, podRanges: options.podRanges)
        traffic.serviceRanges = options.serviceRanges + self.added.ranges
        if !options.hasExternalNetwork { traffic.nodePodRanges = options.nodePodRanges }
        traffic.publishedPorts = self.publishedPorts()
        traffic.podPorts = Set(self.ports.filter { $0.clients != .none }.map(\.port))
        guard options.isMultiNode else { return traffic }
        traffic.tunnel = options.tunnelName
        traffic.backend = options.networking.backend
        traffic.nodePorts = Set(self.ports.filter { $0.clients == .podsAndNodes }.map(\.port))
        traffic.admit(nodes)
        return traffic
    }
}
