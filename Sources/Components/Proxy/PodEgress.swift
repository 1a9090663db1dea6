package import Core

/// The masquerading of the connections that pods make to the world. The service table has its rules. Beside another
/// service proxy, which masquerades only connections to Services, they are in a table by themselves.
package enum PodEgress {
    /// Returns the table for a node without the built-in service proxy.
    /// - Parameters:
    ///   - nodePodRanges: the addresses of the node's own pods.
    ///   - podRanges: the addresses of all pods, in the same order of families.
    package static func table(named name: String, nodePodRanges: [CIDR], podRanges: [CIDR]) -> NftTable {
        let rules = zip(nodePodRanges, podRanges).map { Self.rule(from: $0.masked, leaving: "\($1.masked)") }
        var table = NftTable(name: name, family: .inet)
        table.chains["postrouting"] = .init(
            hook: "type nat hook postrouting priority srcnat; policy accept;",
            rules: rules
        )
        return table
    }

    /// Returns the rule for the packets from a node's pods to addresses outside of the cluster's pod CIDR.
    static func rule(from own: CIDR, leaving pods: String) -> String {
        let header = own.family.nftHeader
        // Multicast and link-local packets stay on the bridge.
        let beyond = own.family == .ipv4 ? " ip daddr != 224.0.0.0/4" : " ip6 daddr != fe00::/7"
        return "\(header) saddr \(own) \(header) daddr != \(pods)\(beyond) masquerade"
    }
}
