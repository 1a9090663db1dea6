internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Logs
internal import Wire

/// Reports in the Node's annotation which load balancer ports this machine uses itself. The controller gives a Service
/// the node's address only after this report, because the Service's rules would take a local listener's traffic.
struct PortReporter {
    private static let interval = Duration.seconds(5)
    private static let tables = ["tcp", "tcp6", "udp", "udp6"]

    private let context: BalancerContext
    /// Nil until the first pass.
    private var usage: PortUsage?

    init(_ context: BalancerContext) { self.context = context }

    /// Reports once. It is done when no Service wants the nodes' addresses and the annotation is gone.
    mutating func pass() async -> ReconcileLoop.Next {
        let agent = self.context.agent
        let shares = PortShares(self.context.services.all)
        self.log(shares)
        let wanted = shares.ports
        let listening = Self.tables.flatMap { name in
            PortUsage.listeners(in: Files.line("/proc/net/\(name)") ?? "", isTCP: name.hasPrefix("tcp"))
        }
        let own = agent.ownPorts.flatMap { ["\($0)/TCP", "\($0)/UDP"] }
        let now = agent.clock.steady()
        var usage = self.usage ?? PortUsage(after: self.context.node?.balancerPorts ?? [:], now: now)
        let ports = usage.answer(for: wanted, listening: Set(listening + own), now: now)
        self.usage = usage
        do {
            try await self.report(ports)
            agent.logger.succeeded(to: "report the node's ports")
            if wanted.isEmpty { return .done }
        } catch {
            agent.logger.failed(to: "report the node's ports", cause: error, holdsUpLoop: true)
        }
        return .atTick(every: Self.interval)
    }

    private func log(_ shares: PortShares) {
        let logger = self.context.agent.logger
        guard !shares.excessive.isEmpty else { return logger.succeeded(to: "check the ports of all load balancers") }
        let cause =
            "the limit is \(PortShares.portsMax), so the newest of \(shares.excessive.joined(separator: ", ")) wait"
        logger.failed(to: "check the ports of all load balancers", cause: cause, logAfter: .zero)
    }

    private func report(_ ports: [String: Bool]) async throws {
        // An empty report is the last one, and is always written because the cache may lack the previous report.
        guard var node = self.context.node, node.balancerPorts != ports || ports.isEmpty else { return }
        node.balancerPorts = ports
        let key = CoreV1.Node.balancerPortsAnnotation
        let value = node.metadata.annotations[key].map(JSONValue.string) ?? .null
        let patch: JSONValue = ["metadata": ["annotations": [key: value]]]
        try await self.context.agent.client
            .patch(CoreV1.Node.self, name: node.metadata.name, patchType: .merge, bytes: patch.encoded)
    }
}
