internal import Core
internal import Glibc
internal import Linux

extension FilterTable {
    /// Reads the table `filter` of iptables-legacy, as the program itself does; nil if the kernel has none.
    ///
    /// The structures are those of `linux/netfilter_ipv4/ip_tables.h` and `linux/netfilter_ipv6/ip6_tables.h`.
    static func readLegacy(_ family: IPFamily) throws(SyscallError) -> FilterTable? {
        // A request for a table that does not exist would create it.
        let names = Files.line("/proc/net/\(family.nftHeader)_tables_names")
        guard names?.split(separator: "\n").contains("filter") == true else { return nil }
        let type = Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue)
        let number = socket(family == .ipv4 ? AF_INET : AF_INET6, type, 0)
        guard number >= 0 else { throw SyscallError(call: "socket", object: "iptables-legacy", errno: errno) }
        defer { close(number) }
        func get(option: Int32, _ fields: [UInt8], size: Int) throws(SyscallError) -> [UInt8] {
            var bytes = Array("filter".utf8) + [UInt8](repeating: 0, count: size - 6)
            bytes.replaceSubrange(32..<32 + fields.count, with: fields)
            var length = socklen_t(size)
            let level = Int32(family == .ipv4 ? IPPROTO_IP : IPPROTO_IPV6)
            if getsockopt(number, level, option, &bytes, &length) == 0 { return bytes }
            throw SyscallError(call: "getsockopt", object: "iptables-legacy", errno: errno)
        }
        // IPT_SO_GET_INFO gives the offset of each hook's first rule, that of its policy, and the size of all rules.
        let info = try get(option: 64, [], size: 84)
        func field(_ index: Int) -> Int { Int(Netlink.number(info.dropFirst(36 + 4 * index).prefix(4))) }
        guard field(11) <= 256 << 20 else { throw SyscallError(call: "read", object: "iptables-legacy", errno: EFBIG) }
        // IPT_SO_GET_ENTRIES.
        let entries = Array(try get(option: 65, Array(info[80...]), size: 40 + field(11))[40...])
        let hooks = [(Self.inputHook, "INPUT"), (Self.forwardHook, "FORWARD"), (3, "OUTPUT")]
        return FilterTable(legacy: entries, family: family, starts: hooks.map { (field($0), $1) })
    }

    /// - Parameter starts: the offsets at which the built-in chains begin.
    private init(legacy bytes: [UInt8], family: IPFamily, starts: [(Int, String)]) {
        self.init(name: "filter", family: family, isLegacy: true)
        var entries: [(offset: Int, LegacyEntry)] = []
        var offset = 0
        while let entry = LegacyEntry(bytes[offset...], family: family) {
            entries.append((offset, entry))
            offset += entry.bytes.count
        }
        var names = Dictionary(starts) { first, _ in first }
        for (offset, entry) in entries {
            names[offset + entry.bytes.count] = entry.newChain ?? names[offset + entry.bytes.count]
        }
        var chain = ""
        for (offset, entry) in entries where entry.newChain == nil {
            chain = names[offset] ?? chain
            self.chains[chain, default: []].append(entry.rule { names[$0] })
        }
        // The last entry of a chain is its policy, or the return from it.
        for name in self.chains.keys.sorted() {
            let drops = self.chains[name]?.popLast()?.effect == .deny
            guard name == "INPUT" || name == "FORWARD" else { continue }
            self.entrances.append(Entrance(chain: name, isInput: name == "INPUT", dropsByPolicy: drops))
        }
    }
}

/// A `struct ipt_entry` or `struct ip6t_entry`, with the matches and the target that follow it.
private struct LegacyEntry {
    let bytes: ArraySlice<UInt8>
    /// The offsets of the protocol, of the flags, and of the first match.
    private let layout: (protocolNumber: Int, flags: Int, matches: Int)
    private let targetOffset: Int

    /// Takes the entry at the front; nil if there is none.
    init?(_ rest: ArraySlice<UInt8>, family: IPFamily) {
        self.layout = family == .ipv4 ? (80, 82, 112) : (128, 131, 168)
        let offsets = rest.dropFirst(family == .ipv4 ? 88 : 140)
        self.targetOffset = Int(Netlink.number(offsets.prefix(2)))
        let size = Int(Netlink.number(offsets.dropFirst(2).prefix(2)))
        guard self.layout.matches <= self.targetOffset, self.targetOffset < size, size <= rest.count else { return nil }
        self.bytes = rest.prefix(size)
    }

    /// The name of the chain that begins after this entry, if it is such a marker.
    var newChain: String? {
        self.text(at: self.targetOffset + 2) == "ERROR" ? self.text(at: self.targetOffset + 32) : nil
    }

    /// - Parameter chain: returns the name of the chain at an offset.
    func rule(chain: (Int) -> String?) -> FilterTable.Rule {
        var rule = FilterTable.Rule(effect: .none, tag: FilterTable.Rule.tag(in: self.bytes))
        if self.number(at: self.layout.protocolNumber, size: 2) != 0 { rule.scope = .broad }
        // The addresses and the links precede the protocol.
        if self.bytes.prefix(self.layout.protocolNumber).contains(where: { $0 != 0 }) { rule.scope = .narrow }
        var offset = self.layout.matches
        while offset < self.targetOffset {
            rule.scope = max(rule.scope, FilterTable.Rule.scope(ofMatch: self.text(at: offset + 2)))
            offset += max(32, Int(self.number(at: offset, size: 2)))
        }
        let target = self.text(at: self.targetOffset + 2)
        // IPT_F_GOTO and IP6T_F_GOTO.
        let isGoto = self.number(at: self.layout.flags, size: 1) & (self.layout.matches == 112 ? 2 : 4) != 0
        // The standard target has no name. Its verdict is an offset, or -1 - NF_DROP and so on.
        switch Int32(bitPattern: self.number(at: self.targetOffset + 32, size: 4)) {
        case _ where !target.isEmpty: rule.effect = FilterTable.Rule.effect(ofTarget: target)
        case -1: rule.effect = .deny
        case -5: rule.effect = .return
        case ..<0: rule.effect = .accept
        case let offset: rule.effect = chain(Int(offset)).map { .jump($0, returns: !isGoto) } ?? .none
        }
        return rule
    }

    private func number(at offset: Int, size: Int) -> UInt32 {
        Netlink.number(self.bytes.dropFirst(offset).prefix(size))
    }

    private func text(at offset: Int) -> String {
        String(decoding: self.bytes.dropFirst(offset).prefix(29).prefix { $0 != 0 }, as: UTF8.self)
    }
}

extension FilterTable.Rule {
    /// The scope of an iptables match extension.
    static func scope(ofMatch name: String) -> Scope {
        name == "comment" ? .all : ["conntrack", "state", "limit", "pkttype"].contains(name) ? .broad : .narrow
    }

    /// The effect of an iptables target extension.
    static func effect(ofTarget name: String) -> Effect {
        name == "REJECT" ? .deny : name == "LOG" || name == "NFLOG" ? .log : .none
    }
}
