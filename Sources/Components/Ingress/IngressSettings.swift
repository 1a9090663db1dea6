package import Core
package import KubernetesAPI
package import KubernetesClient

/// The cluster's settings for Ingresses and Gateways.
package struct IngressSettings: Hashable, Sendable {
    /// The port for Ingresses without TLS.
    package var httpPort = 80
    /// The port for Ingresses with TLS.
    package var httpsPort = 443
    /// Ports that no Gateway may take.
    package var reservedPorts: [ClosedRange<Int>] = []
    /// The nodes that serve ingress are those that match any of these.
    package var nodes = [LabelSelector.everything]
    /// The source of addresses for Gateways that have their own.
    package var gatewayAddresses = GatewayAddressSupply.clusterIPs
    /// The name of a GatewayClass to create once its CRD is installed; nil for none.
    package var gatewayClass: String?
    /// The Secret with the certificate for hosts that have none; nil for a self-signed one.
    package var defaultCertificate: ObjectKey?
    /// The cluster's DNS domain.
    package var domain = "cluster.local"
    /// The address ranges of the cluster's pods.
    package var podRanges: [CIDR] = []
    /// The settings that are passed on to the nodes.
    package var proxy = HAProxySettings()

    /// Makes the defaults: the usual ports, on all nodes.
    package init() {}

    /// True if a node is among those that serve ingress.
    package func chooses(_ node: CoreV1.Node) -> Bool { self.nodes.contains { $0.matches(node.metadata.labels) } }
}
