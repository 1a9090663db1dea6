internal import Core
internal import Glibc
internal import Linux

/// The table that stands in the kernel, which others may change. Confined to the task that keeps it.
package struct KernelTable {
    /// Of `nf_tables_msg_types` in `linux/netfilter/nf_tables.h`.
    private enum Request: UInt16 {
        case tables = 1
        case chains = 4
        case rules = 7
        case elements = 13
        case generation = 16
    }

    /// The ruleset's generation in which the table was looked at, and what it was then.
    private struct Look {
        var generation: UInt32
        var content: Int
    }

    private let nft: NftClient
    private var table: NftTable?
    private var lastLook: Look?

    /// Nothing is known of the kernel's table yet.
    package init(_ nft: NftClient) {
        self.nft = nft
    }

    /// Makes the kernel's table what `table` says, in one transaction. What is there is replaced whole unless it is
    /// known, save for what rules have put into sets.
    package mutating func put(_ table: NftTable) async throws {
        let script =
            if let known = self.table {
                table.updateScript(from: known)
            } else {
                table.replacementScript() + Self.memories(of: table)
            }
        guard let script else { return }
        // Until the end nobody knows: after a failure the next transaction replaces the table whole.
        self.forget()
        await TransactionQueue.shared.enter()
        do {
            try await self.commit(script, leadingTo: table)
        } catch {
            await TransactionQueue.shared.leave()
            throw error
        }
        await TransactionQueue.shared.leave()
    }

    private mutating func commit(_ script: String, leadingTo table: NftTable) async throws {
        let before = try Self.generation()
        try await self.nft.apply(script)
        self.table = table
        let content = try Self.content(of: table)
        let after = try Self.generation()
        // Where another transaction came between, what was seen may be its work.
        guard after == before &+ 1, let content else { return }
        self.lastLook = Look(generation: after, content: content)
    }

    /// True if the kernel has a table of that name and family.
    static func exists(_ table: NftTable) throws(SyscallError) -> Bool {
        try Self.ask(.tables, in: table.family).contains { $0.text(1) == table.name }
    }

    /// The result of checking the kernel's table.
    package enum Finding: Hashable, Sendable {
        /// It is as it was put.
        case whole
        /// Somebody has changed it.
        case changed
        /// Nobody can tell: none was put, or others changed the ruleset at the same moment.
        case unknown
    }

    /// Compares the kernel's table with what was put. While nobody changes any table, this is one question to the
    /// kernel.
    package mutating func look() throws -> Finding {
        guard let table = self.table, let look = self.lastLook else {
            self.forget()
            return .unknown
        }
        let generation = try Self.generation()
        guard generation != look.generation else { return .whole }
        guard try Self.content(of: table) == look.content else {
            self.forget()
            return .changed
        }
        self.lastLook?.generation = generation
        return .whole
    }

    /// Forgets what is known, so that the next `put` replaces the table whole.
    private mutating func forget() {
        (self.table, self.lastLook) = (nil, nil)
    }

    /// The ruleset's generation: a number that grows with every transaction, whoever makes it.
    private static func generation() throws(SyscallError) -> UInt32 {
        let answers = try Self.ask(.generation, isDump: false)
        // NFTA_GEN_ID, in network order as all numbers of nftables.
        guard let id = answers.first?.first(where: { $0.type == 1 })?.value, id.count == 4 else {
            throw SyscallError(call: "recv", object: "nftables generation", errno: EPROTO)
        }
        return id.reduce(0) { $0 << 8 | UInt32($1) }
    }

    /// The table with its chains, rules and elements as one number; nil when some of it is gone.
    private static func content(of table: NftTable) throws(SyscallError) -> Int? {
        var sum = 0
        func add(_ bytes: ArraySlice<UInt8>) {
            var hasher = Hasher()
            bytes.withUnsafeBytes { hasher.combine(bytes: $0) }
            // A sum: the kernel tells the elements of a set in any order.
            sum &+= hasher.finalize()
        }
        do throws(SyscallError) {
            // Of these two the first attribute is the table's name.
            for request in [Request.tables, .chains] {
                for object in try Self.ask(request, in: table.family) where object.text(1) == table.name {
                    add(object.bytes)
                }
            }
            for rule in try Self.ask(.rules, in: table.family, table.name) { add(rule.bytes) }
            for name in table.collections.filter({ !$0.value.isDynamic }).keys.sorted() {
                for part in try Self.ask(.elements, in: table.family, table.name, name) {
                    // NFTA_SET_ELEM_LIST_ELEMENTS: how many there are in one part is the kernel's choice.
                    for list in part where list.type == 3 {
                        for element in NetlinkAttributes(list.value) { add(element.value) }
                    }
                }
            }
            return sum
        } catch {
            if error.isNotFound { return nil }
            throw error
        }
    }

    /// The commands that put back what rules have put into the sets of a table that is replaced: when a proxy starts
    /// anew, clients keep to their endpoints.
    private static func memories(of table: NftTable) -> String {
        table.collections.filter(\.value.isDynamic).keys.sorted().map { name in
            // A set that is not there yet has none.
            let parts = (try? Self.ask(.elements, in: table.family, table.name, name)) ?? []
            let lists = parts.flatMap { part in part.filter { $0.type == 3 } }
            let elements = lists.flatMap { list in NetlinkAttributes(list.value).compactMap { Self.client($0.value) } }
            guard !elements.isEmpty else { return "" }
            return
                "add element \(table.family.rawValue) \(table.name) \(name) { \(elements.joined(separator: ", ")) }\n"
        }.joined()
    }

    /// An address that a set holds for some time yet, in nft's words.
    private static func client(_ element: ArraySlice<UInt8>) -> String? {
        func value(_ type: UInt16) -> ArraySlice<UInt8>? {
            NetlinkAttributes(element).first { $0.type == type }?.value
        }
        func seconds(_ type: UInt16) -> UInt64 { (value(type) ?? []).reduce(0) { $0 << 8 | UInt64($1) } / 1000 }
        // NFTA_SET_ELEM_KEY with NFTA_DATA_VALUE in it, NFTA_SET_ELEM_TIMEOUT and _EXPIRATION.
        guard let bytes = value(1).flatMap({ key in NetlinkAttributes(key).first { $0.type == 1 }?.value }),
            let address = IPAddress(bytes: Array(bytes)), address.isIPv4, seconds(5) > 0
        else { return nil }
        return "\(address) timeout \(seconds(4))s expires \(seconds(5))s"
    }

    /// - Parameter names: the first attributes: the table's name, then that of what is in it.
    private static func ask(
        _ request: Request,
        in family: NftTable.Family = .ip,
        isDump: Bool = true,
        _ names: String...
    ) throws(SyscallError) -> [NetlinkAttributes] {
        // `struct nfgenmsg`; NFNL_SUBSYS_NFTABLES is in the upper byte of the type.
        let attributes = names.enumerated().flatMap { Netlink.attribute(UInt16($0.offset + 1), $0.element) }
        // NFPROTO_INET is 1.
        let body = [family == .ip ? UInt8(AF_INET) : 1, 0, 0, 0] + attributes
        return try Netlink.ask(.netfilter, type: 10 << 8 | request.rawValue, isDump: isDump, body)
            .map { NetlinkAttributes($0.dropFirst(4)) }
    }
}
