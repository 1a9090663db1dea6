internal import Glibc
internal import Linux

/// A message type of nftables: `nf_tables_msg_types` in `linux/netfilter/nf_tables.h`.
enum NftRequest: UInt16 {
    case tables = 1
    case chains = 4
    case rules = 7
    case sets = 10
    case addElements = 12
    case elements = 13
    case removeElements = 14
    case generation = 16

    /// NFNL_SUBSYS_NFTABLES is in the upper byte.
    var type: UInt16 { 10 << 8 | self.rawValue }

    /// Returns a `struct nfgenmsg` and the first attributes: the table's name, then the name of an object in it.
    static func body(in family: NftTable.Family, names: [String]) -> [UInt8] {
        // NFPROTO_INET is 1.
        [family == .ip ? UInt8(AF_INET) : 1, 0, 0, 0]
            + names.enumerated().flatMap { Netlink.attribute(UInt16($0.offset + 1), $0.element) }
    }

    /// The objects of this kind in a table, or the table itself; none if there is no such table.
    func objects(of table: NftTable) throws(SyscallError) -> [NetlinkAttributes] {
        do {
            return try Netlink.ask(.netfilter, type: self.type, Self.body(in: table.family, names: [table.name]))
                .map { NetlinkAttributes($0.dropFirst(4)) }.filter { $0.text(1) == table.name }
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
        let body = Self.body(in: table.family, names: [table.name, collection])
        do {
            try Netlink.scan(.netfilter, type: Self.elements.type, body: body) { part in
                // NFTA_SET_ELEM_LIST_ELEMENTS.
                guard let list = NetlinkAttributes(part.dropFirst(4)).nested(3) else { return }
                for element in list { visit(element.value) }
            }
        } catch {
            if !error.isNotFound { throw error }
        }
    }
}
