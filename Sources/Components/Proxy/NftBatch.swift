internal import CLinux
internal import Linux

/// The changes to the elements of a table's bulk collections that take effect in one transaction.
struct NftBatch: Sendable {
    /// The number of elements that fit into one attribute, even with the longest chain name.
    private static let elementsPerMessage = 128
    /// The `struct nfgenmsg` of the messages around a transaction, which has the subsystem as its resource ID.
    private static let subsystem = [0, 0, 0, UInt8(NFNL_SUBSYS_NFTABLES)]
    static let beginning = Netlink.message(type: NFNL_MSG_BATCH_BEGIN, body: Self.subsystem)
    static let end = Netlink.message(type: NFNL_MSG_BATCH_END, body: Self.subsystem)

    /// The elements to remove. Removals are applied first, so an element whose value changes is in both lists.
    var removals: [NftElement] = []
    var additions: [NftElement] = []

    var isEmpty: Bool { self.removals.isEmpty && self.additions.isEmpty }

    /// The amount by which the sum of the elements' hash values changes.
    var checksum: Int {
        self.additions.reduce(0) { $0 &+ $1.hashValue } &- self.removals.reduce(0) { $0 &+ $1.hashValue }
    }

    /// The messages of the transaction.
    /// - Parameter flushed: the collections that are emptied first.
    func messages(for table: NftTable, flushing flushed: [String]) -> [UInt8] {
        func head(_ collection: String) -> [UInt8] { NftRequest.body(for: table, collection: collection) }
        var bytes = Self.beginning
        for name in flushed { bytes += Netlink.message(type: NftRequest.removeElements.type, body: head(name)) }
        for (request, elements) in [(NftRequest.removeElements, self.removals), (.addElements, self.additions)] {
            let collections = Dictionary(grouping: elements.indices) { elements[$0].collection }
            for (name, indices) in collections.sorted(by: { $0.key < $1.key }) {
                for start in stride(from: 0, to: indices.count, by: Self.elementsPerMessage) {
                    var body = head(name)
                    body.appendAttribute(NFTA_SET_ELEM_LIST_ELEMENTS, isNested: true) { list in
                        for index in indices[start...].prefix(Self.elementsPerMessage) {
                            elements[index].write(to: &list, withValue: request == .addElements)
                        }
                    }
                    let flags = request == .addElements ? NLM_F_CREATE : 0
                    bytes += Netlink.message(type: request.type, flags: flags, body: body)
                }
            }
        }
        bytes += Self.end
        return bytes
    }
}
