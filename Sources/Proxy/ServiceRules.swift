/// Computes the table from the services. Pure: the same services always give the same table.
///
/// A connection to a service costs one lookup, however many services there are: maps lead from address, protocol and
/// port to the service's chain, which picks an endpoint at random and rewrites the destination.
package struct ServiceRules: Hashable, Sendable {
    /// The mark of packets that leave with the node's own address; the bit that kube-proxy uses as well.
    static let masqueradeMark = "0x4000"

    /// The table's name: one a cluster.
    package var tableName: String
    /// The addresses of all pods: who connects from elsewhere is masqueraded, so that answers come back this way.
    package var podCIDR: String
    /// The addresses of the node's own pods, where the bridge between them does not pass its packets to nftables.
    ///
    /// Then a pod would answer its neighbour directly, with an address the neighbour never asked; so connections
    /// between neighbours through a service are masqueraded. Nil where the bridge does (`bridge-nf-call-iptables`).
    package var unfilteredBridgeCIDR: String?
    /// The addresses of the node's own pods, whose connections to the world beyond leave with the node's address.
    package var masqueradedCIDR: String?

    /// Sets how the table is called, and which addresses are pods'.
    package init(
        tableName: String,
        podCIDR: String,
        unfilteredBridgeCIDR: String? = nil,
        masqueradedCIDR: String? = nil
    ) {
        self.tableName = tableName
        self.podCIDR = podCIDR
        self.unfilteredBridgeCIDR = unfilteredBridgeCIDR
        self.masqueradedCIDR = masqueradedCIDR
    }

    /// The table for `ports`.
    package func table(for ports: [ServicePort]) -> NftTable {
        var table = NftTable(name: self.tableName)
        table.collections = [
            "services": .init(mapOf: "ipv4_addr . inet_proto . inet_service : verdict"),
            "node-ports": .init(mapOf: "inet_proto . inet_service : verdict"),
            "cluster-addresses": .init(setOf: "ipv4_addr"),
            "guarded-services": .init(mapOf: "ipv4_addr . inet_proto . inet_service : verdict"),
            "refused-services": .init(mapOf: "ipv4_addr . inet_proto . inet_service : verdict"),
            "refused-node-ports": .init(mapOf: "inet_proto . inet_service : verdict"),
            "hairpins": .init(setOf: "ipv4_addr . ipv4_addr"),
        ]
        table.chains = self.hookChains
        for port in ports {
            self.add(port, to: &table)
        }
        return table
    }

    private func add(_ port: ServicePort, to table: inout NftTable) {
        let place = "\(port.namespace)/\(port.service)/\(port.transport.rawValue)/\(port.port)"
        let transport = port.transport.rawValue
        for endpoint in port.endpoints {
            table.collections["hairpins"]?.elements["\(endpoint.address) . \(endpoint.address)"] = ""
            if port.affinitySeconds != nil { Self.addKeeper(of: endpoint, port, place, to: &table) }
        }
        let isServedInside = !port.internalEndpoints.isEmpty
        for address in port.clusterAddresses {
            table.collections["cluster-addresses"]?.elements[address] = ""
            let key = "\(address) . \(transport) . \(port.port)"
            if isServedInside { table.collections["services"]?.elements[key] = "goto svc-\(place)" }
            Self.refuse(key, isServed: isServedInside, port: port, map: "refused-services", into: &table)
        }
        if !port.clusterAddresses.isEmpty, isServedInside {
            table.chains["svc-\(place)"] = .init(
                rules: ["ip saddr != \(self.podCIDR) \(Self.masquerading)"]
                    + Self.translation(to: port.internalEndpoints, of: port, place)
            )
        }
        if !port.guardedAddresses.isEmpty { Self.addGuard(of: port, place, to: &table) }
        var outerKeys = port.externalAddresses.map { ("services", "\($0) . \(transport) . \(port.port)") }
        if let nodePort = port.nodePort { outerKeys.append(("node-ports", "\(transport) . \(nodePort)")) }
        for (map, key) in outerKeys {
            if !port.endpoints.isEmpty { table.collections[map]?.elements[key] = "goto ext-\(place)" }
            Self.refuse(key, isServed: !port.externalEndpoints.isEmpty, port: port, map: "refused-\(map)", into: &table)
        }
        if !outerKeys.isEmpty, !port.endpoints.isEmpty { self.addOuterChains(of: port, place, to: &table) }
    }

    /// Says what becomes of connections that no chain has sent on. Without any endpoint they are refused; where only
    /// the policy keeps them from those there are, they are dropped, so that the next try may reach a better node.
    private static func refuse(
        _ key: String,
        isServed: Bool,
        port: ServicePort,
        map: String,
        into table: inout NftTable
    ) {
        guard !isServed else { return }
        table.collections[map]?.elements[key] = port.endpoints.isEmpty ? "goto refuse" : "drop"
    }

    /// Lets only the networks that a service names come in by its load balancer's addresses.
    private static func addGuard(of port: ServicePort, _ place: String, to table: inout NftTable) {
        for address in port.guardedAddresses {
            let key = "\(address) . \(port.transport.rawValue) . \(port.port)"
            table.collections["guarded-services"]?.elements[key] = "goto from-\(place)"
        }
        // A node that has such an address itself connects to it from there.
        let sources = port.sourceRanges + port.guardedAddresses
        table.chains["from-\(place)"] = .init(rules: sources.map { "ip saddr \($0) accept" } + ["drop"])
    }

    private func addOuterChains(of port: ServicePort, _ place: String, to table: inout NftTable) {
        let translation = Self.translation(to: port.externalEndpoints, of: port, place)
        guard port.isExternalTrafficLocal else {
            table.chains["ext-\(place)"] = .init(rules: [Self.masquerading] + translation)
            return
        }
        // The local policy, which keeps the source address, is for those outside: pods and the node itself reach all
        // endpoints.
        table.chains["any-\(place)"] = .init(rules: Self.translation(to: port.clusterEndpoints, of: port, place))
        table.chains["ext-\(place)"] = .init(
            rules: [
                "ip saddr \(self.podCIDR) goto any-\(place)",
                "fib saddr type local \(Self.masquerading)",
                "fib saddr type local goto any-\(place)",
            ] + translation
        )
    }

    private static let masquerading = "meta mark set meta mark | \(Self.masqueradeMark)"

    /// The rules that send a connection to one of the endpoints.
    private static func translation(
        to endpoints: [ServicePort.Endpoint],
        of port: ServicePort,
        _ place: String
    ) -> [String] {
        guard !endpoints.isEmpty else { return [] }
        guard port.affinitySeconds == nil else {
            let keepers = endpoints.map { Self.keeper(of: $0, place) }
            let turns = keepers.enumerated().map { "\($0.offset) : goto \($0.element)" }.joined(separator: ", ")
            return keepers.map { "ip saddr @\($0) goto \($0)" }
                + ["numgen random mod \(keepers.count) vmap { \(turns) }"]
        }
        let transport = port.transport.rawValue
        if endpoints.count == 1 {
            return endpoints.map { "meta l4proto \(transport) dnat to \($0.address):\($0.port)" }
        }
        let targets = endpoints.enumerated().map { "\($0.offset) : \($0.element.address) . \($0.element.port)" }
        return [
            "meta l4proto \(transport) dnat ip to numgen random mod \(endpoints.count) "
                + "map { \(targets.joined(separator: ", ")) }"
        ]
    }

    // MARK: Affinity

    /// The name of the chain that leads to an endpoint, and of the set of clients that keep to it.
    private static func keeper(of endpoint: ServicePort.Endpoint, _ place: String) -> String {
        "to-\(place)/\(endpoint.address)/\(endpoint.port)"
    }

    /// Whoever is sent to the endpoint is remembered there, whatever becomes of the others.
    private static func addKeeper(
        of endpoint: ServicePort.Endpoint,
        _ port: ServicePort,
        _ place: String,
        to table: inout NftTable
    ) {
        let name = Self.keeper(of: endpoint, place)
        table.collections[name] = .init(dynamicSetOf: "ipv4_addr")
        table.chains[name] = .init(rules: [
            // A rule of its own: when the set is full, the connection is sent on all the same.
            "update @\(name) { ip saddr timeout \(port.affinitySeconds ?? 0)s }",
            "meta l4proto \(port.transport.rawValue) dnat to \(endpoint.address):\(endpoint.port)",
        ])
    }

    // MARK: Rules for all services

    private var outwardRules: [String] {
        self.masqueradedCIDR.map { ["ip saddr \($0) ip daddr != \(self.podCIDR) masquerade"] } ?? []
    }

    private var neighbourRules: [String] {
        self.unfilteredBridgeCIDR.map { ["ct status dnat ip saddr \($0) ip daddr \($0) masquerade"] } ?? []
    }

    private var hookChains: [String: NftTable.Chain] {
        let lookup = [
            "ip daddr . meta l4proto . th dport vmap @services",
            "fib daddr type local meta l4proto . th dport vmap @node-ports",
        ]
        let admission = ["ct state new ip daddr . meta l4proto . th dport vmap @guarded-services"]
        let refusal = [
            "ct state new ip daddr . meta l4proto . th dport vmap @refused-services",
            "ct state new ip daddr @cluster-addresses reject",
        ]
        let nodeRefusal = "ct state new fib daddr type local meta l4proto . th dport vmap @refused-node-ports"
        // route_localnet lets 127.0.0.1 reach node ports; in return nobody else may reach 127.0.0.0/8.
        let martian = "iifname != \"lo\" ip daddr 127.0.0.0/8 ct status & dnat == 0 ct state new drop"
        return [
            "prerouting": .init(hook: "type nat hook prerouting priority dstnat; policy accept;", rules: lookup),
            "output": .init(hook: "type nat hook output priority -100; policy accept;", rules: lookup),
            "postrouting": .init(
                hook: "type nat hook postrouting priority srcnat; policy accept;",
                rules: self.neighbourRules + self.outwardRules + [
                    // A pod that reaches itself through a service would answer itself directly, with the wrong address.
                    "ct status dnat ip saddr . ip daddr @hairpins masquerade",
                    "meta mark & \(Self.masqueradeMark) == 0 return",
                    "meta mark set meta mark ^ \(Self.masqueradeMark)",
                    "masquerade fully-random",
                ]
            ),
            // Before the destination is another.
            "guard-prerouting": .init(
                hook: "type filter hook prerouting priority dstnat - 10; policy accept;",
                rules: admission
            ),
            "guard-output": .init(hook: "type filter hook output priority -110; policy accept;", rules: admission),
            "refuse": .init(rules: ["reject"]),
            "refuse-input": .init(
                hook: "type filter hook input priority filter - 5; policy accept;",
                rules: [martian] + refusal + [nodeRefusal]
            ),
            "refuse-forward": .init(
                hook: "type filter hook forward priority filter - 5; policy accept;",
                rules: refusal
            ),
            "refuse-output": .init(
                hook: "type filter hook output priority filter - 5; policy accept;",
                rules: refusal + [nodeRefusal]
            ),
        ]
    }
}
