internal import Synchronization

/// A lock for each name. Tasks that wait for the same name get the lock in order of arrival. State: `Mutex`.
package final class KeyedLock: Sendable {
    /// The waiting tasks, by name. A name has an entry while its lock is held.
    private let waiters = Mutex<[String: [CheckedContinuation<Void, Never>]]>([:])

    package init() {}

    /// Runs `body` while holding the lock for `name`. Cancellation does not end the wait.
    package func with<T>(_ name: String, _ body: () async throws -> T) async rethrows -> T {
        await withCheckedContinuation { continuation in
            let isFree = self.waiters.withLock { waiters in
                guard waiters[name] != nil else {
                    waiters[name] = []
                    return true
                }
                waiters[name]?.append(continuation)
                return false
            }
            if isFree { continuation.resume() }
        }
        defer { self.release(name) }
        return try await body()
    }

    /// Runs `body` while holding the lock for `name`, to its end even if the caller is cancelled, so that a repeated
    /// call finds a definite state.
    package func runToEnd<T: Sendable>(
        _ name: String,
        _ body: @escaping @Sendable () async throws -> T
    ) async throws -> T {
        // Unstructured, so that the caller's cancellation does not reach it.
        try await self.with(name) { try await Task { try await body() }.value }
    }

    private func release(_ name: String) {
        let next = self.waiters.withLock { waiters -> CheckedContinuation<Void, Never>? in
            guard let first = waiters[name]?.first else {
                waiters[name] = nil
                return nil
            }
            waiters[name]?.removeFirst()
            return first
        }
        next?.resume()
    }
}
