package import ClusterPKI
internal import Linux
package import NodeConfiguration
package import Reporting

/// The backup of a control plane, as a restore needs it: verified, and with its snapshot unpacked.
package struct BackupArchive {
    package let file: BackupFile
    package let keys: SharedKeys
    /// The store's revision.
    package let revision: Int64

    package var record: NodeRecord { self.file.record }
    /// The names of the control plane's own volumes and snapshots in the archive.
    package var volumes: [String] { self.file.volumes(of: self.file.nodeName) }

    /// Reads an archive and verifies every byte of its files. Throws an error that says what is wrong with it.
    /// - Parameter hashesSnapshot: false to leave the snapshot's hash to `Restoration`.
    package init(path: String, key: BackupKey?, unpackingSnapshotTo snapshot: String, hashesSnapshot: Bool = true)
        throws
    {
        let output = try Descriptor(path: snapshot, [.writeOnly, .create, .truncate, .noFollow])
        let file = try BackupFile(path: path, key: key, snapshot: output, hashesSnapshot: hashesSnapshot)
        guard let cluster = file.cluster else {
            throw BootstrapError(.badOption, "\(path) holds only the volumes of the worker \(file.nodeName)")
        }
        self.file = file
        (self.keys, self.revision) = cluster
    }

    /// Prints what is wrong with a backup that an earlier version has let pass. It may be the only one that is left.
    /// - Parameter replacesNode: true to throw instead if the restored node could not start.
    package func warnOfDefects(on console: Console, replacesNode: Bool) async throws {
        if replacesNode, let defect = await self.keys.defect() {
            throw BootstrapError(.file, "the backup is unusable: \(defect). Use an earlier one. Nothing was changed")
        }
        if let warning = self.file.keyWarning { console.warning(warning) }
        for defect in await self.file.defects() { console.warning("the backup is incomplete: \(defect).") }
    }
}
