/// Writes the fields of etcd's hottest answers as protobuf. Zero is written as absence, as proto3 says.
///
/// Field numbers must be below 16, so that each tag is one byte.
struct EtcdFieldWriter {
    private(set) var bytes: [UInt8] = []

    init(capacity: Int = 64) {
        self.bytes.reserveCapacity(capacity)
    }

    mutating func write(_ number: Int, _ value: UInt64) {
        guard value != 0 else { return }
        self.bytes.append(UInt8(number << 3))
        self.bytes.appendVarint(value)
    }

    mutating func write(_ number: Int, _ value: Int64) {
        self.write(number, UInt64(bitPattern: value))
    }

    mutating func write(_ number: Int, _ value: Bool) {
        self.write(number, value ? 1 : 0 as UInt64)
    }

    /// Writes a nested message, even if it is empty.
    mutating func write(_ number: Int, message: [UInt8]) {
        self.writePrefix(number, count: message.count)
        self.bytes.append(contentsOf: message)
    }

    /// Writes the tag and length prefix for a message of `count` bytes.
    mutating func writePrefix(_ number: Int, count: Int) {
        self.bytes.append(UInt8(number << 3 | 2))
        self.bytes.appendVarint(UInt64(count))
    }
}
