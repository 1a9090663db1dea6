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

    /// `NFT_GOTO`; `NF_DROP` is 0.
    private static let gotoCode: [UInt8] = [0xFF, 0xFF, 0xFF, 0xFC]

    /// Parses the attributes of an `NFTA_LIST_ELEM`. A verdict that the proxy never writes is treated as data.
    init(_ bytes: ArraySlice<UInt8>, of collection: String) {
        let attributes = NetlinkAttributes(bytes)
        self.init(collection: collection, key: Array(attributes.nested(1)?.value(1) ?? []))
        guard let data = attributes.nested(2) else { return }
        guard let verdict = data.nested(2) else {
            self.value = .data(Array(data.value(1) ?? []))
            return
        }
        switch Array(verdict.value(1) ?? []) {
        case Self.gotoCode: self.value = .goto(verdict.text(2) ?? "")
        case [0, 0, 0, 0]: self.value = .drop
        case let code: self.value = .data(code)
        }
    }

    init(collection: String, key: [UInt8], value: Value? = nil) {
        self.collection = collection
        self.key = key
        self.value = value
    }

    /// Appends the `NFTA_LIST_ELEM`: `NFTA_SET_ELEM_KEY` and `_DATA`, each with an `NFTA_DATA_VALUE` or `_VERDICT`.
    func write(to bytes: inout [UInt8], withValue: Bool) {
        bytes.appendAttribute(1, isNested: true) { bytes in
            bytes.appendAttribute(1, isNested: true) { $0.appendAttribute(1) { $0 += self.key } }
            guard withValue, let value = self.value else { return }
            bytes.appendAttribute(2, isNested: true) { bytes in
                switch value {
                case .data(let data): bytes.appendAttribute(1) { $0 += data }
                case .drop: bytes.appendAttribute(2, isNested: true) { $0 += Netlink.attribute(1, 0) }
                case .goto(let chain):
                    bytes.appendAttribute(2, isNested: true) {
                        $0 += Netlink.attribute(1, bytes: Self.gotoCode) + Netlink.attribute(2, chain)
                    }
                }
            }
        }
    }
}

extension NetlinkAttributes {
    /// The value of the first attribute of a type.
    func value(_ type: UInt16) -> ArraySlice<UInt8>? { self.first { $0.type == type }?.value }

    /// The attributes within the first one of a type.
    func nested(_ type: UInt16) -> NetlinkAttributes? { self.value(type).map(NetlinkAttributes.init) }
}

extension [UInt8] {
    /// Appends a netlink attribute whose value `write` appends: a multiple of four bytes, and under 64 KiB.
    mutating func appendAttribute(_ type: UInt16, isNested: Bool = false, write: (inout [UInt8]) -> Void) {
        let start = self.count
        for _ in 0..<4 { self.append(0) }
        write(&self)
        let header = (UInt16(truncatingIfNeeded: self.count - start), isNested ? type | 0x8000 : type)
        self.withUnsafeMutableBytes { $0.storeBytes(of: header, toByteOffset: start, as: (UInt16, UInt16).self) }
    }
}
