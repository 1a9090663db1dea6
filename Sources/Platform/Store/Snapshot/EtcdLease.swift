/// leasepb.Lease, which etcd's services do not show: 1 ID, 2 TTL, 3 RemainingTTL, all varints.
struct EtcdLease: Hashable, Sendable {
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
            switch field.tag {
            case 0x08: self.id = Int64(bitPattern: field.value)
            case 0x10: self.timeToLive = Int64(bitPattern: field.value)
            case 0x18: self.remaining = Int64(bitPattern: field.value)
            default: return nil
            }
        }
        guard cursor.isAtEnd else { return nil }
    }

    func encoded() -> [UInt8] {
        var bytes: [UInt8] = []
        let fields = [(UInt8(0x08), self.id), (0x10, self.timeToLive), (0x18, self.remaining)]
        for (tag, number) in fields where number != 0 {
            bytes.append(tag)
            bytes.appendVarint(UInt64(bitPattern: number))
        }
        return bytes
    }
}
