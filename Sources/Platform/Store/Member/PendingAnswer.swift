internal import Synchronization

/// A callback that waits for a result from another thread.
///
/// It is answered exactly once. If it is released without an answer, because a thread ended, it reports that the store
/// has stopped.
final class PendingAnswer<Value: Sendable>: Sendable {
    typealias Answer = Result<Value, StoreError>

    private let waiting: Mutex<(@Sendable (Answer) -> Void)?>

    /// `respond` is called on a thread of the store's own: it must not block.
    init(_ respond: @escaping @Sendable (Answer) -> Void) {
        self.waiting = Mutex(respond)
    }

    deinit {
        self.respond(.failure(StoreError(.stopped, EtcdText.stopped)))
    }

    /// Removes the callback, so that it is never called.
    func withdraw() {
        self.waiting.withLock { $0 = nil }
    }

    /// Answers; only the first answer counts.
    func respond(_ answer: Answer) {
        let waiting = self.waiting.withLock { waiting in
            defer { waiting = nil }
            return waiting
        }
        waiting?(answer)
    }
}
