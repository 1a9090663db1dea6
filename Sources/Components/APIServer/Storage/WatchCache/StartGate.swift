internal import Synchronization

/// Holds tasks back until what they need is there.
final class StartGate: Sendable {
    private struct State {
        var isOpen = false
        var isAbandoned = false
        var nextWaiter: UInt64 = 0
        var waiters: [UInt64: CheckedContinuation<Void, Never>] = [:]
    }

    private let state = Mutex(State())

    var isOpen: Bool { self.state.withLock { $0.isOpen } }

    func open() { self.release { $0.isOpen = true } }

    /// Gives up on a gate that is still closed, so that nobody waits for it any more.
    func abandon() { self.release { $0.isAbandoned = true } }

    private func release(after change: (inout State) -> Void) {
        let waiters = self.state.withLock { state in
            change(&state)
            defer { state.waiters = [:] }
            return Array(state.waiters.values)
        }
        for waiter in waiters { waiter.resume() }
    }

    /// Returns once the gate is open; throws when it is abandoned, or the task is cancelled, before.
    func pass() async throws {
        if self.isOpen { return }
        let id = self.state.withLock { state in
            state.nextWaiter += 1
            return state.nextWaiter
        }
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let mustWait = self.state.withLock { state in
                    guard !state.isOpen, !state.isAbandoned, !Task.isCancelled else { return false }
                    state.waiters[id] = continuation
                    return true
                }
                if !mustWait { continuation.resume() }
            }
        } onCancel: {
            self.state.withLock { $0.waiters.removeValue(forKey: id) }?.resume()
        }
        guard self.isOpen, !Task.isCancelled else { throw CancellationError() }
    }
}
