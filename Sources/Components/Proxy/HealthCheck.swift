internal import Core
internal import KubernetesClient
internal import Transport

/// The health check response that tells a load balancer whether this node has endpoints of a Service with
/// `externalTrafficPolicy: Local`.
struct HealthCheck: Hashable, Sendable {
    var namespace: String
    var service: String
    var localEndpoints: Int

    /// Returns the health checks of all Services that have a `healthCheckNodePort`, by that port.
    static func all(for ports: [ServicePort]) -> [UInt16: HealthCheck] {
        let asked = Dictionary(grouping: ports.filter { $0.healthCheckPort != nil }, by: \.healthCheckPort)
        var checks: [UInt16: HealthCheck] = [:]
        for (number, ports) in asked {
            guard let number, let first = ports.first else { continue }
            // Terminating pods do not count, because they should get no new connections.
            let endpoints = ports.flatMap(\.endpoints).filter { $0.isLocal && !$0.isEnding }
            checks[number] = HealthCheck(
                namespace: first.owner.namespace,
                service: first.owner.name,
                // A pod has an address in each family.
                localEndpoints: Dictionary(grouping: Set(endpoints.map(\.address)), by: \.family).values
                    .map(\.count).max() ?? 0
            )
        }
        return checks
    }

    /// Returns the response in kube-proxy's format. Most load balancers look only at its status code.
    func answer(isProxyHealthy: Bool) -> PageServer.Page {
        let text = """
            {
            \t"service": {
            \t\t"namespace": "\(self.namespace)",
            \t\t"name": "\(self.service)"
            \t},
            \t"localEndpoints": \(self.localEndpoints),
            \t"serviceProxyHealthy": \(isProxyHealthy)
            }
            """
        let status = self.localEndpoints > 0 && isProxyHealthy ? 200 : 503
        var page = PageServer.Page(status: status, contentType: "application/json", text: text)
        page.fields["x-load-balancing-endpoint-weight"] = "\(self.localEndpoints)"
        return page
    }
}
