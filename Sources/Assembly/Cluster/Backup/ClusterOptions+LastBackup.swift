internal import Blocking
internal import Linux

extension ClusterOptions {
    /// Returns the newest backup that this node has made, by hand or by its schedule. If the backups are on a share that
    /// hangs, it is the one that the node has noted last.
    func lastBackup() async -> NodeStatus.Record? {
        let (answers, answer) = AsyncStream.makeStream(of: NodeStatus.Record?.self)
        // Nothing waits for this task, since its call may never return.
        Task { answer.yield(try? await BlockingWork.run { self.findLastBackup() }) }
        do {
            return try await withTimeLimit {
                for await record in answers { return record }
                throw CancellationError()
            }
        } catch {
            return self.notedBackup
        }
    }

    private var notedBackup: NodeStatus.Record? {
        let lines = ClusterLayout(self).lastBackup.lines
        guard lines.count == 2, let time = Int64(lines[0]) else { return nil }
        return NodeStatus.Record(time: time, path: lines[1])
    }

    private func findLastBackup() -> NodeStatus.Record? {
        var noted = self.notedBackup
        if let path = noted?.path, !Files.exists(path) { noted?.isGone = true }
        var records = [noted].compactMap(\.self)
        guard let directory = self.backupSchedule?.directory else { return records.first }
        let series = BackupSeries(self, directory: directory)
        if let last = series.entries.last {
            records.append(.init(time: last.seconds, path: "\(directory)/\(last.name)"))
        }
        // A file's name proves nothing, but it is all there is if the store and the note are lost.
        let named = BackupSchedule.backups(among: (try? Files.names(in: directory)) ?? [], node: self.nodeName)
        if records.isEmpty { records = named.map { .init(time: $0.seconds, path: "\(directory)/\($0.name)") } }
        var newest = records.max { $0.time < $1.time }
        newest?.summary = series.remarkOnOthers
        return newest
    }
}
