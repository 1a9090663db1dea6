/// The ports of the nodes, as far as the ingress controller must know them.
package struct IngressPorts: Hashable, Sendable {
    /// The port for Ingresses without TLS.
    package var http = 80
    /// The port for Ingresses with TLS.
    package var https = 443
    /// Ports that no Gateway may take.
    package var reserved: [ClosedRange<Int>] = []

    /// The usual ports.
    package init() {}
}
