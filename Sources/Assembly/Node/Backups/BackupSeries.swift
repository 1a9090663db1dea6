internal import Linux
package import NodeConfiguration
internal import NodeState
internal import Supervision

/// The scheduled backups that a node has made of its present store. Only these count, and only these are pruned: a
/// file's name says neither which store it is of, nor that it is whole, nor, with a wrong clock, how old it is.
///
/// A list in the backups' directory has them in the order in which they were made. Its name ends with a random mark
/// that lies in the store's directory, so a store that is new, emptied or restored begins another series. Its methods
/// block.
package struct BackupSeries: Sendable {
    /// One backup, which has been verified.
    package struct Entry: Hashable, Sendable {
        package var name: String
        package var seconds: Int64
        var sizeBytes: Int64
        /// The store's revision; 0 on a worker.
        var revision: Int64
        /// The `fingerprint` of the volumes' directory; 0 without volumes.
        var volumesFingerprint: UInt64

        package init(name: String, seconds: Int64, sizeBytes: Int64, revision: Int64, volumesFingerprint: UInt64) {
            self.name = name
            self.seconds = seconds
            self.sizeBytes = sizeBytes
            self.revision = revision
            self.volumesFingerprint = volumesFingerprint
        }
    }

    let directory: String
    private let node: String
    private let mark: SavedLines

    package init(_ options: ClusterOptions, directory: String) {
        self.directory = directory
        self.node = options.nodeName
        self.mark = SavedLines(path: Self.markPath(options))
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

    /// The list; nil until the series has begun.
    private var list: SavedLines? { self.mark.lines.first.flatMap { UInt64($0) }.map(self.list) }

    private func list(_ mark: UInt64) -> SavedLines { SavedLines(path: "\(self.directory)/.series-\(mark)") }

    /// The backups whose files are still there and have their size, the newest last.
    package var entries: [Entry] {
        (self.list?.lines ?? []).compactMap(Entry.init).filter { entry in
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
    func note(on files: [(seconds: Int64, name: String)], besides entries: [Entry]) -> String? {
        let own = Set(entries.map(\.name))
        let sizes = files.filter { !own.contains($0.name) }.compactMap { self.sizeBytes(of: $0.name) }
        guard !sizes.isEmpty else { return nil }
        let mebibytes = sizes.reduce(0, &+) >> 20
        return "\(self.directory) has \(sizes.count) other backup\(sizes.count == 1 ? "" : "s") "
            + "(\(mebibytes) MiB), which the schedule never deletes"
    }

    /// Adds a backup. This comes before its file gets its name, so that no interruption leaves one outside the series.
    package func add(_ entry: Entry) throws {
        let list = try self.list ?? self.begin()
        // An external etcd whose revision has gone back has been emptied or restored.
        try list.write((self.entries.filter { $0.revision <= entry.revision } + [entry]).map(\.line))
    }

    /// Deletes the backups that newer ones have displaced.
    package func prune(keeping retention: Int) throws {
        for entry in Self.displaced(among: self.entries, retention: retention) {
            try Files.remove("\(self.directory)/\(entry.name)")
        }
    }

    /// Returns all but the newest backups, and but the last one that has the volumes of each disk.
    static func displaced(among entries: [Entry], retention: Int) -> [Entry] {
        let withVolumes = entries.filter { $0.volumesFingerprint != 0 }
        let lastWithVolumes = Dictionary(withVolumes.map { ($0.volumesFingerprint, $0) }) { $1 }
        return entries.dropLast(retention).filter { lastWithVolumes[$0.volumesFingerprint] != $0 }
    }

    private func begin() throws -> SavedLines {
        let mark = UInt64.random(in: 0 ... .max)
        try self.mark.write(["\(mark)"])
        return self.list(mark)
    }

    private func sizeBytes(of name: String) -> Int64? { (try? FileStatus("\(self.directory)/\(name)"))?.size }
}

extension BackupSeries.Entry {
    fileprivate var line: String {
        "\(self.name) \(self.seconds) \(self.sizeBytes) \(self.revision) \(self.volumesFingerprint)"
    }

    /// Returns nil for a damaged line.
    fileprivate init?(line: String) {
        let words = line.split(separator: " ").map(String.init)
        guard words.count == 5, let seconds = Int64(words[1]), let size = Int64(words[2]),
            let revision = Int64(words[3]), let fingerprint = UInt64(words[4])
        else { return nil }
        self.init(
            name: words[0],
            seconds: seconds,
            sizeBytes: size,
            revision: revision,
            volumesFingerprint: fingerprint
        )
    }
}
