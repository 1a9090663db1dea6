internal import Archives
package import ClusterPKI
internal import Core
package import Linux
internal import LocalVolumes
internal import NodeConfiguration
package import NodeState
internal import Reporting
internal import Settings
internal import Store

/// A backup of which every byte has been verified: a tar archive, readable only by root, of all that a node cannot
/// recreate. It may be an `AgeFile`.
///
///     node-flags     the control plane's flags; of a worker, only its role and its name
///     pki/…          the `SharedKeys`, unless it is of a worker
///     store-members  the other control planes, each with its name and the URL of its store, if there are any
///     store.db       a snapshot in etcd's format, which ends with its own SHA-256, unless it is of a worker
///     volumes/N      a tar archive of volumes, cut into parts because its size is not known beforehand
///     volume-names   the items in that archive, if any: those of the node's `VolumeDirectory`, and those of other
///                    local nodes after `.nodes/NAME/`
///     SHA256SUMS     of all files but the snapshot, as sha256sum(1) writes it
package struct BackupFile {
    static let flagsName = "node-flags"
    static let sumsName = "SHA256SUMS"
    static let snapshotName = "store.db"
    static let membersName = "store-members"
    static let volumeListName = "volume-names"
    static let partPrefix = "volumes/"
    /// The directory and the file that an item consists of.
    static let dataName = "data"
    static let recordName = "record"
    private static let nodesName = ".nodes"

    /// The settings of the node that made the backup.
    let record: NodeRecord
    /// The other control planes at the time of the backup.
    package let peers: [KnownMember]
    /// The keys and the store's revision; nil in the backup of a worker.
    package let cluster: (keys: SharedKeys, revision: Int64)?
    /// The reason why volumes that the backup lists cannot be restored from it; nil if all can.
    let volumeDefect: String?
    /// The items that can be restored, by their paths in the volumes' archive.
    private let items: [String]
    package let path: String
    private let key: BackupKey?

    /// The name of the node that made the backup.
    package var nodeName: String { self.record.settings[\.node.$name] ?? "" }

    /// Reads a backup to its end. Throws an error that says what is wrong with it.
    /// - Parameters:
    ///   - snapshot: an empty file, which receives the store's snapshot; nil for the backup of a worker.
    ///   - hashesSnapshot: false if the caller loads the snapshot, which checks its pages and its hash.
    package init(path: String, key: BackupKey?, snapshot: Descriptor?, hashesSnapshot: Bool = true) throws {
        self = try BackupReader.reading(path, key: key, snapshot: snapshot) {
            try BackupFile(path: path, key: key, reader: $0) {
                try Self.revision(of: snapshot, checksHash: hashesSnapshot)
            }
        }
    }

    private init(path: String, key: BackupKey?, reader: BackupReader, revision: () throws -> Int64) throws {
        // If the file itself is damaged, `finish` throws. Otherwise its store can be restored without the volumes.
        let found = Result { try Self.itemParts(in: reader) }
        let texts = try reader.finish()
        let listed = Set((texts[Self.volumeListName] ?? "").split(separator: "\n").map(String.init))
        let parts = (try? found.get()) ?? []
        let items = listed.filter { parts.isSuperset(of: ["\($0)/\(Self.dataName)", "\($0)/\(Self.recordName)"]) }
        let lacking = listed.subtracting(items).sorted()
        if case .failure(let error) = found {
            self.volumeDefect = "its volumes cannot be read: \(error)"
        } else {
            self.volumeDefect = lacking.isEmpty ? nil : "it lacks the data of \(lacking.abridged)"
        }
        let record = NodeRecord(text: texts[Self.flagsName] ?? "")
        self.cluster = record.role == .worker ? nil : (try Self.keys(in: texts), try revision())
        self.record = record
        self.peers = (texts[Self.membersName] ?? "").parts("\n").compactMap(KnownMember.init(line:))
        self.items = items.sorted()
        self.path = path
        self.key = key
    }

    /// True if a file says that it is the backup of a worker. Only its beginning is read.
    package static func isOfWorker(_ path: String, key: BackupKey?) throws -> Bool {
        try BackupReader.reading(path, key: key) { try $0.leadingRecord().role == .worker }
    }

    /// True if a file is empty or begins as a backup does, so that another backup may replace it.
    package static func isReplaceable(_ path: String) throws -> Bool {
        // The first entry's name may follow an extended header.
        let start = try Descriptor(path: path, .readOnly).read(upTo: 2048)
        return try start.isEmpty || start.firstRange(of: Array("\(Self.flagsName)\0".utf8)) != nil
            || AgeFile.isEncrypted(path)
    }

    /// The warning to print if the backup's encryption protects nothing.
    package var keyWarning: String? { self.key?.warning(about: self.path).map { "\($0)." } }

    /// Returns all that would be lost if a node depended on this backup, although its sums are right.
    package func defects() async -> [String] {
        [await self.cluster?.keys.defect(), self.volumeDefect].compactMap(\.self)
    }

    // MARK: Volumes

    /// The beginning of the paths of a node's items, in a backup that `maker` has made.
    static func prefix(of node: String, maker: String) -> String { node == maker ? "" : "\(Self.nodesName)/\(node)/" }

    /// The names of the nodes that have items in the backup.
    package var nodesWithVolumes: [String] { Set(self.items.map(self.node)).sorted() }

    /// The content in words, such as "revision 7 and 2 volumes of the node a".
    /// - Parameter countsNoVolumes: true to say so if there are no volumes.
    package func summary(countsNoVolumes: Bool) -> String {
        let nodes = self.items.isEmpty ? [self.nodeName] : self.nodesWithVolumes
        let count = nodes.flatMap(self.volumes).count { !VolumeDirectory.isSnapshot($0) }
        let owners = "node\(nodes.count == 1 ? "" : "s") \(nodes.joined(separator: ", "))"
        let volumes = "\(count) volume\(count == 1 ? "" : "s") of the \(owners)"
        guard let revision = self.cluster?.revision else { return volumes }
        return "revision \(revision)" + (self.items.isEmpty && !countsNoVolumes ? "" : " and \(volumes)")
    }

    /// Returns a node's volumes and snapshots, as its `VolumeDirectory` names them.
    package func volumes(of node: String) -> [String] {
        let prefix = Self.prefix(of: node, maker: self.nodeName)
        return self.items.filter { self.node(of: $0) == node }.map { String($0.trimmingPrefix(prefix)) }
    }

    /// Extracts some of a node's items into a directory, which has an empty one for each.
    /// - Returns: the items that could not be written, of which nothing is left, and the first extended attribute that
    ///   the file system has refused.
    package func unpack(_ items: [String], of node: String, in directory: String) throws
        -> (failures: [String: any Error], refusedAttribute: SyscallError?)
    {
        // Nothing else of an item is taken, since the driver would follow a link that was planted beside these.
        let paths = items.flatMap { ["\($0)/\(Self.dataName)", "\($0)/\(Self.recordName)"] }
        let prefix = Self.prefix(of: node, maker: self.nodeName)
        let unpacker = try TreeUnpacker(into: directory, trees: Dictionary(paths.map { (prefix + $0, $0) }) { $1 })
        var failures: [String: any Error] = [:]
        func fail(_ item: String, with error: any Error) throws {
            failures[item] = failures[item] ?? error
            // If it has filled the disk, the others need its room.
            try Files.removeTree("\(directory)/\(item)")
        }
        try BackupReader.reading(self.path, key: self.key) { reader in
            try reader.withVolumes { archive in
                try unpacker.unpack(archive) { try fail(Files.parent(String($0.trimmingPrefix(prefix))), with: $1) }
            }
            _ = try reader.finish()
        }
        for item in items where Files.kind(of: "\(directory)/\(item)/\(Self.recordName)") != .file {
            try fail(item, with: BootstrapError(.file, "its record is no regular file"))
        }
        return (failures, unpacker.refusedAttribute)
    }

    private func node(of item: String) -> String {
        let names = item.split(separator: "/")
        return names.count > 2 && names[0] == Self.nodesName ? String(names[1]) : self.nodeName
    }

    /// Reads the volumes' archive, and returns the paths of the items' data and records.
    private static func itemParts(in reader: BackupReader) throws -> Set<String> {
        var parts: Set<String> = []
        try reader.withVolumes { archive in
            while let entry = try archive.next() {
                let names = entry.path.split(separator: "/").map(String.init)
                let kind: ArchiveEntry.Kind = names.last == Self.dataName ? .directory : .file
                if entry.kind == kind, Self.isItemPart(names) { parts.insert(names.joined(separator: "/")) }
            }
        }
        return parts
    }

    /// True for the names of a path that lies directly in an item. A snapshot lies one directory deeper than a volume.
    private static func isItemPart(_ names: [String]) -> Bool {
        let own = names.dropFirst(names.first == Self.nodesName ? 2 : 0)
        return own.count == (VolumeDirectory.isSnapshot(own.joined(separator: "/")) ? 3 : 2)
    }

    private static func keys(in texts: [String: String]) throws -> SharedKeys {
        guard let keys = SharedKeys({ texts["pki/\($0)"] }) else {
            throw BootstrapError(.file, "it lacks the cluster's keys")
        }
        return keys
    }

    private static func revision(of snapshot: Descriptor?, checksHash: Bool) throws -> Int64 {
        guard let snapshot, try snapshot.size() > 0 else { throw BootstrapError(.file, "it lacks the store") }
        // The file may have no name.
        defer { withExtendedLifetime(snapshot) {} }
        guard checksHash else { return try SnapshotStatus.revision(at: snapshot.procPath) }
        return try SnapshotStatus(path: snapshot.procPath, checksHash: true).revision
    }
}
