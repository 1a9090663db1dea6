internal import ArgumentParser
internal import Core

/// The listen address of the metrics that have ports of their own: all but the API server's and the kubelet's.
struct MetricsListener: Hashable, Sendable {
    /// The flag that sets the address.
    struct Flags: ParsableArguments {
        @Option(
            help: ArgumentHelp(
                "Listen address for the metrics of scheduler, controllers, store, proxy, DNS and ingress: 0.0.0.0 for "
                    + "a Prometheus in a pod. By default 127.0.0.1 if the kubelet has its usual port."
            )
        )
        var metricsAddress: String?

        /// Throws `BootstrapError` for what is no address.
        func listener(in options: ClusterOptions) throws -> MetricsListener {
            guard let text = self.metricsAddress else {
                // A cluster with other ports is a second one on its machine.
                return MetricsListener(address: options.kubeletPort == 10250 ? "127.0.0.1" : nil)
            }
            guard let address = IPAddress(text) else {
                throw BootstrapError(.badOption, "--metrics-address \(text) is not an IP address")
            }
            return MetricsListener(address: address.description)
        }
    }

    /// The port at which kubeadm has etcd serve its metrics.
    static let storePort = 2381

    /// Nil if the metrics are not served.
    var address: String?
}
