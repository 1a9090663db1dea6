internal import Synchronization

/// Orders checkpoints that are persisted concurrently, so that the newest stays on disk whichever finishes last.
final class CheckpointOrder: Sendable {
    private let drawn = Atomic<UInt64>(0)
    private let persisted = Mutex<UInt64>(0)

    /// Returns the sequence number for a checkpoint that is taken now.
    func draw() -> UInt64 {
        self.drawn.wrappingAdd(1, ordering: .relaxed).newValue
    }

    /// Runs `body` under a lock, unless a newer checkpoint is already durable.
    func persist(_ place: UInt64, _ body: () throws(StorageError) -> Void) throws(StorageError) {
        try self.persisted.withLock { newest throws(StorageError) in
            guard place > newest else { return }
            try body()
            newest = place
        }
    }
}
