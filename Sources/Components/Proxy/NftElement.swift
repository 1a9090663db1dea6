internal import CLinux
internal import Linux

/// An element of a set or map in the kernel's form. Elements are sent by nfnetlink, because `nft` takes seconds to
/// parse 100,000 of them.
struct NftElement: Hashable, Sendable {
    /// The value of a map's element.
    enum Value: Hashable, Sendable {
        case data([UInt8])
        case goto(String)
        case drop
    }

    /// The name of the set or map.
    var collection: String
    /// The fields of the key, each padded to a multiple of four bytes.
    var key: [UInt8]
    /// Nil in a set.
    var value: Value?

    private static let gotoCode = Netlink.bytes(NFT_GOTO.rawValue.bigEndian)
    private static let dropCode = Netlink.bytes(Int32(MARTLET_NF_DROP).bigEndian)

    /// Parses the attributes of an `NFTA_LIST_ELEM`. A verdict that the proxy never writes is treated as data.
    init(_ bytes: ArraySlice<UInt8>, of collection: String) {
        let attributes = NetlinkAttributes(bytes)
        let key = attributes.nested(NFTA_SET_ELEM_KEY)?.value(NFTA_DATA_VALUE)
        self.init(collection: collection, key: Array(key ?? []))
        guard let data = attributes.nested(NFTA_SET_ELEM_DATA) else { return }
        guard let verdict = data.nested(NFTA_DATA_VERDICT) else {
            self.value = .data(Array(data.value(NFTA_DATA_VALUE) ?? []))
            return
        }
        switch Array(verdict.value(NFTA_VERDICT_CODE) ?? []) {
        case Self.gotoCode: self.value = .goto(verdict.text(NFTA_VERDICT_CHAIN) ?? "")
        case Self.dropCode: self.value = .drop
        case let code: self.value = .data(code)
        }
    }

    init(collection: String, key: [UInt8], value: Value? = nil) {
        self.collection = collection
        self.key = key
        self.value = value
    }

    /// Appends the element to a list of elements.
    func write(to bytes: inout [UInt8], withValue: Bool) {
        bytes.appendAttribute(NFTA_LIST_ELEM, isNested: true) { bytes in
            bytes.appendAttribute(NFTA_SET_ELEM_KEY, isNested: true) {
                $0.appendAttribute(NFTA_DATA_VALUE) { $0 += self.key }
            }
            guard withValue, let value = self.value else { return }
            bytes.appendAttribute(NFTA_SET_ELEM_DATA, isNested: true) { bytes in
                switch value {
                case .data(let data): bytes.appendAttribute(NFTA_DATA_VALUE) { $0 += data }
                case .drop:
                    bytes.appendAttribute(NFTA_DATA_VERDICT, isNested: true) {
                        $0 += Netlink.attribute(NFTA_VERDICT_CODE, bytes: Self.dropCode)
                    }
                case .goto(let chain):
                    bytes.appendAttribute(NFTA_DATA_VERDICT, isNested: true) {
                        $0 += Netlink.attribute(NFTA_VERDICT_CODE, bytes: Self.gotoCode)
                        $0 += Netlink.attribute(NFTA_VERDICT_CHAIN, chain)
                    }
                }
            }
        }
    }
}

extension [UInt8] {
    /// Appends a netlink attribute whose value `write` appends: a multiple of four bytes, and under 64 KiB.
    mutating func appendAttribute(
        _ type: some NetlinkConstant,
        isNested: Bool = false,
        write: (inout [UInt8]) -> Void
    ) {
        let start = self.count
        for _ in 0..<4 { self.append(0) }
        write(&self)
        let flags = isNested ? UInt16(NLA_F_NESTED) : 0
        let header = (UInt16(truncatingIfNeeded: self.count - start), type.netlinkValue | flags)
        self.withUnsafeMutableBytes { $0.storeBytes(of: header, toByteOffset: start, as: (UInt16, UInt16).self) }
    }
}
