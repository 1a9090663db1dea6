internal import Core

extension ServiceRules {
    /// The chain that passes packets to the `PacketQueue`.
    static let holdChain = "hold"
    /// The time for which the kernel remembers that an endpoint had a new connection.
    static let useSeconds = 3

    /// The set of the endpoints of Services that wake on request, as `address . port`.
    static func watchedEndpoints(in family: IPFamily) -> String { "watched-endpoints-\(family.nftSuffix)" }

    /// The set of those among them that have just had a new connection.
    static func usedEndpoints(in family: IPFamily) -> String { "used-endpoints-\(family.nftSuffix)" }

    /// The chains and sets that the table has while any Service wakes on request.
    var wakeParts: NftTable {
        var table = NftTable(name: self.tableName)
        // Each cluster on a machine needs a queue of its own, away from the low numbers that other programs use.
        let number = self.tableName.utf8.reduce(UInt16(0)) { $0 &* 31 &+ UInt16($1) } | 0x8000
        table.queue = .init(chain: Self.holdChain, number: number)
        table.chains[Self.holdChain] = .init(rules: ["drop"])
        for family in self.families {
            let watched = Self.watchedEndpoints(in: family)
            let used = Self.usedEndpoints(in: family)
            let type = "\(family.nftAddressType) . tcp dport"
            let key = "\(family.nftHeader) daddr . th dport"
            table.collections[watched] = .init(setOf: type)
            table.collections[watched]?.content = .bulk
            table.collections[used] = .init(dynamicSetOf: type)
            table.chains["note-use", default: .init()].rules
                .append("\(key) @\(watched) update @\(used) { \(key) timeout \(Self.useSeconds)s }")
        }
        // HAProxy connects to endpoints directly. So do the kubelet's probes, which must not count, but as root.
        for (hook, matches) in [("input", ["ct status dnat"]), ("postrouting", ["ct status dnat", "meta skuid != 0"])] {
            table.chains["note-\(hook)"] = .init(
                hook: "type filter hook \(hook) priority filter + 50; policy accept;",
                rules: matches.map { "ct state new \($0) goto note-use" }
            )
        }
        return table
    }
}
