internal import CLinux
internal import Glibc
internal import Linux

/// A message type of nftables: `nf_tables_msg_types` in `linux/netfilter/nf_tables.h`.
enum NftRequest {
    case tables
    case chains
    case rules
    case addRule
    case sets
    case addElements
    case elements
    case removeElements
    case generation

    /// The type in a message's header, whose upper byte is the subsystem.
    var type: UInt16 {
        let message =
            switch self {
            case .tables: NFT_MSG_GETTABLE
            case .chains: NFT_MSG_GETCHAIN
            case .rules: NFT_MSG_GETRULE
            case .addRule: NFT_MSG_NEWRULE
            case .sets: NFT_MSG_GETSET
            case .addElements: NFT_MSG_NEWSETELEM
            case .elements: NFT_MSG_GETSETELEM
            case .removeElements: NFT_MSG_DELSETELEM
            case .generation: NFT_MSG_GETGEN
            }
        return UInt16(NFNL_SUBSYS_NFTABLES) << 8 | UInt16(message.rawValue)
    }

    /// Returns a `struct nfgenmsg` and the attributes that name a table and, optionally, a set or map in it.
    static func body(for table: NftTable, collection: String? = nil) -> [UInt8] {
        let header = [UInt8(table.family == .ip ? MARTLET_NFPROTO_IPV4 : MARTLET_NFPROTO_INET), 0, 0, 0]
        // Every kind of object has its table's name in the attribute with this number.
        let body = header + Netlink.attribute(NFTA_TABLE_NAME, table.name)
        return body + (collection.map { Netlink.attribute(NFTA_SET_ELEM_LIST_SET, $0) } ?? [])
    }

    /// Returns the ruleset's generation: a number that grows with every transaction, whoever makes it.
    static func generation(on channel: Netlink.Channel) throws(SyscallError) -> UInt32 {
        let answers = try channel.submit(Netlink.message(type: Self.generation.type, body: [0, 0, 0, 0]))
        // The ID is in network byte order, as are all numbers of nftables.
        guard let id = answers.first.flatMap({ NetlinkAttributes($0.dropFirst(4)).value(NFTA_GEN_ID) }), id.count == 4
        else {
            throw SyscallError(call: "recv", object: "nftables generation", errno: EPROTO)
        }
        return id.reduce(0) { $0 << 8 | UInt32($1) }
    }

    /// The objects of this kind in a table, or the table itself; none if there is no such table.
    func objects(of table: NftTable) throws(SyscallError) -> [NetlinkAttributes] {
        do {
            return try Netlink.ask(.netfilter, type: self.type, Self.body(for: table))
                .map { NetlinkAttributes($0.dropFirst(4)) }.filter { $0.text(NFTA_TABLE_NAME) == table.name }
        } catch {
            if error.isNotFound { return [] }
            throw error
        }
    }

    /// Calls `visit` with the attributes of each element of a collection. A missing collection counts as empty.
    static func scanElements(
        of collection: String,
        in table: NftTable,
        visit: (ArraySlice<UInt8>) -> Void
    ) throws(SyscallError) {
        let body = Self.body(for: table, collection: collection)
        do {
            try Netlink.scan(.netfilter, type: Self.elements.type, body: body) { part in
                guard let list = NetlinkAttributes(part.dropFirst(4)).nested(NFTA_SET_ELEM_LIST_ELEMENTS) else {
                    return
                }
                for element in list { visit(element.value) }
            }
        } catch {
            if !error.isNotFound { throw error }
        }
    }
}
