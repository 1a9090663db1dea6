internal import ArgumentParser
internal import Ingress
internal import Proxy

/// The ports at which the service proxy serves kube-proxy's health and metrics endpoints; nil for none.
struct ProxyPorts: Hashable, Sendable {
    /// The flags that set these ports.
    struct Flags: ParsableArguments {
        @Option(help: "Port of the service proxy's /healthz, or 0; by default 10256 if the kubelet has its usual port.")
        var proxyHealthzPort: UInt16?
        @Option(help: "Port of the service proxy's /metrics, or 0; by default 10249 if the kubelet has its usual port.")
        var proxyMetricsPort: UInt16?

        /// Returns the ports. Throws `BootstrapError` for a chosen one at which the proxy could not serve.
        func ports(in options: ClusterOptions) throws -> ProxyPorts {
            // A cluster with other ports is a second one on its machine.
            let standard = options.kubeletPort == 10250 ? ProxyConfiguration.standardPorts : nil
            let health = self.proxyHealthzPort ?? standard?.health
            let metrics = self.proxyMetricsPort ?? standard?.metrics
            let ingress = options.addOns.ingress
            for (flag, chosen) in [
                ("--proxy-healthz-port", self.proxyHealthzPort), ("--proxy-metrics-port", self.proxyMetricsPort),
            ] {
                guard let port = chosen, port != 0 else { continue }
                func refusal(_ problem: String) -> BootstrapError {
                    BootstrapError(.badOption, "\(flag) \(port) \(problem)")
                }
                if options.skippedPhases.contains(.proxy) { throw refusal("is of no use without the service proxy") }
                if health == metrics { throw refusal("is the port of the proxy's other endpoint") }
                if ingress.isEnabled, [ingress.routing.httpPort, ingress.routing.httpsPort].contains(Int(port)) {
                    throw refusal("is a port of the ingress")
                }
            }
            return ProxyPorts(health: health == 0 ? nil : health, metrics: metrics == 0 ? nil : metrics)
        }
    }

    var health: UInt16?
    var metrics: UInt16?
}
