internal import NIOCore
internal import Store

/// One object's place in a list, in pieces that need no copy.
struct ListItem {
    /// The field's tag and length.
    let head: [UInt8]
    private(set) var object: ArraySlice<UInt8>
    /// Bytes appended to the object.
    let suffix: [UInt8]

    /// A stored object as it is, with its resource version; nil where it is not stored as protobuf.
    init?(_ stored: StoredValue) {
        guard let raw = StoredEnvelope.places(in: stored.value.span)?.raw else { return nil }
        self.init(stored.value[raw], suffix: StoredEnvelope.resourceVersionSuffix(stored.modRevision))
    }

    /// - Parameter protobuf: the object's bytes.
    init(protobuf: [UInt8]) {
        self.init(protobuf[...], suffix: [])
    }

    /// - Parameter text: the object's JSON, or its entry in a YAML sequence.
    init(text: [UInt8]) {
        self.head = []
        self.object = text[...]
        self.suffix = []
    }

    private init(_ object: ArraySlice<UInt8>, suffix: [UInt8]) {
        self.head = Self.head(count: object.count + suffix.count)
        self.object = object
        self.suffix = suffix
    }

    private static func head(count: Int) -> [UInt8] {
        var head: [UInt8] = []
        head.reserveCapacity(8)
        head.append(UInt8(FieldNumber.List.items << 3 | 2))
        head.appendVarint(UInt64(count))
        return head
    }

    var count: Int { self.head.count + self.object.count + self.suffix.count }

    /// A copy without the spare capacity that an encoder leaves.
    var compacted: ListItem {
        var copy = self
        copy.object = self.object.withUnsafeBufferPointer { Array($0)[...] }
        return copy
    }

    /// The approximate size of its allocations in bytes.
    var allocatedBytes: Int { self.object.capacity + 96 }

    /// The size in bytes of a stored object in a protobuf list; nil if it is not stored as protobuf.
    static func count(of value: Span<UInt8>, revision: Int64) -> Int? {
        guard let place = StoredEnvelope.places(in: value)?.raw else { return nil }
        let count = place.count + StoredEnvelope.resourceVersionSuffixCount(revision)
        let lengthBytes = (count.bitWidth - count.leadingZeroBitCount + 6) / 7
        return 1 + lengthBytes + count
    }

    /// Copies a stored value's object from where it lies to its place in a protobuf list.
    static func write(_ value: Span<UInt8>, revision: Int64, to buffer: inout ByteBuffer) {
        guard let place = StoredEnvelope.places(in: value)?.raw else { return }
        let suffix = StoredEnvelope.resourceVersionSuffix(revision)
        buffer.writeBytes(Self.head(count: place.count + suffix.count))
        buffer.writeBytes(value.extracting(place).bytes)
        buffer.writeBytes(suffix)
    }
}
