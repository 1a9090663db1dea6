internal import Core

/// The chains of the service table. Pure.
///
/// A connection to a service costs two lookups, however many services there are: a map leads from address, protocol
/// and port to a picker, which draws a slot at random, and another from there to the endpoint.
struct ServiceRules: Hashable, Sendable {
    /// The mark of packets that leave with the node's own address; the bit that kube-proxy uses as well.
    static let masqueradeMark = "0x4000"
    private static let masquerading = "meta mark set meta mark | \(Self.masqueradeMark)"

    /// The table's name. Each cluster has its own table.
    var tableName: String
    /// The addresses of all pods, one range for each family that is served. Connections from other addresses are
    /// masqueraded, so that replies return through this node.
    var podRanges: [CIDR]
    /// The addresses of the node's own pods. Their connections that leave the cluster are masqueraded.
    var nodePodRanges: [CIDR] = []
    /// The families whose packets the bridge between the node's pods does not pass to nftables.
    ///
    /// A pod would then reply to its neighbour directly, from an address that the neighbour never connected to. So
    /// connections between neighbours through a Service are masqueraded.
    var unfilteredFamilies: Set<IPFamily> = []
    /// See `ProxyConfiguration.nodePortRanges`.
    var nodePortRanges: [CIDR] = []

    var families: [IPFamily] { self.podRanges.map(\.family) }

    /// The table without any service.
    var emptyTable: NftTable {
        var table = NftTable(name: self.tableName, family: .inet)
        for family in self.families {
            for map in ServiceCollection.all { table.collections[map.name(in: family)] = map.declaration(in: family) }
        }
        table.chains = self.hookChains
        return table
    }

    /// The chain of a picker.
    func chain(of picker: ServiceRoute.Picker) -> NftTable.Chain {
        let header = picker.family.nftHeader
        let isNodePort = picker.kind == .nodePort
        let map: ServiceCollection = isNodePort ? .nodeEndpoints(picker.transport) : .endpoints(picker.transport)
        func translation(count: Int, offset: Int) -> String {
            "dnat \(header) to \(isNodePort ? "" : "\(header) daddr . ")\(picker.transport.rawValue) dport . "
                + "numgen random mod \(count) offset \(offset) map @\(map.name(in: picker.family))"
        }
        let any = translation(count: picker.count, offset: 0)
        guard picker.kind != .clusterIP else { return .init(rules: [self.marking(in: picker.family), any]) }
        let local = picker.localCount.map { $0 == 0 ? [] : [translation(count: $0, offset: picker.count)] }
        return .init(rules: self.externalRules(in: picker.family, any: any, local: local))
    }

    private func podRange(of family: IPFamily) -> String {
        self.podRanges.first { $0.family == family }?.masked.description ?? ""
    }

    private func marking(in family: IPFamily) -> String {
        "\(family.nftHeader) saddr != \(self.podRange(of: family)) \(Self.masquerading)"
    }

    /// The rules for an external address or a node port.
    /// - Parameters:
    ///   - any: the statement that leads to any endpoint.
    ///   - local: the rules that lead to a local one; nil for `externalTrafficPolicy: Cluster`.
    private func externalRules(in family: IPFamily, any: String, local: [String]?) -> [String] {
        guard let local else { return [Self.masquerading, any] }
        // The local policy, which keeps the source address, applies only to external clients. Pods and the node itself
        // reach all endpoints.
        return [
            "\(family.nftHeader) saddr \(self.podRange(of: family)) \(any)",
            "fib saddr type local \(Self.masquerading) \(any)",
        ] + local
    }

    // MARK: Chains of one service

    /// Returns the chains and sets that belong to a Service's ports. Only source ranges and session affinity need any.
    func ownParts(of ports: [ServicePort]) -> NftTable {
        var table = NftTable(name: self.tableName)
        for port in ports {
            if !port.guardedAddresses.isEmpty {
                // The guarded addresses are admitted too, because a node that holds one connects to it from that
                // address.
                let sources = port.sourceRanges.map(\.masked.description) + port.guardedAddresses.map(\.description)
                let rules = sources.map { "\(port.family.nftHeader) saddr \($0) accept" }
                table.chains["from-\(port.place)"] = .init(rules: rules + ["drop"])
            }
            if let seconds = port.affinitySeconds { self.addAffinity(of: port, seconds: seconds, to: &table) }
        }
        return table
    }

