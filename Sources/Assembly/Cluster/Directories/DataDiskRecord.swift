internal import Glibc
internal import Linux

/// Remembers that the machine's node has its data directory on another file system than the root.
///
/// While that file system is not mounted, the directory looks like that of a new machine, on which `martlet up` would
/// make an empty cluster. Only a record outside of it can tell the two apart.
struct DataDiskRecord: Sendable {
    private static let file = SavedLines(path: "/etc/martlet/data-disk")

    let dataDirectory: String

    /// The finding for a data directory whose disk is away; nil if it is there, or never had a disk of its own.
    var finding: Finding? {
        let lines = Self.file.lines
        guard lines.count == 2, lines[0] == self.dataDirectory else { return nil }
        let hasNode = ["pki", DirectoryMarker.fileName].contains { Files.exists("\(self.dataDirectory)/\($0)") }
        // An outdated copy may lie below the mount point, from before the data were moved to their disk.
        let isOnRoot = (try? LinuxSystemCalls().mountTable())?.holder(of: self.dataDirectory)?.target == "/"
        guard !hasNode || isOnRoot else { return nil }
        let anew = "run `martlet restore` or `martlet join`; to start with what is there, remove \(Self.file.path)"
        return Finding(
            .diskMissing,
            "\(self.dataDirectory) is not on the disk that has held this machine's node",
            cause: "the disk that belongs at \(lines[1]) is not mounted, or was replaced",
            steps: [
                RemedyStep(action: .restoreDisk, path: lines[1]), Remedies(dataDirectory: self.dataDirectory).start,
                RemedyStep.manual(anew).only(if: .dataLost),
            ]
        )
    }

    /// Throws if there is such a finding.
    func check() throws {
        if let finding = self.finding { throw BootstrapError(.file, finding) }
    }

    /// Brings the record up to date with the mounts. Blocks.
    static func note(_ options: ClusterOptions) throws {
        guard ClusterLayout(options).isUsualNode else { return }
        let mount = try LinuxSystemCalls().mountTable().holder(of: options.dataDirectory)
        guard let target = mount?.target, target != "/" else { return try Self.remove(options) }
        try Self.file.write([options.dataDirectory, target])
    }

    /// Removes the record, as commands must that set the node up anew or remove it.
    static func remove(_ options: ClusterOptions) throws {
        guard ClusterLayout(options).isUsualNode, Files.exists(Self.file.path) else { return }
        try Files.remove(Self.file.path)
        rmdir(Files.parent(Self.file.path))
    }
}
