package import KubernetesAPI

/// The ports at which the ingress controller serves, and the nodes that open them.
package struct IngressPorts: Hashable, Sendable {
    /// The port for Ingresses without TLS.
    package var http = 80
    /// The port for Ingresses with TLS.
    package var https = 443
    /// Ports that no Gateway may take.
    package var reserved: [ClosedRange<Int>] = []
    /// The nodes that serve ingress.
    package var nodes = LabelSelector.everything

    /// The usual ports, on all nodes.
    package init() {}
}