    /// Adds session affinity. Each endpoint has a chain and a set of its clients, independent of the other endpoints.
    private func addAffinity(of port: ServicePort, seconds: Int32, to table: inout NftTable) {
        let header = port.family.nftHeader
        let place = port.place
        func affinityChain(_ endpoint: ServicePort.Endpoint) -> String {
            "to-\(place)/\(String(endpoint.address.description.map { $0 == ":" ? "_" : $0 }))/\(endpoint.port)"
        }
        func choice(among endpoints: [ServicePort.Endpoint]) -> [String] {
            let chains = endpoints.map(affinityChain)
            // Each rule takes an equal share of the new clients that the rules before it have left.
            let draws = chains.enumerated().map { "numgen random mod \(chains.count - $0) == 0 goto \($1)" }
            return chains.map { "\(header) saddr @\($0) goto \($0)" } + draws
        }
        for endpoint in port.endpoints {
            let name = affinityChain(endpoint)
            let target = "\(endpoint.address.description.asURLHost):\(endpoint.port)"
            table.collections[name] = .init(dynamicSetOf: port.family.nftAddressType)
            table.chains[name] = .init(rules: [
                // This is a separate rule, so that the connection is still forwarded when the set is full.
                "update @\(name) { \(header) saddr timeout \(seconds)s }",
                "meta l4proto \(port.transport.rawValue) dnat \(header) to \(target)",
            ])
        }
        table.chains["svc-\(place)"] = .init(
            rules: [self.marking(in: port.family)] + choice(among: port.internalEndpoints)
        )
        guard port.nodePort != nil || !port.externalAddresses.isEmpty else { return }
        let local = port.isExternalTrafficLocal ? choice(among: port.externalEndpoints) : nil
        table.chains["any-\(place)"] = .init(rules: choice(among: port.clusterEndpoints))
        table.chains["ext-\(place)"] = .init(
            rules: self.externalRules(in: port.family, any: "goto any-\(place)", local: local)
        )
    }

    // MARK: Rules for all services

    private func lookup(in map: ServiceCollection) -> [String] {
        self.families.map { "\($0.nftHeader) daddr . meta l4proto . th dport vmap @\(map.name(in: $0))" }
    }

    /// Returns the node port lookups. ::1 is excluded: IPv6 has no `route_localnet`, so the connection would hang.
    private func nodeLookup(in map: ServiceCollection) -> [String] {
        self.families.flatMap { family in
            let lookup =
                (family == .ipv4 ? "meta nfproto ipv4" : "ip6 daddr != ::1")
                + " fib daddr type local meta l4proto . th dport vmap @\(map.name(in: family))"
            let ranges = self.nodePortRanges.filter { $0.family == family }
            return ranges.isEmpty ? [lookup] : ranges.map { "\(family.nftHeader) daddr \($0.masked) \(lookup)" }
        }
    }

    private var masqueradeRules: [String] {
        var rules: [String] = []
        for family in self.families {
            let header = family.nftHeader
            let pods = self.podRange(of: family)
            for own in self.nodePodRanges.map(\.masked) where own.family == family {
                if self.unfilteredFamilies.contains(family) {
                    rules.append("ct status dnat \(header) saddr \(own) \(header) daddr \(own) masquerade")
                }
                rules.append(PodEgress.rule(from: own, leaving: "\(pods)"))
            }
            // A pod that reaches itself through a service would answer itself directly, with the wrong address.
            let hairpins = ServiceCollection.hairpins.name(in: family)
            rules.append("ct status dnat \(header) saddr . \(header) daddr @\(hairpins) masquerade")
        }
        return rules + [
            "meta mark & \(Self.masqueradeMark) == 0 return",
            "meta mark set meta mark ^ \(Self.masqueradeMark)",
            "masquerade fully-random",
        ]
    }

    private var hookChains: [String: NftTable.Chain] {
        func chain(_ hook: String, _ rules: [String]) -> NftTable.Chain {
            .init(hook: "type \(hook); policy accept;", rules: rules)
        }
        func ifNew(_ rules: [String]) -> [String] { rules.map { "ct state new \($0)" } }
        let translation = self.lookup(in: .services) + self.nodeLookup(in: .nodePorts)
        let admission = ifNew(self.lookup(in: .guardedServices))
        let otherPorts = self.families.map {
            "\($0.nftHeader) daddr @\(ServiceCollection.clusterAddresses.name(in: $0)) goto refuse"
        }
        let rejectRules = ifNew(self.lookup(in: .refusedServices) + otherPorts)
        let nodeRejectRules = ifNew(self.nodeLookup(in: .refusedNodePorts))
        // route_localnet lets 127.0.0.1 reach node ports; in return nobody else may reach 127.0.0.0/8.
        let martian = "iifname != \"lo\" ip daddr 127.0.0.0/8 ct status & dnat == 0 ct state new drop"
        return [
            "prerouting": chain("nat hook prerouting priority dstnat", translation),
            "output": chain("nat hook output priority -100", translation),
            "postrouting": chain("nat hook postrouting priority srcnat", self.masqueradeRules),
            // These run before DNAT changes the destination.
            "guard-prerouting": chain("filter hook prerouting priority dstnat - 10", admission),
            "guard-output": chain("filter hook output priority -110", admission),
            // A reset is not subject to the rate limit of ICMP.
            "refuse": .init(rules: ["meta l4proto tcp reject with tcp reset", "reject"]),
            "refuse-input": chain("filter hook input priority filter - 5", [martian] + rejectRules + nodeRejectRules),
            "refuse-forward": chain("filter hook forward priority filter - 5", rejectRules),
            "refuse-output": chain("filter hook output priority filter - 5", rejectRules + nodeRejectRules),
        ]
    }
}
