package import Core
internal import KubernetesAPI

/// Compiles policies into one node's nftables table. Pure; `Sources/Components/Proxy/README.md` shows the table.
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
    /// The node's pod CIDRs, one for each IP family of the cluster.
    private let nodePodRanges: [CIDR]
    private let bridge: String
    /// Nil on a node that serves no DNS.
    package var dns: DNSEndpoint?
    /// Nil in a cluster without the built-in ingress.
    package var ingress: IngressPeer?
    /// True if the cluster has AdminNetworkPolicies (`--admin-network-policy`).
    package var hasAdminPolicies = false

    /// - Parameter bridge: the name of the link that the node's pods are behind.
    package init(tableName: String, nodeName: String, nodePodRanges: [CIDR], bridge: String) {
        self.tableName = tableName
        self.nodeName = nodeName
        self.nodePodRanges = nodePodRanges
        self.bridge = bridge
    }

    /// Returns the table for `inputs`, and for the sandboxes that the node's runtime has.
    /// - Parameter didRefuse: called for each namespace whose policies are too large, and so allow nothing in a
    ///   direction.
    package func table(
        for inputs: PolicyInputs,
        attached: [AttachedPod] = [],
        didRefuse: (_ namespace: String) -> Void = { _ in }
    ) -> NftTable {
        let ranges = RangeSet(self.nodePodRanges.flatMap(\.policyAddresses.ranges))
        var all: [PolicyPod.Identity: [PolicyAddress]] = [:]
        var local: [PolicyPod.Identity: [PolicyAddress]] = [:]
        let owners = inputs.owners(on: self.nodeName, ranges: ranges, attached: attached)
        for (address, identity) in owners {
            all[identity, default: []].append(address)
            if ranges.contains(address) { local[identity, default: []].append(address) }
        }
        var table = NftTable(name: self.tableName, family: .inet)
        table.chains = self.hookChains
        table.chains["from-node"] = self.ingress?.outputChain(nodePodRanges: self.nodePodRanges)
        let proxies = self.proxyAddresses(in: inputs, owners: owners)
        for direction in ParsedPolicy.Direction.allCases {
            let hasProxies = direction == .ingress && self.ingress != nil
            let peers = hasProxies ? all.merging([IngressPeer.pod: proxies.all], uniquingKeysWith: +) : all
            let isolation = PodIsolation(direction, of: local, inputs: inputs)
            for namespace in isolation.excessive { didRefuse(namespace) }
            // The baseline applies only to pods that no NetworkPolicy isolates, so it can be evaluated before those
            // too.
            let open = Set(isolation.open)
            let tiers = AdminPolicy.Tier.allCases.map { tier in
                let subjects = tier == .admin ? local : local.filter { $0.value.contains(where: open.contains) }
                return (tier: tier, rules: AdminRules(tier, for: direction, of: subjects, inputs: inputs))
            }
            for range in self.nodePodRanges {
                let words = PolicyWords(direction: direction, family: range.family)
                var chains: [String] = []
                for (tier, rules) in tiers where !rules.groups.isEmpty {
                    var writer = AdminWriter(rules, tier: tier, words: words, table: table)
                    writer.write(peers: peers)
                    table = writer.table
                    chains.append(writer.name)
                }
                var writer = IsolationWriter(isolation, words: words, table: table)
                writer.write(peers: peers, after: chains)
                if hasProxies { writer.equate(proxies.own, of: IngressPeer.pod) }
                table = writer.table
                if hasProxies { IngressPeer.exemptOthers(from: proxies.all, words: words, in: &table) }
                guard direction == .egress else { continue }
                let hairpins = words.texts(local.values.joined()).map { "\($0) . \($0)" }
                let address = words.family.nftAddressType
                let pairs = "\(address) . \(address)"
                table.collections["hairpins\(words.suffix)"] = .init(setOf: pairs, Set(hairpins))
                guard let dns = self.dns, dns.address.family == range.family else { continue }
                let verdicts = Self.dnsClients(of: dns, in: range, isolation: isolation, tiers: tiers.map(\.rules))
                table.collections["dns-clients"] = .init(mapOf: "\(address) . meta l4proto : verdict", verdicts)
            }
        }
        return table
    }

    /// Returns the addresses from which all ingress proxies connect, and this node's. A Node can list any address, so
    /// those of pods are left out.
    private func proxyAddresses(
        in inputs: PolicyInputs,
        owners: [PolicyAddress: PolicyPod.Identity]
    ) -> (all: [PolicyAddress], own: [PolicyAddress]) {
        var sources = inputs.nodeSources
        sources[self.nodeName, default: []] += self.nodePodRanges.flatMap(\.nodeSources)
        sources = sources.mapValues { $0.filter { owners[$0] == nil } }
        return (Array(sources.values.joined()), sources[self.nodeName] ?? [])
    }

    /// The verdict on each pod's queries to the DNS server, by protocol. An isolated pod without one is left to the
    /// rules for the node's address.
    private static func dnsClients(
        of dns: DNSEndpoint,
        in range: CIDR,
        isolation: PodIsolation,
        tiers: [AdminRules]
    ) -> [String: String] {
        let words = PolicyWords(direction: .egress, family: range.family)
        var verdicts: [String: String] = [:]
        func decide(_ addresses: [PolicyAddress], _ verdict: (PolicyPorts.Transport) -> String?) {
            for transport in [PolicyPorts.Transport.udp, .tcp] {
                guard let verdict = verdict(transport) else { continue }
                for address in words.texts(addresses) { verdicts["\(address) . \(transport.rawValue)"] = verdict }
            }
        }
        // An ipBlock matches the server by any address at which users may expect it, including a pod address.
        let addresses = [dns.service, dns.address, range.address].map(\.policyAddress)
        let selectors = isolation.selectors(in: Self.dnsPod.namespace).filter { $0.pods.matches(Self.dnsPod.labels) }
        let blocks = isolation.blocks.filter { addresses.contains(where: $0.addresses.contains) }
        for (group, ports) in isolation.ports(
            for: selectors.map(\.peer) + blocks.map(\.peer),
            declared: Self.dnsPod.ports
        ) {
            decide(isolation.groups[group].addresses) { ports.contains(53, of: $0) ? "accept" : nil }
        }
        // Admin policies see the server only as a pod, so that denying access to the nodes does not block DNS.
        if tiers.contains(where: { !$0.groups.isEmpty }) { decide(isolation.open) { _ in "accept" } }
        for rules in tiers.reversed() {
            let matching =
                rules.indices(selecting: Self.dnsPod) + rules.indices(containing: range.address.policyAddress)
            for group in rules.groups {
                let decision = rules.decision(for: group, by: matching, declared: Self.dnsPod.ports)
                decide(group.addresses) { transport in
                    let action = decision.action(at: 53, of: transport)
                    return action == .pass ? nil : action.verdict
                }
            }
        }
        return verdicts
    }

    /// The base chains. Each direction has its own hook, because `accept` ends only one and a connection must pass
    /// both. They run after DNAT and before masquerading, and so see the pods' own addresses. None hooks into
    /// `output`, so the node can reach its pods; `IngressPeer` has the one exception.
    private var hookChains: [String: NftTable.Chain] {
        let families = self.nodePodRanges.map(\.family)
        // Neighbour discovery is to IPv6 what ARP is to IPv4, which these hooks never see. Routers do not pass it on.
        let discovery = "icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } ip6 hoplimit 255 accept"
        func chain(_ hook: String, for direction: ParsedPolicy.Direction, first: String? = nil) -> NftTable.Chain {
            let link = direction == .ingress ? "oifname" : "iifname"
            let gotos = families.map { family in
                let words = PolicyWords(direction: direction, family: family)
                return "meta nfproto \(family.rawValue.lowercased()) goto \(words.name)"
            }
            let rules: [String?] = [
                "\(link) != \"\(self.bridge)\" accept", "ct state established,related accept",
                families.contains(.ipv6) ? discovery : nil, first,
            ]
            return NftTable.Chain(
                hook: "type filter hook \(hook); policy accept;",
                rules: rules.compactMap(\.self) + gotos + ["drop"]
            )
        }
        let dns = self.dns.flatMap { dns -> String? in
            guard families.contains(dns.address.family) else { return nil }
            let words = PolicyWords(direction: .egress, family: dns.address.family)
            return "\(words.peer) \(dns.address) th dport \(dns.port) \(words.pod) . meta l4proto vmap @dns-clients"
        }
        return [
            "pod-to-node": chain("input priority filter", for: .egress, first: dns),
            "from-pod": chain("forward priority filter", for: .egress),
            "to-pod": chain("forward priority filter + 1", for: .ingress),
        ]
    }
}
