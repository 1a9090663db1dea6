internal import DNSMessages

/// A name as it is sent, in lower case and without the root: each label follows its length (RFC 1035 §3.1).
struct WireName: Hashable, Sendable {
    var bytes: [UInt8] = []

    func hash(into hasher: inout Hasher) {
        self.bytes.withUnsafeBytes { hasher.combine(bytes: $0) }
    }

    /// The number of labels below `zone`; nil for a name outside of it.
    func depth(below zone: WireName) -> Int? {
        let end = self.bytes.count - zone.bytes.count
        var offset = 0
        var depth = 0
        while offset < end {
            offset = offset + 1 + Int(self.bytes[offset])
            depth = depth + 1
        }
        return offset == end && self.has(zone, at: offset) ? depth : nil
    }

    /// The name with a dot after each label. A byte that no host name has becomes `?`.
    var text: String {
        let labels = (0..<(self.depth(below: WireName()) ?? 0)).map { index in
            self.label(index).map { (0x21...0x7E).contains($0) && $0 != UInt8(ascii: ".") ? $0 : UInt8(ascii: "?") }
        }
        return String(decoding: Array(labels.joined(separator: [UInt8(ascii: ".")])), as: UTF8.self) + "."
    }

    /// True if these labels begin at an offset.
    func has(_ labels: WireName, at offset: Int) -> Bool {
        offset + labels.bytes.count <= self.bytes.count
            && labels.bytes.indices.allSatisfy { self.bytes[offset + $0] == labels.bytes[$0] }
    }

    /// The offset of a label; the first has index 0.
    func offset(ofLabel index: Int) -> Int {
        (0..<index).reduce(0) { offset, _ in offset + 1 + Int(self.bytes[offset]) }
    }

    /// The bytes of a label, without its length.
    func label(_ index: Int) -> ArraySlice<UInt8> {
        let start = self.offset(ofLabel: index)
        return self.bytes[start + 1..<start + 1 + Int(self.bytes[start])]
    }
}

extension WireName {
    init(_ name: DNSName) {
        self.bytes = name.lowercasedLabels.flatMap { [UInt8($0.count)] + $0 }
    }

    /// Reads `a.example.org`; nil when it is no name.
    init?(_ text: String) {
        guard let name = DNSName(text) else { return nil }
        self.init(name)
    }

    /// Creates a name from a constant in the source code, which is known to be valid.
    init(known text: String) {
        self = WireName(text) ?? WireName()
    }
}

extension [UInt8] {
    /// Appends a number in network byte order.
    mutating func append(number: some FixedWidthInteger) {
        Swift.withUnsafeBytes(of: number.bigEndian) { self.append(contentsOf: $0) }
    }

    /// The 16 bits at an offset, in network byte order.
    subscript(number offset: Int) -> UInt16 {
        get { UInt16(self[offset]) << 8 | UInt16(self[offset + 1]) }
        set {
            self[offset] = UInt8(newValue >> 8)
            self[offset + 1] = UInt8(newValue & 0xFF)
        }
    }
}
