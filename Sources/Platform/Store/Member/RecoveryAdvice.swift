internal import Raft
internal import Storage

/// Says what to do about a member that refuses to start because what is on its disk is damaged.
struct RecoveryAdvice {
    let configuration: StoreMemberConfiguration
    /// The applied state; nil if it is damaged itself.
    let state: StateFile?

    /// Runs `body`. To a corruption error it adds advice on how to recover and what that loses.
    func adding<Value>(_ body: () throws -> Value) throws -> Value {
        do {
            return try body()
        } catch {
            // The disk reports unreadable blocks as I/O errors; other damage is detected as corruption.
            guard (error as? StorageError)?.isDamage ?? ((error as? StoreError)?.code == .corrupt) else { throw error }
            throw StoreError(.corrupt, "\(self.describe(error)); \(self.advice())")
        }
    }

    private func describe(_ error: any Error) -> String {
        let message = (error as? StorageError)?.message ?? (error as? StoreError)?.message ?? "\(error)"
        let directory = self.configuration.dataDirectory
        if message.contains(directory) { return message }
        // WAL errors have only a file's name and state errors have no path, so add the directory.
        return message.contains(".wal") ? "\(directory)/log/\(message)" : "\(directory)/state: \(message)"
    }

    private func advice() -> String {
        let view = try? self.state?.view()
        let known = (try? view?.membership())??.all.count
        let directory = self.configuration.dataDirectory
        if known ?? self.configuration.cluster?.initialMembers.count ?? 1 > 1 {
            return "the other members have the data: run `etcdctl member remove` for this one and `etcdctl member add` "
                + "there, empty \(directory), and start with --initial-cluster-state existing"
        }
        if !self.configuration.forcesNewCluster, let numbers = view?.numbers, numbers.applied.index > .zero {
            return "the database is intact up to index \(numbers.applied.index.rawValue), revision "
                + "\(numbers.currentRevision): to go on from there, and lose what may have been written after it, run "
                + "once `\(self.configuration.startCommand) --force-new-cluster`"
        }
        let restore = "`martlet snapshot restore FILE --data-dir \(directory)`"
        let unfinished = "\(directory)/state/\(StateFile.unfinishedName)"
        return self.state?.hasUnfinished == true
            ? "the database has lost its checkpoint: move \(directory) away, and with \(unfinished) there as FILE run "
                + "\(restore.dropLast()) --skip-hash-check`"
            : "run `martlet restore FILE` with an archive of `martlet backup`; or "
                + "move \(directory) away, and restore a snapshot with \(restore)"
    }
}
