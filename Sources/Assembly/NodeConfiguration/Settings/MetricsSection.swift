internal import Settings

/// The settings of the metrics that have ports of their own: all but the API server's and the kubelet's.
package struct MetricsSection: SettingsSection {
    /// The port at which kubeadm has etcd serve its metrics.
    package static let storePort = 2381

    @Setting(
        """
        Listen address for the metrics of scheduler, controllers, store, proxy, DNS and ingress: 0.0.0.0 for a \
        Prometheus in a pod. By default 127.0.0.1 if the kubelet has its usual port.
        """
    )
    var address: IPAddress?
}
