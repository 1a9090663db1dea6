internal import Synchronization

/// The waiters for container exits; the exit status is in the container's record.
final class ExitWaiters: Sendable {
    private struct State {
        var next = 0
        var waiters: [String: [Int: CheckedContinuation<Bool, Never>]] = [:]
    }
    private let state = Mutex(State())

    /// Waits for a container's exit, and returns false on timeout. The timeout pauses while the machine is suspended.
    /// `isOver` is checked after the waiter is registered, so that no exit is missed.
    func wait(_ id: String, for timeout: Duration, unless isOver: @Sendable () -> Bool) async -> Bool {
        let number = self.state.withLock { state in
            state.next += 1
            return state.next
        }
        return await withTaskGroup(of: Void.self) { group in
            group.addTask {
                try? await SuspendingClock().sleep(for: timeout)
                self.resume(id, number: number, with: false)
            }
            let result = await withCheckedContinuation { continuation in
                self.state.withLock { $0.waiters[id, default: [:]][number] = continuation }
                if isOver() { self.resume(id, number: number, with: true) }
            }
            group.cancelAll()
            return result
        }
    }

    /// Wakes all waiters for a container's exit.
    func report(_ id: String) {
        let waiters = self.state.withLock { $0.waiters.removeValue(forKey: id) ?? [:] }
        for waiter in waiters.values { waiter.resume(returning: true) }
    }

    private func resume(_ id: String, number: Int, with result: Bool) {
        let waiter = self.state.withLock { $0.waiters[id]?.removeValue(forKey: number) }
        waiter?.resume(returning: result)
    }
}
