internal import Linux
internal import NodeConfiguration
package import NodeState
internal import StateFiles
internal import Supervision

extension ClusterOptions {
    /// Returns the newest backup that this node has made, by hand or by its schedule. If the backups are on a share
    /// that hangs, it is the one that the node has noted last.
    package func lastBackup() async -> FileRecord? {
        do {
            return try await withTimeLimit { try await abandonable(self.findLastBackup) }
        } catch {
            return self.notedBackup
        }
    }

    private var notedBackup: FileRecord? { try? ClusterLayout(self).lastBackup.read() }

    /// A backup that has been moved elsewhere, as it should be, counts only if none is left here.
    private func findLastBackup() -> FileRecord? {
        var noted = self.notedBackup
        if let path = noted?.path, !Files.exists(path) { noted?.isGone = true }
        // The API server's process may not look into the backups.
        guard let schedule = self.backupSchedule, PrivilegedHelper.current == nil else { return noted }
        func record(seconds: Int64, name: String) -> FileRecord {
            let keyFile = name.hasSuffix(".age") ? schedule.keyFile.map(FileRecord.opener) : nil
            return FileRecord(time: seconds, path: "\(schedule.directory)/\(name)", keyFile: keyFile)
        }
        let series = BackupSeries(self, directory: schedule.directory)
        let entries = series.entries
        let files = series.files
        let scheduled = entries.last.map { record(seconds: $0.seconds, name: $0.name) }
        let known = [noted, scheduled].compactMap(\.self).filter { $0.isGone != true }
        // A file's name proves nothing, but it is all there is if the store and the note are lost.
        let named = files.last.map(record)
        var newest = known.max { $0.time < $1.time } ?? named ?? noted
        newest?.summary = series.note(on: files, besides: entries)
        return newest
    }
}
