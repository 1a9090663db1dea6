package import Core
package import DNSMessages

/// The DNS server's configuration.
package struct DNSConfiguration: Sendable {
    /// CoreDNS' port for metrics.
    package static let metricsPort = 9153

    /// The addresses to listen at, UDP and TCP.
    package var addresses: [IPAddress]
    /// The port to listen at.
    package var port: Int
    /// The cluster's domain.
    package var domain: DNSName
    /// The resolv.conf(5) that names the upstream servers for names outside the cluster. It is reread as it changes.
    package var resolverPath = "/etc/resolv.conf"
    /// The addresses whose port 53 is never used as an upstream, because it would forward back to this server.
    package var ignoredServers: [IPAddress] = []
    /// The addresses of clients that are answered, beside the machine's own: those of pods and nodes.
    package var clients: [CIDR]
    /// The node that events name as their source.
    package var nodeName = ""

    /// The address at whose `metricsPort` metrics are served unless the Corefile names a place; nil for none.
    package var metricsAddress: String?

    /// Describes a server.
    package init(addresses: [IPAddress], port: Int, domain: DNSName, clients: [CIDR]) {
        self.addresses = addresses
        self.port = port
        self.domain = domain
        self.clients = clients
    }
}
