/// The health check response that tells a load balancer whether this node has endpoints of a Service with
/// `externalTrafficPolicy: Local`.
struct HealthCheck: Hashable, Sendable {
    var namespace: String
    var service: String
    var localEndpoints: Int

    /// The answers for all services that have a port for such questions, by that port.
    static func all(for ports: [ServicePort]) -> [UInt16: HealthCheck] {
        let asked = Dictionary(grouping: ports.filter { $0.healthCheckPort != nil }, by: \.healthCheckPort)
        var checks: [UInt16: HealthCheck] = [:]
        for (number, ports) in asked {
            guard let number, let first = ports.first else { continue }
            // No new connections for pods that end.
            let endpoints = ports.flatMap(\.endpoints).filter { $0.isLocal && !$0.isEnding }
            checks[number] = HealthCheck(
                namespace: first.namespace,
                service: first.service,
                localEndpoints: Set(endpoints.map(\.address)).count
            )
        }
        return checks
    }

    /// The HTTP status, which is all that most balancers look at.
    var status: Int { self.localEndpoints > 0 ? 200 : 503 }

    /// The details, as kube-proxy writes them.
    var text: String {
        """
        {
        \t"service": {
        \t\t"namespace": "\(self.namespace)",
        \t\t"name": "\(self.service)"
        \t},
        \t"localEndpoints": \(self.localEndpoints),
        \t"serviceProxyHealthy": true
        }
        """
    }
}
