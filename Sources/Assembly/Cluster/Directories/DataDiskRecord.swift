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
        guard lines.count == 2, lines[0] == self.dataDirectory,
            !["pki", DirectoryMarker.fileName].contains(where: { Files.exists("\(self.dataDirectory)/\($0)") })
        else { return nil }
        let anew = "run `martlet restore` or `martlet join`, or for a new cluster remove \(Self.file.path)"
        return Finding(
            .diskMissing,
            "\(self.dataDirectory) has held this machine's node, and is empty",
            cause: "the disk that belongs at \(lines[1]) is not mounted, or was replaced",
            steps: [
                RemedyStep(action: .restoreDisk, path: lines[1]), Remedies(dataDirectory: self.dataDirectory).start,
                RemedyStep.manual(anew).only(if: .dataLost),
            ]
        )
    }

    /// Brings the record up to date with the mounts. Blocks.
    static func note(_ options: ClusterOptions) throws {
        guard ClusterLayout(options).isUsualNode else { return }
        let mount = try OwnedDirectory.data(options).mount
        guard let target = mount?.target, target != "/" else { return try Self.remove(options) }
        try Self.file.write([options.dataDirectory, target])
    }

    /// Removes the record, as a reset must.
    static func remove(_ options: ClusterOptions) throws {
        guard ClusterLayout(options).isUsualNode, Files.exists(Self.file.path) else { return }
        try Files.remove(Self.file.path)
        rmdir(Files.parent(Self.file.path))
    }
}
