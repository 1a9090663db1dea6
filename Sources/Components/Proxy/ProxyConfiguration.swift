package import Core
package import KubernetesAPI
package import KubernetesClient

/// The proxy's configuration for its node.
package struct ProxyConfiguration: Sendable {
    /// The ports of kube-proxy's `/healthz` and `/metrics`.
    package static let standardPorts: (health: UInt16, metrics: UInt16) = (10256, 10249)

    /// The node's name.
    package var nodeName: String
    /// The addresses of all pods of the cluster: one range for each address family whose Services are served.
    package var podRanges: [CIDR]
    /// The addresses of the node's own pods.
    package var nodePodRanges: [CIDR]
    /// The name of the nftables table. Each cluster has its own.
    package var tableName = "martlet"
    /// This node's own versions of EndpointSlices, which replace the cluster's slices of the same names. This is how
    /// every node answers its pods' DNS queries itself.
    package var localSlices: [DiscoveryV1.EndpointSlice] = []
    /// The ranges of the addresses at which node ports are open (`nodePortAddresses`). As with kube-proxy, they are
    /// open at all addresses of a family that has no range.
    package var nodePortRanges: [CIDR] = []
    /// The nodes whose endpoints are avoided.
    package var unreachableNodes = UnreachableNodes()
    /// The port of `/healthz` and `/livez`, at all addresses; nil for none.
    package var healthPort: UInt16?
    /// The port of `/metrics`, at `metricsAddress`; nil for none.
    package var metricsPort: UInt16?
    /// The listen address of `/metrics`.
    package var metricsAddress = "127.0.0.1"
    /// A client with the node's own identity, which reports the Services in use. Without one, no workload sleeps.
    package var nodeClient: KubernetesClient?

    /// Describes a node.
    package init(nodeName: String, podRanges: [CIDR], nodePodRanges: [CIDR]) {
        self.nodeName = nodeName
        self.podRanges = podRanges
        self.nodePodRanges = nodePodRanges
    }

    /// The settings for `/flagz`. That page needs no credentials, so it must not show those of the whole process.
    var flags: ProcessFlags {
        let ranges = self.podRanges.map { "--cluster-cidr=\($0)" } + self.nodePodRanges.map { "--node-cidr=\($0)" }
        let others = [
            "--hostname-override=\(self.nodeName)", "--table=\(self.tableName)",
            "--healthz-port=\(self.healthPort ?? 0)", "--metrics-port=\(self.metricsPort ?? 0)",
            "--metrics-address=\(self.metricsAddress)",
        ]
        return ProcessFlags(arguments: ranges + others)
    }
}
