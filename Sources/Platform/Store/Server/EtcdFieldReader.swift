/// Reads the fields of a protobuf message in order, with bounds checks. Its methods return nil for input that they
/// cannot read.
struct EtcdFieldReader {
    private let bytes: [UInt8]
    private var position: Int
    private let end: Int

    init(_ bytes: [UInt8]) {
        self.init(bytes, 0..<bytes.count)
    }

    private init(_ bytes: [UInt8], _ range: Range<Int>) {
        self.bytes = bytes
        self.position = range.lowerBound
        self.end = range.upperBound
    }

    var isAtEnd: Bool { self.position == self.end }

    /// Reads a varint: a field's tag or a number. It has nine bytes at most, so it fits an `Int64`.
    mutating func number() -> UInt64? {
        Varint.read(at: &self.position, end: min(self.end, self.position + 9)) { self.bytes[$0] }
    }

    mutating func flag() -> Bool? {
        switch self.number() {
        case 0: false
        case 1: true
        default: nil
        }
    }

    mutating func field() -> [UInt8]? {
        self.stretch().map { Array(self.bytes[$0]) }
    }

    /// A message within this one.
    mutating func message() -> EtcdFieldReader? {
        self.stretch().map { EtcdFieldReader(self.bytes, $0) }
    }

    private mutating func stretch() -> Range<Int>? {
        guard let count = self.number(), count <= UInt64(self.end - self.position) else { return nil }
        let start = self.position
        self.position += Int(count)
        return start..<self.position
    }
}
