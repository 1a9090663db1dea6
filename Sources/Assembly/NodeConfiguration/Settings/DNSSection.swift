internal import Linux
internal import Settings

/// The cluster's DNS: each node answers its own pods, behind the Service `kube-dns`.
package struct DNSSection: NodeBoundSection {
    /// Pods reach the server through its Service.
    @Setting("The DNS server's port.", key: "networking.dnsPort", rule: .port) package var port = 10053

    package func ports(_ options: ClusterOptions) -> [PortClaim] {
        [PortClaim(self.$port, at: options.nodeAddress, transports: [.tcp, .udp])]
    }
}
