internal import Raft
internal import Storage
internal import Synchronization

/// Decides when a checkpoint of the state is due, and keeps the newest one alive.
///
/// Used by the apply thread; only the waiting for the disk happens on a thread of its own.
final class Checkpointer {
    // SAFETY: a checkpoint under way is touched by no thread but the one that persists it until that one is done.
    private final class Handover: @unchecked Sendable {
        let checkpoint: Checkpoint
        /// False once the next checkpoint is due: the file and the log grow for as long as this one takes.
        let hasTime = Atomic(true)

        init(_ checkpoint: Checkpoint) {
            self.checkpoint = checkpoint
        }
    }

    /// The approximate bytes written per commit: the pages on the path to its records in every tree.
    private static let commitBytes = 32 << 10

    private let state: StateFile
    private let inbox: Mailbox<ApplyThread.Item>
    private let threads: any StoreThreads
    /// The maximum bytes written between two checkpoints. While a checkpoint is held, no page in use since then is
    /// reused, so the file grows by that much, all of which counts as this process's memory.
    private let writtenBytesMax: Int
    /// The bytes of entries applied since the last checkpoint.
    private var bytes = 0
    private var commits = 0
    /// The bytes of entries between the last checkpoint and the pending one.
    private var pendingBytes = 0
    /// The file size at the last checkpoint.
    private var size: Int
    /// The index through which the log was released; nil before the first release.
    private var released: LogIndex?
    private var pending: Handover?
    /// The current checkpoint. It must stay alive as long as the file may be rolled back to it.
    private var current: Checkpoint

    /// Takes the first checkpoint, because the one from opening the state file is not protected from being overwritten.
    init(
        state: StateFile,
        inbox: Mailbox<ApplyThread.Item>,
        threads: any StoreThreads,
        writtenBytesMax: Int
    ) throws(StorageError) {
        self.threads = threads
        self.writtenBytesMax = writtenBytesMax
        self.state = state
        self.inbox = inbox
        self.size = try state.size()
        self.current = try state.makeCheckpoint()
        try self.current.persist()
    }

    func didApply(bytes: Int) {
        self.bytes += bytes
    }

    func didCommit() {
        self.commits += 1
    }

    /// Starts a checkpoint if enough was applied since the last one.
    func takeIfDue(after limit: Int) throws(StoreError) {
        let handover: Handover
        do {
            let size = try self.state.size()
            let written = max(size - self.size, self.commits * Self.commitBytes)
            guard self.bytes >= limit || written >= self.writtenBytesMax else { return }
            if let pending { return pending.hasTime.store(false, ordering: .relaxed) }
            self.pendingBytes = self.bytes
            self.bytes = 0
            self.commits = 0
            self.size = size
            handover = Handover(try self.state.makeCheckpoint())
        } catch {
            throw StoreError(storage: error)
        }
        self.pending = handover
        let inbox = self.inbox
        try self.threads.start("store-sync") {
            do {
                try handover.checkpoint.persist { handover.hasTime.load(ordering: .relaxed) }
                inbox.put(.checkpointed(nil))
            } catch {
                inbox.put(.checkpointed(StoreError(storage: error)))
            }
        }
    }

    /// Makes the pending checkpoint the current one. Returns the index through which the log can be released.
    func didPersist() -> LogIndex {
        guard let pending = self.pending.take() else { preconditionFailure("only a pending checkpoint is persisted") }
        let index = pending.checkpoint.applied.index
        precondition(
            index >= self.released ?? .zero,
            "checkpoint \(index) is behind the part of the log that is released"
        )
        // This lets LMDB reuse the pages of the former checkpoint, which is safe only now that a newer one is durable.
        self.current = pending.checkpoint
        self.released = index
        return index
    }

    /// Starts a checkpoint unless the log is already released through `applied`.
    func makeRoom(through applied: LogIndex) throws(StoreError) {
        if self.released != applied { try self.takeIfDue(after: 0) }
    }

    /// Drops a pending checkpoint that failed on a full disk. The next one is due after half as many bytes.
    func didFail() {
        self.pending = nil
        self.bytes += self.pendingBytes / 2
    }

    /// Takes a checkpoint and waits for the disk. A pending checkpoint is older and does not replace it on disk.
    func takeNow() throws(StoreError) {
        if let pending { pending.hasTime.store(false, ordering: .relaxed) }
        do {
            let checkpoint = try self.state.makeCheckpoint()
            try checkpoint.persist()
            self.current = checkpoint
        } catch {
            throw StoreError(storage: error)
        }
    }
}
