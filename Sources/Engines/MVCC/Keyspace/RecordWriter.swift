/// Writes a stored form into a buffer that was sized for it.
struct RecordWriter: ~Copyable {
    private let buffer: UnsafeMutableRawBufferPointer
    private(set) var position = 0

    /// Writes into `buffer`, which must be as large as what is written.
    init(_ buffer: UnsafeMutableRawBufferPointer) {
        self.buffer = buffer
    }

    mutating func write(_ byte: UInt8) {
        self.buffer[self.position] = byte
        self.position += 1
    }

    mutating func write(bigEndian number: some FixedWidthInteger) {
        let size = number.bitWidth / 8
        self.buffer.storeBytes(of: number.bigEndian, toByteOffset: self.position, as: type(of: number))
        self.position += size
    }

    mutating func write(varint number: UInt64) {
        Varint.write(number) { self.write($0) }
    }

    mutating func write(_ bytes: [UInt8]) {
        UnsafeMutableRawBufferPointer(rebasing: self.buffer[self.position..<self.position + bytes.count])
            .copyBytes(from: bytes)
        self.position += bytes.count
    }

    /// Returns the bytes that `fill` writes. It must write exactly `count` bytes.
    static func bytes(_ count: Int, _ fill: (inout RecordWriter) -> Void) -> [UInt8] {
        [UInt8](unsafeUninitializedCapacity: count) { buffer, initialized in
            var writer = RecordWriter(UnsafeMutableRawBufferPointer(buffer))
            fill(&writer)
            precondition(writer.position == count, "wrote \(writer.position) of \(count) bytes")
            initialized = writer.position
        }
    }
}
