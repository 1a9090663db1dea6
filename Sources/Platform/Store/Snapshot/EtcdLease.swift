/// leasepb.Lease, which etcd's services do not show, so that Protos/ does not declare it.
struct EtcdLease: Hashable, Sendable {
    /// The numbers of the fields, all of which are varints.
    private enum Field {
        static let id = 1
        static let timeToLive = 2
        static let remaining = 3
    }

    var id: Int64
    /// The granted TTL in seconds.
    var timeToLive: Int64

    /// The seconds that remained at the last checkpoint; 0 means the full TTL.
    var remaining: Int64

    init(id: Int64, timeToLive: Int64, remaining: Int64 = 0) {
        self.id = id
        self.timeToLive = timeToLive
        self.remaining = remaining
    }

    /// Reads the stored form; nil if it is broken.
    init?(_ bytes: Span<UInt8>) {
        self.init(id: 0, timeToLive: 0)
        var cursor = ProtobufCursor(0..<bytes.count)
        while let field = cursor.next(in: bytes) {
            guard field.isVarint else { return nil }
            switch field.number {
            case Field.id: self.id = Int64(bitPattern: field.value)
            case Field.timeToLive: self.timeToLive = Int64(bitPattern: field.value)
            case Field.remaining: self.remaining = Int64(bitPattern: field.value)
            default: return nil
            }
        }
        guard cursor.isAtEnd else { return nil }
    }

    func encoded() -> [UInt8] {
        var writer = EtcdFieldWriter()
        writer.write(Field.id, self.id)
        writer.write(Field.timeToLive, self.timeToLive)
        writer.write(Field.remaining, self.remaining)
        return writer.bytes
    }
}
