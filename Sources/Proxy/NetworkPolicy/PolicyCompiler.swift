package import Core
internal import KubernetesAPI

/// Compiles NetworkPolicies into one node's nftables table. Pure; `Sources/Proxy/README.md` shows the table.
package struct PolicyCompiler: Sendable {
    /// The node's own DNS server, which policies see as the pods `k8s-app=kube-dns` of `kube-system` at port 53.
    package struct DNSEndpoint: Sendable {
        let service: IPAddress
        let address: IPAddress
        let port: Int

        /// - Parameter service: the ClusterIP that leads to `address` and `port`.
        package init(service: IPAddress, address: IPAddress, port: Int) {
            self.service = service
            self.address = address
            self.port = port
        }
    }

    private static let dnsPod = PolicyPod.Identity(
        namespace: "kube-system",
        labels: ["k8s-app": "kube-dns"],
        ports: [.init(transport: .udp, text: "dns"): [53], .init(transport: .tcp, text: "dns-tcp"): [53]]
    )

    let tableName: String
    let nodeName: String
    private let nodePodRange: CIDR
    private let bridge: String
    /// Nil on a node that serves no DNS.
    package var dns: DNSEndpoint?

    /// - Parameter bridge: the name of the link that the node's pods are behind.
    package init(tableName: String, nodeName: String, nodePodRange: CIDR, bridge: String) {
        self.tableName = tableName
        self.nodeName = nodeName
        self.nodePodRange = nodePodRange
        self.bridge = bridge
    }

    /// The table for `inputs`, and for the sandboxes that the node's runtime has.
    package func table(for inputs: PolicyInputs, attached: [AttachedPod] = []) -> NftTable {
        let range = self.nodePodRange.ipv4Numbers ?? 0..<0
        var (all, local): ([PolicyPod.Identity: [Int]], [PolicyPod.Identity: [Int]]) = ([:], [:])
        for (address, identity) in inputs.owners(on: self.nodeName, range: range, attached: attached) {
            all[identity, default: []].append(address)
            if range.contains(address) { local[identity, default: []].append(address) }
        }
        var table = NftTable(name: self.tableName, family: .inet)
        table.chains = self.hookChains
        let hairpins = local.values.joined().map(NftText.address).map { "\($0) . \($0)" }
        table.collections["hairpins"] = .init(setOf: "ipv4_addr . ipv4_addr", Set(hairpins))
        for direction in ParsedPolicy.Direction.allCases {
            let isolation = PodIsolation(direction, of: local, inputs: inputs)
            var writer = IsolationWriter(isolation, table: table)
            writer.write(peers: all)
            table = writer.table
            if direction == .egress {
                table.collections["dns-clients"] = .init(setOf: "ipv4_addr . inet_proto", self.dnsClients(isolation))
            }
        }
        return table
    }

    /// The isolated pods that may ask the DNS server, each with a protocol.
    private func dnsClients(_ egress: PodIsolation) -> Set<String> {
        guard let dns = self.dns else { return [] }
        // An ipBlock names it by any address at which users may expect it: that of a pod, too.
        let addresses = [dns.service, dns.address, self.nodePodRange.address].compactMap(\.ipv4Number)
        let selectors = egress.selectors(in: Self.dnsPod.namespace).filter { $0.pods.matches(Self.dnsPod.labels) }
        let peers =
            selectors.map(\.peer)
            + egress.blocks.filter { addresses.contains(where: $0.addresses.contains) }
            .map(\.peer)
        var clients: Set<String> = []
        for (group, ports) in egress.ports(for: peers, declared: Self.dnsPod.ports) {
            for transport in [PolicyPorts.Transport.udp, .tcp] where ports.contains(53, of: transport) {
                let members = egress.groups[group].addresses
                clients.formUnion(members.map { "\(NftText.address($0)) . \(transport.rawValue)" })
            }
        }
        return clients
    }

    /// Each direction has a hook of its own, since `accept` ends only one: a connection must pass both. They come after
    /// DNAT and before masquerading, and so see the pods' own addresses. Nothing hooks into `output`: the node reaches
    /// its pods always.
    private var hookChains: [String: NftTable.Chain] {
        func chain(_ hook: String, matching link: String, _ rules: [String]) -> NftTable.Chain {
            NftTable.Chain(
                hook: "type filter hook \(hook); policy accept;",
                rules: ["\(link) != \"\(self.bridge)\" accept", "ct state established,related accept"] + rules
            )
        }
        let dns = self.dns.map {
            "ip daddr \($0.address) th dport \($0.port) ip saddr . meta l4proto @dns-clients accept"
        }
        return [
            "pod-to-node": chain(
                "input priority filter",
                matching: "iifname",
                [dns, "goto egress"].compactMap(\.self)
            ),
            "from-pod": chain("forward priority filter", matching: "iifname", ["goto egress"]),
            "to-pod": chain("forward priority filter + 1", matching: "oifname", ["goto ingress"]),
        ]
    }
}
