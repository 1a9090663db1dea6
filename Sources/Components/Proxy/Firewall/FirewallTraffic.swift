package import Core
package import KubernetesAPI

/// The definition of a cluster's own traffic, which the machine's firewalls are made to accept. Pure.
///
/// An `accept` in one table does not keep another table from dropping a packet. So this table only marks packets, and
/// each firewall gets one rule that accepts the mark.
package struct FirewallTraffic: Hashable, Sendable {
    /// The bit in a packet's mark. kube-proxy, the CNI plugins, Calico and Tailscale use higher ones.
    static let mark = "0x1000"

    private let bridge: String
    private let podRanges: [CIDR]
    /// The name of the VXLAN or WireGuard device.
    package var tunnel: String?
    /// The pod network between nodes; nil for a cluster that has one node.
    package var backend: PodRouter.Backend?
    /// The addresses that only the bridge's pods may send from.
    package var nodePodRanges: [CIDR] = []
    /// The ranges of the ClusterIPs, which are not published.
    package var serviceRanges: [CIDR] = []
    /// The links to the outside. Pods are not let into any other bridge, since its guests may be isolated.
    package var uplinks: Set<String> = []
    /// The TCP ports of the node that are open to everybody.
    package var publishedPorts: Set<Int> = []
    /// The TCP ports of the node that are open to its own pods.
    package var podPorts: Set<Int> = []
    /// The TCP ports of the node that are open to the other nodes.
    package var nodePorts: Set<Int> = []
    private var nodes: Set<IPAddress> = []
    /// True if WireGuard's packets may come from addresses that no node has.
    private var crossesNAT = false

    /// Describes the traffic of the pods on a bridge, in a cluster with one pod range for each IP family.
    package init(bridge: String, podRanges: [CIDR]) {
        self.bridge = bridge
        self.podRanges = podRanges
    }

    /// Takes the addresses of the cluster's nodes.
    package mutating func admit(_ nodes: [CoreV1.Node]) {
        self.nodes = Set(nodes.flatMap(\.internalIPs))
        self.crossesNAT = self.backend == .wireguard && nodes.contains { !$0.siteAnnotations.joined().isEmpty }
    }

    /// Returns the table that marks the traffic.
    func table(named name: String) -> NftTable {
        var table = NftTable(name: name, family: .inet)
        let ports = ["published": self.publishedPorts, "for-pods": self.podPorts, "for-nodes": self.nodePorts]
        for (name, ports) in ports {
            table.collections[name] = .init(setOf: "tcp dport", Set(ports.map { "\($0)" }))
        }
        for family in self.podRanges.map(\.family) {
            let addresses = self.nodes.filter { $0.family == family }.map(\.description)
            table.collections["nodes-\(family.nftHeader)"] = .init(setOf: family.nftAddressType, Set(addresses))
        }
        let others =
            self.podRanges.count == 1
            ? ["meta nfproto != \(self.podRanges[0].family == .ipv4 ? "ipv4" : "ipv6") accept"] : []
        for (hook, rules) in [("input", self.inputRules), ("forward", self.forwardRules)] {
            // Nobody else's use of the bit may open a firewall. Several clusters all clear it before any sets it.
            table.chains["clear-\(hook)"] = .init(
                hook: "type filter hook \(hook) priority -200; policy accept;",
                rules: ["meta mark & \(Self.mark) != 0 meta mark set meta mark ^ \(Self.mark)"]
            )
            table.chains[hook] = .init(
                hook: "type filter hook \(hook) priority -199; policy accept;",
                rules: others + rules
            )
        }
        table.chains["own"] = .init(rules: ["meta mark set meta mark | \(Self.mark)"])
        return table
    }

    private static let known = "ct state established,related"

    private static func own(_ conditions: [String]) -> [String] { conditions.map { "\($0) goto own" } }

    /// Returns the conditions for connections to node ports, load balancers and host ports that also meet another.
    private func published(_ condition: (CIDR) -> String) -> [String] {
        let all = Set(self.serviceRanges.map(\.masked))
        // The intervals of a set must not overlap, as ServiceCIDRs may.
        let widest = all.filter { range in !all.contains { $0 != range && $0.contains(range) } }
        return self.podRanges.compactMap { pods in
            let services = widest.filter { $0.family == pods.family }.map(\.description).sorted()
            guard let first = services.first else { return nil }
            let list = services.count == 1 ? first : "{ \(services.joined(separator: ", ")) }"
            return "ct status dnat ct original \(pods.family.nftHeader) daddr != \(list) \(condition(pods))"
        }
    }

    /// The service proxy marks the first packet from outside, whether the endpoint is a pod or not.
    private var proxied: [String] {
        self.published { _ in "meta mark & \(ServiceRules.masqueradeMark) != 0" } + ["\(Self.known) ct status dnat"]
    }

    private var inputRules: [String] {
        let pods = "iifname \"\(self.bridge)\""
        var conditions = [
            "tcp dport @published", "\(pods) ct status dnat", "\(pods) tcp dport @for-pods",
            "\(pods) icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert }",
            // The node's components reach each other there, some at random ports.
            "iif lo",
        ]
        for range in self.podRanges {
            let header = range.family.nftHeader
            let nodes = "\(header) saddr @nodes-\(header)"
            conditions += [
                "\(header) saddr \(range.masked) \(Self.known)", "\(nodes) \(Self.known)",
                "\(nodes) tcp dport @for-nodes",
            ]
            if let port = self.backend?.tunnelPort { conditions.append("\(nodes) udp dport \(port)") }
            guard self.backend != nil else { continue }
            // Other nodes probe the pods' gateway.
            let ping = "\(header) daddr \(range.masked) \(range.family == .ipv4 ? "icmp" : "icmpv6") type echo-request"
            conditions += ["\(nodes) \(ping)", "\(header) saddr \(range.masked) \(ping)"]
        }
        if self.crossesNAT { conditions.append("udp dport \(RoutePlan.wireGuardPort)") }
        return Self.own(conditions + self.proxied)
    }

    private var forwardRules: [String] {
        let from = "iifname \"\(self.bridge)\""
        let to = "oifname \"\(self.bridge)\""
        // The policy for firewalld can only go by addresses.
        var rules = self.nodePodRanges.map {
            "iifname != \"\(self.bridge)\" \($0.family.nftHeader) saddr \($0.masked) drop"
        }
        var inward = ["\(from) \(Self.known)", "\(to) \(Self.known)", "\(from) \(to)"]
        if let tunnel = self.tunnel { inward.append("iifname \"\(tunnel)\" \(to)") }
        if let tunnel = self.tunnel, self.crossesNAT { inward.append("iifname \"\(tunnel)\" oifname \"\(tunnel)\"") }
        for range in self.podRanges where self.backend == .auto || self.backend == .routes {
            let header = range.family.nftHeader
            inward += ["\(header) saddr \(range.masked) \(to)", "\(header) saddr @nodes-\(header) \(to)"]
        }
        rules += Self.own(inward + self.published { "\($0.family.nftHeader) daddr \($0.masked)" })
        // Only its policy keeps packets from the ports that Docker has not published.
        let uplinks = self.uplinks.sorted().map { " oifname != \"\($0)\"" }.joined()
        return rules + ["meta oifkind \"bridge\"\(uplinks) accept"] + Self.own([from] + self.proxied)
    }
}
