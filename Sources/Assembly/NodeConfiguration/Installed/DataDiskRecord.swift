internal import Glibc
internal import Identity
internal import Linux
internal import NodeState
package import Reporting
internal import StateFiles
internal import Supervision

/// Remembers that the machine's node has its data directory on another file system than the root.
///
/// While that file system is not mounted, the directory looks like that of a new machine, on which `martlet up` would
/// make an empty cluster. Only a record outside of it can tell the two apart. If the node is set up anew meanwhile, the
/// record gets a third line, so that the disk cannot bring the former node back unnoticed.
package struct DataDiskRecord: Sendable {
    /// Programs of all versions must find it, since each could make that empty cluster.
    private static let file = NodeStateFile<DiskRecord>(shared: "/etc/martlet/data-disk", .fields)

    let dataDirectory: String
    /// The file that is read. A test names another.
    var source = DataDiskRecord.file

    package init(dataDirectory: String) { self.dataDirectory = dataDirectory }

    /// The file that tells a node that was set up while its disk was away from the node on that disk.
    private var mark: String { "\(self.flagsPath).without-disk" }
    private var flagsPath: String { SavedSettings(dataDirectory: self.dataDirectory).formerPath }

    /// The record; nil if there is none for this data directory.
    private var entry: DiskRecord? {
        (try? self.source.read()).flatMap { $0.directory == self.dataDirectory ? $0 : nil }
    }

    /// The directory's marker is no sign of a node, since a restore or a join that fails leaves one behind.
    private var hasNode: Bool {
        let keys = ClusterLayout.pki(in: self.dataDirectory)
        return [keys, ClusterLayout.spareKeys(of: keys).path, self.flagsPath].contains(where: Files.exists)
    }

    /// The finding for a data directory that is not on the disk on which the node has last run.
    package var finding: Finding? {
        guard let entry = self.entry else { return self.hasNode ? nil : self.damagedRecord }
        if entry.isWithoutDisk {
            return self.mountPoint == entry.mountPoint || Files.exists(self.mark) ? nil : self.returnedDisk
        }
        // An outdated copy may lie below the mount point, from before the data were moved to their disk.
        guard !self.hasNode || self.mountPoint == "/" else { return nil }
        let anew = "run \(command: .restore()) or `martlet join`; to start with what is there, remove \(Self.file.path)"
        return Finding(
            .diskMissing,
            "\(self.dataDirectory) is not on the disk that has held this machine's node",
            cause: "the disk that belongs at \(entry.mountPoint) is not mounted, or was replaced",
            steps: [
                RemedyStep(action: .restoreDisk, path: entry.mountPoint),
                Remedies(dataDirectory: self.dataDirectory).start,
                RemedyStep.manual(anew).only(if: .dataLost),
            ]
        )
    }

    /// The warning of a command that is about to set the node up without the disk on which it has last run; nil if the
    /// data directory is on that disk's mount point.
    package var warning: String? {
        guard let entry = self.entry, !entry.isWithoutDisk, entry.mountPoint != self.mountPoint else { return nil }
        return "the disk that belongs at \(entry.mountPoint) is not mounted. The node will go on without the "
            + "data and volumes on it, which may be newer. To keep using them, mount that disk first."
    }

    /// The mount point of the file system that has the data directory now.
    private var mountPoint: String? { (try? LinuxSystemCalls().mountTable())?.holder(of: self.dataDirectory)?.target }

    /// A damaged record may have been about any data directory, so only one that has a node is known to be safe.
    private var damagedRecord: Finding? {
        let doubt = "\(self.dataDirectory) has no node, and it is not known whether its disk is only not mounted"
        guard var finding = self.source.finding(so: doubt) else { return nil }
        finding.steps = [
            .manual("if this machine has had a node in that directory, mount its disk"),
            .manual("if it has not, remove \(self.source.path)"),
            .manual("repeat the command"),
        ]
        return finding
    }

    private var returnedDisk: Finding {
        Finding(
            .diskStale,
            "a disk with older data covers \(self.dataDirectory)",
            cause:
                "the node was restored or joined while that disk was away, and has run without it since",
            steps: [
                .manual("unmount that disk, or move the newer data onto it"),
                Remedies(dataDirectory: self.dataDirectory).start,
                RemedyStep.manual("to start with the older data, remove \(Self.file.path)").only(if: .dataLost),
            ]
        )
    }

    /// Throws if there is such a finding.
    package func check() throws {
        if let finding = self.finding { throw BootstrapError(.file, finding) }
    }

    /// Brings the record up to date with the mounts. Blocks.
    package static func note(_ options: ClusterOptions) throws {
        guard ClusterLayout(options).isUsualNode else { return }
        let record = DataDiskRecord(dataDirectory: options.dataDirectory)
        let target = record.mountPoint
        if let entry = record.entry, entry.isWithoutDisk, entry.mountPoint == target { return }
        if let target, target != "/" {
            try Self.file.write(DiskRecord(directory: options.dataDirectory, mountPoint: target))
        } else {
            try Self.remove(options)
        }
        try Files.remove(record.mark)
    }

    /// Notes that the node is set up anew in its data directory as that is now.
    package static func beginAnew(_ options: ClusterOptions) throws {
        let record = DataDiskRecord(dataDirectory: options.dataDirectory)
        guard let entry = record.entry, let target = record.mountPoint,
            entry.isWithoutDisk || entry.mountPoint != target
        else { return try Self.remove(options) }
        try KeyFile.write("See \(Self.file.path).\n", to: record.mark, mode: 0o600)
        try Self.file.write(DiskRecord(directory: options.dataDirectory, mountPoint: target, isWithoutDisk: true))
    }

    /// Removes the record.
    package static func remove(_ options: ClusterOptions) throws {
        guard ClusterLayout(options).isUsualNode, Files.exists(Self.file.path) else { return }
        try Files.remove(Self.file.path)
        rmdir(Files.parent(Self.file.path))
    }
}
