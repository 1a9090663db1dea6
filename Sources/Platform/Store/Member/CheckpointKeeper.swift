internal import Raft
internal import Storage

/// Decides when a checkpoint of the state is due, and keeps the newest one alive.
///
/// Used by the apply thread; only the waiting for the disk happens on a thread of its own.
final class CheckpointKeeper {
    // SAFETY: a checkpoint under way is touched by no thread but the one that persists it until that one is done.
    private final class Handover: @unchecked Sendable {
        let checkpoint: Checkpoint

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
    /// Of entries, since the last one.
    private var bytes = 0
    private var commits = 0
    /// Of entries, between the last one and the one under way.
    private var pendingBytes = 0
    /// The file size at the last checkpoint.
    private var size: Int
    /// Up to where the log was told that it is not needed any more; nil before the first time.
    private var released: LogIndex?
    private var pending: Handover?
    /// Must live as long as the checkpoint on disk may be gone back to.
    private var current: Checkpoint

    /// Takes the first one: what the state file wrote when it was opened is not protected from being overwritten.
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

    /// Starts one if enough was applied since the last.
    func takeIfDue(after limit: Int) throws(StoreError) {
        guard self.pending == nil else { return }
        let handover: Handover
        do {
            let size = try self.state.size()
            let written = max(size - self.size, self.commits * Self.commitBytes)
            guard self.bytes >= limit || written >= self.writtenBytesMax else { return }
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
                try handover.checkpoint.persist()
                inbox.put(.checkpointed(nil))
            } catch {
                inbox.put(.checkpointed(StoreError(storage: error)))
            }
        }
    }

    /// The one under way is durable: the one before is let go. Returns up to where the log is not needed any more.
    func didPersist() -> LogIndex {
        self.current = self.pending?.checkpoint ?? self.current
        self.pending = nil
        self.released = self.current.applied.index
        return self.current.applied.index
    }

    /// Starts one if the log could let go of anything after it, with the state as far as `applied`.
    func makeRoom(through applied: LogIndex) throws(StoreError) {
        if self.released != applied { try self.takeIfDue(after: 0) }
    }

    /// There was no room for the one under way: the one before stays, and the next is due after half as much.
    func didFail() {
        self.pending = nil
        self.bytes += self.pendingBytes / 2
    }

    /// Takes one and waits for the disk. What is under way is older, and does not take its place.
    func takeNow() throws(StoreError) {
        do {
            let checkpoint = try self.state.makeCheckpoint()
            try checkpoint.persist()
            self.current = checkpoint
        } catch {
            throw StoreError(storage: error)
        }
    }
}
