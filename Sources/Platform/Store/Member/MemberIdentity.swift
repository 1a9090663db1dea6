internal import MVCC
internal import Storage

/// A member's identity, determined once and kept in its own file in the data directory: member ID and cluster ID, 8
/// bytes each, and the CRC-32C of both. All big-endian.
struct MemberIdentity: Hashable, Sendable {
    private static let name = "identity"
    private static let size = 20

    var member: UInt64
    var cluster: UInt64

    init(member: UInt64, cluster: UInt64) {
        self.member = member
        self.cluster = cluster
    }

    /// Returns random IDs for a single-member cluster.
    static func drawn() -> MemberIdentity {
        MemberIdentity(member: .random(in: 1 ... .max), cluster: .random(in: 1 ... .max))
    }

    /// True if the directory is a member's data directory.
    static func isThere(in disk: PosixDisk) throws(StorageError) -> Bool { try disk.names().contains(Self.name) }

    /// Reads the identity; nil in a directory that has none yet.
    init?(in disk: PosixDisk) throws(StorageError) {
        guard try Self.isThere(in: disk) else { return nil }
        let bytes = try disk.open(Self.name).read(at: 0, count: Self.size + 1)
        guard bytes.count == Self.size, bytes.suffix(4) == Self.checksum(bytes.prefix(16))[...] else {
            throw StorageError(.corrupt, "\(disk.path)/\(Self.name) is damaged")
        }
        self.member = bytes.span.bigEndian64(at: 0)
        self.cluster = bytes.span.bigEndian64(at: 8)
    }

    /// Durably writes the identity.
    func store(in disk: PosixDisk) throws(StorageError) {
        var bytes: [UInt8] = []
        bytes.append(bigEndian: self.member)
        bytes.append(bigEndian: self.cluster)
        bytes += Self.checksum(bytes[...])
        let file = try disk.open(Self.name + ".new")
        try file.write(bytes, at: 0)
        try file.sync()
        try disk.rename(Self.name + ".new", to: Self.name)
        try disk.sync()
    }

    private static func checksum(_ bytes: ArraySlice<UInt8>) -> [UInt8] {
        var sum = StreamChecksum()
        sum.add(Array(bytes))
        var encoded: [UInt8] = []
        encoded.append(bigEndian: sum.value)
        return encoded
    }
}
