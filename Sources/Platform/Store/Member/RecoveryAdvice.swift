internal import Raft
internal import Storage

/// Explains why a member with damaged files does not start.
///
/// The error's message has only facts, because the remedy depends on the program that runs the member. The remedy for
/// `martlet store` is kept apart, as the error's `advice`.
struct RecoveryAdvice {
    let configuration: StoreMemberConfiguration
    /// The revision from which a forced start can go on; nil if there is none.
    var intactRevision: Int64?
    /// The number of members according to the state, if it can be read.
    var memberCount: Int?

    /// Runs `body`, and explains its error.
    func adding<Value>(_ body: () throws -> Value) throws(StoreError) -> Value {
        do {
            return try body()
        } catch {
            throw self.explaining(error)
        }
    }

    /// Converts an error. If it is damage, the result names the file and says how much is intact.
    func explaining(_ error: any Error) -> StoreError {
        let failure = StoreError(storage: error)
        guard failure.advice == nil, self.isDamage(failure) else { return failure }
        var explained = StoreError(.corrupt, self.locating(failure.message))
        if !self.configuration.forcesNewCluster, let intactRevision {
            explained.intactRevision = intactRevision
            explained.message += "; the database is intact up to revision \(intactRevision)"
        }
        explained.advice = self.advice(canForce: explained.intactRevision != nil)
        return explained
    }

    private func isDamage(_ failure: StoreError) -> Bool {
        guard let cause = failure.cause as? StorageError else { return [.corrupt, .damaged].contains(failure.code) }
        // The data directory itself may be of the wrong type only because its path is mistyped.
        let isInside = cause.message.contains(self.configuration.dataDirectory + "/")
        return cause.isDamage || (cause.isOfWrongFileType && isInside)
    }

    private func locating(_ message: String) -> String {
        let directory = self.configuration.dataDirectory
        if message.contains(directory) { return message }
        // WAL errors have only a file's name and state errors have no path, so add the directory.
        return message.contains(".wal") ? "\(directory)/log/\(message)" : "\(directory)/state: \(message)"
    }

    private func advice(canForce: Bool) -> String {
        let directory = self.configuration.dataDirectory
        if self.memberCount ?? self.configuration.cluster?.initialMembers.count ?? 1 > 1 {
            return "the other members have the data: run `etcdctl member remove` for this one and `etcdctl member add` "
                + "there, empty \(directory), and start with --initial-cluster-state existing"
        }
        if canForce {
            return "to go on from there, and lose what may have been written after it, run once "
                + "`\(self.configuration.startCommand) --force-new-cluster`"
        }
        return "move \(directory) away, and restore a snapshot with "
            + "`martlet snapshot restore FILE --data-dir \(directory)`"
    }
}

extension RecoveryAdvice {
    /// Takes the facts from a state that could be opened.
    init(configuration: StoreMemberConfiguration, state: StateFile) {
        self.init(configuration: configuration)
        guard let view = try? state.view() else { return }
        self.memberCount = (try? view.membership())?.all.count
        if view.numbers.applied.index > .zero { self.intactRevision = view.currentRevision }
    }
}
