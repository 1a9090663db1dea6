internal import Core
internal import Linux
internal import LocalVolumes

/// Puts one node's volumes back from a backup, without deleting any data that the node has. Its methods block.
struct VolumeRestoration {
    /// The volumes and snapshots to take from the backup.
    let unpacked: [String]
    /// The volumes and snapshots that both the backup and the node have.
    let present: [String]
    private let file: BackupFile
    private let node: String
    private let directory: VolumeDirectory

    /// - Parameters:
    ///   - node: the name under which the backup has the volumes.
    ///   - replaces: true to take those too that the node has.
    init(from file: BackupFile, of node: String, into root: String, replaces: Bool) throws {
        let directory = VolumeDirectory(root: root)
        let saved = file.volumes(of: node)
        let own = Set(try directory.items())
        self.unpacked = saved.filter { replaces || !own.contains($0) }
        self.present = saved.filter(own.contains)
        self.file = file
        self.node = node
        self.directory = directory
    }

    /// Takes the items that a `RestorePlan` has chosen.
    init(from file: BackupFile, plan: RestorePlan, into root: String) {
        self.unpacked = plan.unpacked
        self.present = plan.kept
        self.file = file
        self.node = file.nodeName
        self.directory = VolumeDirectory(root: root)
    }

    /// Writes the items beside those that exist, which changes nothing for the node.
    func stage(console: Console) async throws {
        guard !self.unpacked.isEmpty else { return }
        var refusal: SyscallError?
        try await console.step("volumes of \(self.node)") {
            try self.directory.stage(self.unpacked) {
                refusal = try self.file.unpack(self.unpacked, of: self.node, in: $0)
            }
        }
        if let refusal { console.line("Warning: some extended attributes in volumes were not restored: \(refusal).") }
    }

    /// Moves the staged items into place, and those that they replace aside. No pod may use the latter.
    func adopt(console: Console) throws {
        guard !self.unpacked.isEmpty else { return }
        let places = (SystemWallClock().now().secondsSinceEpoch...).lazy.map {
            "\(self.directory.root)/.replaced-\($0)"
        }
        let aside = places.first { Files.kind(of: $0) == nil } ?? "\(self.directory.root)/.replaced"
        try self.directory.adopt(self.unpacked, movingAsideTo: aside)
        if Files.exists(aside) { console.line("The former data of the volumes are kept in \(aside).") }
    }

    /// Removes what `stage` has written and `adopt` has not taken.
    func discardStaged() { try? self.directory.discardStaged() }
}
