internal import Wire

/// The source of a Service's addresses under Martlet's own load balancer. The controller names it as the type of a
/// condition of the Service, by which the nodes know what is theirs to do.
package enum BalancerAddressSource: String, CaseIterable, Sendable {
    /// The addresses of all nodes on which the Service's ports are free.
    case nodes = "martlet.io/NodeAddresses"
    /// Addresses from a pool, each held and announced by one node.
    case pool = "martlet.io/PoolAddresses"

    /// Nil for a Service that is not, or not yet, in the care of that controller.
    package init?(of service: CoreV1.Service) {
        guard let source = service.status.conditions.lazy.compactMap({ Self(rawValue: $0.type) }).first else {
            return nil
        }
        self = source
    }
}

extension CoreV1.Service {
    /// The points at which a port is served. At the nodes' addresses that is only a port which the status lists: one
    /// that was added since may be a node's own.
    package func ingressPoints(of port: CoreV1.ServicePort) -> [CoreV1.LoadBalancerIngress] {
        let points = self.status.loadBalancer.ingress
        guard !points.isEmpty, BalancerAddressSource(of: self) == .nodes else { return points }
        return points.filter { $0.ports.contains { $0.port == port.port && $0.protocol == port.protocol } }
    }
}

extension CoreV1.ServicePort {
    /// The port as `Node.balancerPorts` names it: `80/TCP`.
    package var numberAndProtocol: String { "\(self.port)/\(self.protocol)" }
}

extension CoreV1.Node {
    /// The annotation in which a node answers for the ports that load balancers ask for: `22/TCP=used,80/TCP=free`.
    package static let balancerPortsAnnotation = "martlet.io/load-balancer-ports"

    /// That annotation: true for a port that is free, false for one that the node uses itself.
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

    /// The node is to get no traffic from load balancers.
    package var isExcludedFromLoadBalancers: Bool {
        self.metadata.deletionTimestamp != nil
            || self.metadata.labels["node.kubernetes.io/exclude-from-external-load-balancers"] != nil
            || self.spec.taints.contains { $0.key == "ToBeDeletedByClusterAutoscaler" }
    }
}
