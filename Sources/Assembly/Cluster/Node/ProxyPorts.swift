internal import ArgumentParser
internal import Proxy

/// The ports at which the service proxy serves kube-proxy's health and metrics endpoints; nil for none.
struct ProxyPorts: Hashable, Sendable {
    /// The flags that set these ports.
    struct Flags: ParsableArguments {
        @Option(help: "Port of the service proxy's /healthz, or 0; by default 10256 if the kubelet has its usual port.")
        var proxyHealthzPort: UInt16?
        @Option(help: "Port of the service proxy's /metrics, or 0; by default 10249 if the kubelet has its usual port.")
        var proxyMetricsPort: UInt16?

        func ports(in options: ClusterOptions) -> ProxyPorts {
            // A non-default kubelet port suggests a second cluster on the machine, which must leave these ports free.
            let standard = options.kubeletPort == 10250 ? ProxyConfiguration.standardPorts : nil
            let (health, metrics) = (
                self.proxyHealthzPort ?? standard?.health, self.proxyMetricsPort ?? standard?.metrics
            )
            return ProxyPorts(health: health == 0 ? nil : health, metrics: metrics == 0 ? nil : metrics)
        }
    }

    var health: UInt16?
    var metrics: UInt16?
}
