/// References to a read's values in the mapped file. Each is copied once, into a response whose size is known
/// beforehand.
struct EtcdStoredValues {
    /// The field tag that, with the length, precedes each value in a response.
    private static let tag = UInt8(FieldNumber.RangeResponse.kvs << 3 | 2)

    // SAFETY: a record that a view has shown stays where it is in the mapped file for as long as the view is open.
    private var values: [UnsafeRawBufferPointer] = []
    private var written = 0
    /// The values' encoded size in a response, in bytes.
    private(set) var encodedCount = 0

    /// Adds a value that a view shows. The view must stay open until all are written.
    mutating func append(_ value: Span<UInt8>) {
        value.withUnsafeBytes { self.values.append($0) }
        self.encodedCount += Self.encodedCount(value.count)
    }

    /// The encoded size of the next values that fit in `limit` bytes, at least one value; 0 when all are written.
    func prefixCount(upTo limit: Int) -> Int {
        var count = 0
        for value in self.values[self.written...] {
            let next = Self.encodedCount(value.count)
            if count > 0, count + next > limit { break }
            count += next
        }
        return count
    }

    /// Writes the next values, as the `kvs` of a response, which take exactly `count` bytes.
    mutating func write(first count: Int, into target: UnsafeMutableRawBufferPointer) {
        precondition(count <= target.count, "there is room for what is written")
        var position = 0
        while position < count, self.written < self.values.count {
            let value = self.values[self.written]
            self.written += 1
            target[position] = Self.tag
            position += 1
            Varint.write(UInt64(value.count)) { byte in
                target[position] = byte
                position += 1
            }
            UnsafeMutableRawBufferPointer(rebasing: target[position..<position + value.count]).copyMemory(from: value)
            position += value.count
        }
    }

    private static func encodedCount(_ length: Int) -> Int {
        1 + Varint.size(of: UInt64(length)) + length
    }
}
