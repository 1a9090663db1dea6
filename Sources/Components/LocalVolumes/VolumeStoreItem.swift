internal import Linux
internal import RPC
internal import StateFiles
internal import VolumeCopies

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
        guard VolumeCopy.isPlain(id), (1...Self.idBytesMax).contains(id.utf8.count), !id.hasPrefix(".") else {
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

    private var file: NodeStateFile<VolumeRecord> {
        NodeStateFile(path: self.recordPath, former: VolumeRecord.formerFormat)
    }

    /// Nil if it does not exist. Blocking.
    func record() throws -> VolumeRecord? {
        do {
            return try self.file.read()
        } catch let error as StateFileError {
            throw GRPCStatus(.internal, "\(error)")
        }
    }

    /// Returns the record, or one of an unknown generation in place of a damaged or missing one. Blocking.
    func usableRecord() throws -> VolumeRecord {
        let blank = VolumeRecord(sizeBytes: 0, created: 0, generation: VolumeCopy.unknownGeneration)
        do {
            return try self.file.read() ?? blank
        } catch let error as StateFileError where error.code == .damaged {
            return blank
        }
    }

    /// Returns the item's record, and throws if the item does not exist. Blocking.
    func requiredRecord() throws -> VolumeRecord {
        guard let record = try self.record() else {
            throw GRPCStatus(.notFound, "\(self.title) does not exist: there is no \(self.recordPath)")
        }
        return record
    }

    func save(_ record: VolumeRecord) throws { try self.file.write(record) }
}
