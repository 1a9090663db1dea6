internal import CLinux
internal import Core
internal import Linux

extension FilterTable {
    /// Reads the tables of nftables, and so of iptables-nft, that filter incoming or forwarded packets.
    static func readNftables() throws(SyscallError) -> [FilterTable] {
        var tables: [FilterTable] = []
        for (number, table) in try Self.dump(.tables) {
            // firewalld's second table stops all new connections during a reload, and in its panic mode.
            guard let name = table.text(NFTA_TABLE_NAME), !name.hasPrefix("martlet"),
                !name.hasPrefix("firewalld_policy"), Self.families.keys.contains(number)
            else { continue }
            // NFT_TABLE_F_DORMANT and NFT_TABLE_F_OWNER.
            let flags = Self.number(table.value(NFTA_TABLE_FLAGS))
            guard flags & 1 == 0 else { continue }
            tables.append(FilterTable(name: name, family: Self.families[number] ?? nil, isOwned: flags & 2 != 0))
        }
        guard !tables.isEmpty else { return [] }
        for (number, chain) in try Self.dump(.chains) {
            let table = chain.text(NFTA_CHAIN_TABLE)
            guard let name = chain.text(NFTA_CHAIN_NAME),
                let index = tables.firstIndex(where: { $0.name == table && $0.familyNumber == number })
            else { continue }
            tables[index].chains[name] = []
            guard chain.text(NFTA_CHAIN_TYPE) == "filter", let hook = chain.nested(NFTA_CHAIN_HOOK) else { continue }
            let place = Self.number(hook.value(UInt16(NFTA_HOOK_HOOKNUM.rawValue)))
            guard place == Self.inputHook || place == Self.forwardHook else { continue }
            let drops = Self.number(chain.value(NFTA_CHAIN_POLICY)) == MARTLET_NF_DROP
            tables[index].entrances.append(.init(chain: name, isInput: place == Self.inputHook, dropsByPolicy: drops))
        }
        tables.removeAll { $0.entrances.isEmpty }
        for (index, table) in tables.enumerated() {
            let filter = Netlink.attribute(NFTA_RULE_TABLE, table.name)
            for (_, rule) in try Self.dump(.rules, family: table.familyNumber, filter) {
                guard let chain = rule.text(NFTA_RULE_CHAIN) else { continue }
                tables[index].chains[chain, default: []].append(Rule(nftables: rule))
            }
        }
        return tables
    }

    /// `NF_INET_LOCAL_IN` and `NF_INET_FORWARD`.
    static let inputHook = 1
    static let forwardHook = 2

    private static let families: [Int: IPFamily?] = [
        MARTLET_NFPROTO_INET: nil, MARTLET_NFPROTO_IPV4: .ipv4, MARTLET_NFPROTO_IPV6: .ipv6,
    ]

    private var familyNumber: Int { Self.families.first { $0.value == self.family }?.key ?? 0 }

    private static func dump(_ request: NftRequest, family: Int = 0, _ filter: [UInt8] = []) throws(SyscallError)
        -> [(family: Int, NetlinkAttributes)]
    {
        try Netlink.ask(.netfilter, type: request.type, [UInt8(family), 0, 0, 0] + filter).map {
            (Int($0.first ?? 0), NetlinkAttributes($0.dropFirst(4)))
        }
    }

    /// Decodes a number in network byte order.
    fileprivate static func number(_ bytes: ArraySlice<UInt8>?) -> UInt64 {
        bytes?.reduce(0) { $0 << 8 | UInt64($1) } ?? 0
    }
}

extension FilterTable.Rule {
    fileprivate init(nftables rule: NetlinkAttributes) {
        self.init(
            effect: .none,
            tag: Self.tag(in: rule.bytes),
            handle: FilterTable.number(rule.value(NFTA_RULE_HANDLE))
        )
        for (_, bytes) in rule.nested(NFTA_RULE_EXPRESSIONS) ?? NetlinkAttributes([]) {
            let expression = NetlinkAttributes(bytes)
            let data = expression.nested(UInt16(NFTA_EXPR_DATA.rawValue)) ?? NetlinkAttributes([])
            self.add(expression.text(UInt16(NFTA_EXPR_NAME.rawValue)) ?? "", data)
        }
    }

    private mutating func add(_ expression: String, _ data: NetlinkAttributes) {
        func number(_ type: UInt32) -> UInt32 {
            UInt32(truncatingIfNeeded: FilterTable.number(data.value(UInt16(type))))
        }
        func restrict(isBroad: Bool) { self.scope = max(self.scope, isBroad ? .broad : .narrow) }
        switch expression {
        // These count, or test what an earlier expression has loaded.
        case "counter", "cmp", "bitwise", "range": break
        case "lookup":
            let isMap = data.value(UInt16(NFTA_LOOKUP_DREG.rawValue)) != nil
            if isMap, number(NFTA_LOOKUP_DREG.rawValue) == NFT_REG_VERDICT.rawValue {
                self.effect = .jump("", returns: true)
            }
        case "limit": restrict(isBroad: true)
        case "meta":
            let classes = [NFT_META_PROTOCOL, NFT_META_NFPROTO, NFT_META_L4PROTO, NFT_META_PKTTYPE].map(\.rawValue)
            restrict(isBroad: classes.contains(number(NFTA_META_KEY.rawValue)))
        case "ct": restrict(isBroad: number(NFTA_CT_KEY.rawValue) == NFT_CT_STATE.rawValue)
        case "payload":
            // The fields of one byte in an IP header are the protocol and the like.
            let isNetwork = number(NFTA_PAYLOAD_BASE.rawValue) == NFT_PAYLOAD_NETWORK_HEADER.rawValue
            restrict(
                isBroad: isNetwork && number(NFTA_PAYLOAD_LEN.rawValue) == 1
                    && number(NFTA_PAYLOAD_OFFSET.rawValue) < 10
            )
        case "log": self.effect = .log
        case "reject": self.effect = .deny
        // Both kinds of iptables extension have their name in the first attribute.
        case "match": self.scope = max(self.scope, Self.scope(ofMatch: data.text(1) ?? ""))
        case "target": self.effect = Self.effect(ofTarget: data.text(1) ?? "")
        case "immediate":
            guard let verdict = data.nested(UInt16(NFTA_IMMEDIATE_DATA.rawValue))?.nested(NFTA_DATA_VERDICT) else {
                break
            }
            switch Int32(truncatingIfNeeded: FilterTable.number(verdict.value(NFTA_VERDICT_CODE))) {
            case Int32(MARTLET_NF_DROP): self.effect = .deny
            case NFT_CONTINUE.rawValue: break
            case NFT_RETURN.rawValue: self.effect = .return
            case NFT_JUMP.rawValue: self.effect = .jump(verdict.text(NFTA_VERDICT_CHAIN) ?? "", returns: true)
            case NFT_GOTO.rawValue: self.effect = .jump(verdict.text(NFTA_VERDICT_CHAIN) ?? "", returns: false)
            default: self.effect = .accept
            }
        default: restrict(isBroad: false)
        }
    }
}
