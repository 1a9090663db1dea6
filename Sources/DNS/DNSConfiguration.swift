package import Core
package import DNSMessages
internal import KubernetesAPI

/// The DNS server's configuration.
package struct DNSConfiguration: Sendable {
    /// The address to listen at, UDP and TCP.
    package var address: String
    /// The port to listen at.
    package var port: Int
    /// The cluster's domain.
    package var domain: DNSName
    /// The file that names the servers to ask for names of others (resolv.conf(5)); read anew as it changes.
    package var resolverPath = "/etc/resolv.conf"
    /// Addresses of servers in that file that are never asked, as they would ask this one in turn.
    package var ignoredServers: Set<String> = []
    /// The addresses of clients that are answered, beside the machine's own: those of pods and nodes.
    package var clients: [CIDR]

    /// Describes a server.
    package init(address: String, port: Int, domain: DNSName, clients: [CIDR]) {
        self.address = address
        self.port = port
        self.domain = domain
        self.clients = clients
    }
}
