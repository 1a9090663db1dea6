internal import Linux
internal import RPC

/// A volume or a snapshot on the disk, whether it exists or not. It exists from the moment its record does.
struct VolumeStoreItem: Hashable, Sendable {
    enum Kind: String, Sendable {
        case volume, snapshot
    }

    private static let idBytesMax = 128

    let kind: Kind
    let id: String
    let directory: String

    /// Throws for an ID that is not a plain file name, and so could refer to another path.
    init(_ kind: Kind, id: String, root: String) throws(GRPCStatus) {
        let isPlain = id.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_.".contains($0)) }
        guard isPlain, (1...Self.idBytesMax).contains(id.utf8.count), !id.hasPrefix(".") else {
            throw GRPCStatus(.invalidArgument, "\"\(id.prefix(Self.idBytesMax))\" is not a valid \(kind) name")
        }
        self.kind = kind
        self.id = id
        self.directory = kind == .volume ? "\(root)/\(id)" : "\(root)/.snapshots/\(id)"
    }

    /// The directory that pods get.
    var data: String { "\(self.directory)/data" }
    var recordPath: String { "\(self.directory)/record" }
    /// The file that keeps pods from a volume while it is moved to another node.
    var sealPath: String { "\(self.directory)/sealed" }
    /// Its kind and ID, for messages and records.
    var title: String { "\(self.kind) \(self.id)" }

    /// Nil if it does not exist. Blocking.
    func record() throws -> VolumeRecord? {
        let bytes: [UInt8]
        do {
            bytes = try Files.read(self.recordPath, upTo: 4096)
        } catch {
            if error.isNotFound { return nil }
            throw error
        }
        guard let record = VolumeRecord(text: String(decoding: bytes, as: UTF8.self)) else {
            throw GRPCStatus(.internal, "\(self.recordPath) is damaged")
        }
        return record
    }

    /// Returns the item's record, and throws if the item does not exist. Blocking.
    func requiredRecord() throws -> VolumeRecord {
        guard let record = try self.record() else {
            throw GRPCStatus(.notFound, "\(self.title) does not exist: there is no \(self.recordPath)")
        }
        return record
    }

    func save(_ record: VolumeRecord) throws { try Files.replace(self.recordPath, with: Array(record.text.utf8)) }
}
