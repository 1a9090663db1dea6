/// The source of a Service's addresses under Martlet's own load balancer. The controller sets it as the type of a
/// Service condition, which tells the nodes what they have to do.
package enum BalancerAddressSource: String, CaseIterable, Sendable {
    /// The addresses of all nodes on which the Service's ports are free.
    case nodes = "martlet.io/NodeAddresses"
    /// Addresses from a pool, each held and announced by one node.
    case pool = "martlet.io/PoolAddresses"

    /// Reads the source from a Service's conditions; nil if Martlet's load balancer does not manage it, or not yet.
    package init?(of service: CoreV1.Service) {
        guard let source = service.status.conditions.lazy.compactMap({ Self(rawValue: $0.type) }).first else {
            return nil
        }
        self = source
    }
}

extension CoreV1.Service {
    /// The condition whose message lists the ports that a Service was given on the nodes' addresses: `80/TCP 443/TCP`.
    package static let ownPortsCondition = "martlet.io/OwnPorts"

    /// The ports that are this Service's on the nodes' addresses. It keeps them while it has no address, as after a
    /// reboot.
    package var ownPorts: [CoreV1.ServicePort] {
        let record = self.status.conditions.first { $0.type == Self.ownPortsCondition }
        let recorded = Set(record?.message.split(separator: " ").map(String.init) ?? [])
        let points = self.ingressPointsByPort
        return self.spec.ports.filter { recorded.contains($0.numberAndProtocol) || points[$0.numberAndProtocol] != nil }
    }

    /// The ingress points of each port that has any, by its `numberAndProtocol`. On node addresses, only a port that
    /// the status lists is served, because the node itself may be using one that was added since.
    package var ingressPointsByPort: [String: [CoreV1.LoadBalancerIngress]] {
        let points = self.status.loadBalancer.ingress
        guard !points.isEmpty else { return [:] }
        guard BalancerAddressSource(of: self) == .nodes else {
            return self.spec.ports.reduce(into: [:]) { $0[$1.numberAndProtocol] = points }
        }
        return points.reduce(into: [:]) { byPort, point in
            for port in Set(point.ports.map(\.numberAndProtocol)) { byPort[port, default: []].append(point) }
        }
    }
}

extension CoreV1.ServicePort {
    /// The port as `Node.balancerPorts` names it: `80/TCP`.
    package var numberAndProtocol: String { portName(self.port, self.protocol) }
}

extension CoreV1.PortStatus {
    fileprivate var numberAndProtocol: String { portName(self.port, self.protocol) }
}

private func portName(_ number: Int32, _ transport: CoreV1.PortProtocol) -> String { "\(number)/\(transport)" }

extension CoreV1.Node {
    /// The annotation in which a node reports whether load balancer ports are free: `22/TCP=used,80/TCP=free`.
    package static let balancerPortsAnnotation = "martlet.io/load-balancer-ports"

    /// The ports in `balancerPortsAnnotation`: true for a free port, false for one that the node uses itself.
    package var balancerPorts: [String: Bool] {
        get {
            let entries = (self.metadata.annotations[Self.balancerPortsAnnotation] ?? "").split(separator: ",")
            return entries.reduce(into: [:]) { $0[String($1.prefix { $0 != "=" })] = $1.hasSuffix("=free") }
        }
        set {
            let entries = newValue.map { "\($0.key)=\($0.value ? "free" : "used")" }.sorted()
            self.metadata.annotations[Self.balancerPortsAnnotation] =
                entries.isEmpty ? nil : entries.joined(separator: ",")
        }
    }

    /// True if the node must not get traffic from load balancers.
    package var isExcludedFromLoadBalancers: Bool {
        let label = self.metadata.labels["node.kubernetes.io/exclude-from-external-load-balancers"] ?? "false"
        return self.metadata.deletionTimestamp != nil || GoSyntax.bool(label) != false
            || self.spec.taints.contains { $0.key == "ToBeDeletedByClusterAutoscaler" }
    }
}

extension CoreV1.ConfigMap {
    /// The ports that the ingress records as its own, such as `80/TCP`. No load balancer gets them.
    package var ingressPorts: [String] {
        get { self.data["ports"]?.parts(",") ?? [] }
        set { self.data["ports"] = newValue.joined(separator: ",") }
    }
}
