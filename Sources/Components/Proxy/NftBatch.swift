internal import Linux

/// The changes to the elements of a table's bulk collections that take effect in one transaction.
struct NftBatch: Sendable {
    /// The number of elements that fit into one attribute, even with the longest chain name.
    private static let elementsPerMessage = 128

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
        func head(_ collection: String) -> [UInt8] {
            NftRequest.body(in: table.family, names: [table.name, collection])
        }
        // NFNL_MSG_BATCH_BEGIN and _END, with NFNL_SUBSYS_NFTABLES as the resource.
        var bytes = Netlink.message(type: 16, body: [0, 0, 0, 10])
        for name in flushed { bytes += Netlink.message(type: NftRequest.removeElements.type, body: head(name)) }
        for (request, elements) in [(NftRequest.removeElements, self.removals), (.addElements, self.additions)] {
            let collections = Dictionary(grouping: elements.indices) { elements[$0].collection }
            for (name, indices) in collections.sorted(by: { $0.key < $1.key }) {
                for start in stride(from: 0, to: indices.count, by: Self.elementsPerMessage) {
                    var body = head(name)
                    // NFTA_SET_ELEM_LIST_ELEMENTS.
                    body.appendAttribute(3, isNested: true) { list in
                        for index in indices[start...].prefix(Self.elementsPerMessage) {
                            elements[index].write(to: &list, withValue: request == .addElements)
                        }
                    }
                    // NLM_F_CREATE.
                    bytes += Netlink.message(type: request.type, flags: request == .addElements ? 0x400 : 0, body: body)
                }
            }
        }
        bytes += Netlink.message(type: 17, body: [0, 0, 0, 10])
        return bytes
    }
}
