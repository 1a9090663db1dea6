internal import Linux
package import NodeConfiguration
package import NodeState
internal import StateFiles

/// The scheduled backups that a node has made of its present store. Only these count, and only these are pruned: a
/// file's name says neither which store it is of, nor that it is whole, nor, with a wrong clock, how old it is.
///
/// A list in the backups' directory has them in the order in which they were made. Its name ends with a random mark
/// that lies in the store's directory, so a store that is new, emptied or restored begins another series. Its methods
/// block.
package struct BackupSeries: Sendable {
    let directory: String
    private let layout: ClusterLayout
    private let node: String
    let mark: NodeStateFile<[String]>

    package init(_ options: ClusterOptions, directory: String) {
        self.directory = directory
        self.node = options.nodeName
        self.layout = ClusterLayout(options)
        self.mark = self.layout.file(Self.markPath(options), formerly: .list())
    }

    /// Makes the next scheduled backup the first of another series, so that those of data that have gone back do not
    /// displace the newer ones. A store that is set aside takes its mark along, and needs no such call.
    package static func end(of options: ClusterOptions) throws { try Files.remove(Self.markPath(options)) }

    /// Returns a number that changes when a directory is made anew, or its disk is replaced or not mounted; 0 if there
    /// is no such directory. The inode would not do alone, since the roots of all ext4 file systems have the same one.
    package static func fingerprint(of directory: String) -> UInt64 {
        (Files.identity(of: directory)?.inode ?? 0) &+ (Files.birthNanoseconds(of: directory) ?? 0)
    }

    private static func markPath(_ options: ClusterOptions) -> String {
        let layout = ClusterLayout(options)
        return options.runsStore ? "\(layout.store)/backup-series" : "\(layout.lastBackup.path).series"
    }

    /// The list; nil until the series has begun. If the mark or the list is damaged, its backups count as others.
    private var list: NodeStateFile<[BackupEntry]>? {
        self.mark.readOrEmpty().first.flatMap { UInt64($0) }.map(self.list)
    }

    func list(_ mark: UInt64) -> NodeStateFile<[BackupEntry]> {
        self.layout.file("\(self.directory)/.series-\(mark)", formerly: .list())
    }

    /// The backups whose files are still there and have their size, the newest last.
    package var entries: [BackupEntry] {
        (self.list?.readOrEmpty() ?? []).filter { entry in
            let isNamedRight = !BackupSchedule.backups(among: [entry.name], node: self.node).isEmpty
            return isNamedRight && self.sizeBytes(of: entry.name) == entry.sizeBytes
        }
    }

    /// The files that are named like this node's backups, the newest last.
    var files: [(seconds: Int64, name: String)] {
        BackupSchedule.backups(among: (try? Files.names(in: self.directory)) ?? [], node: self.node)
    }

    /// A sentence about the `files` that are not of the series; nil for none.
    package var noteOnOthers: String? { self.note(on: self.files, besides: self.entries) }

    /// Returns the `noteOnOthers` for a caller that has read both lists.
    func note(on files: [(seconds: Int64, name: String)], besides entries: [BackupEntry]) -> String? {
        let own = Set(entries.map(\.name))
        let sizes = files.filter { !own.contains($0.name) }.compactMap { self.sizeBytes(of: $0.name) }
        guard !sizes.isEmpty else { return nil }
        let mebibytes = sizes.reduce(0, &+) >> 20
        return "\(self.directory) has \(sizes.count) other backup\(sizes.count == 1 ? "" : "s") "
            + "(\(mebibytes) MiB), which the schedule never deletes"
    }

    /// Adds a backup. This comes before its file gets its name, so that no interruption leaves one outside the series.
    package func add(_ entry: BackupEntry) throws {
        let list = try self.list ?? self.begin()
        // An external etcd whose revision has gone back has been emptied or restored.
        try list.write(self.entries.filter { $0.revision <= entry.revision } + [entry])
    }

    /// Deletes the backups that newer ones have displaced.
    package func prune(keeping retention: Int) throws {
        for entry in Self.displaced(among: self.entries, retention: retention) {
            try Files.remove("\(self.directory)/\(entry.name)")
        }
    }

    /// Returns all but the newest backups, and but the last one that has the volumes of each disk.
    static func displaced(among entries: [BackupEntry], retention: Int) -> [BackupEntry] {
        let withVolumes = entries.filter { $0.volumesFingerprint != 0 }
        let lastWithVolumes = Dictionary(withVolumes.map { ($0.volumesFingerprint, $0) }) { $1 }
        return entries.dropLast(retention).filter { lastWithVolumes[$0.volumesFingerprint] != $0 }
    }

    private func begin() throws -> NodeStateFile<[BackupEntry]> {
        let mark = UInt64.random(in: 0 ... .max)
        try self.mark.write(["\(mark)"])
        return self.list(mark)
    }

    private func sizeBytes(of name: String) -> Int64? { (try? FileStatus("\(self.directory)/\(name)"))?.size }
}
