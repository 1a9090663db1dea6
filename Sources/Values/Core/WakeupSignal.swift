internal import Synchronization

/// A wake-up signal on which one task sleeps until another has work for it, or until a deadline. No signal is lost:
/// one that comes before the wait ends it at once. Any task may signal; one task waits. Wake-ups may be spurious, so
/// the caller checks for work again. The wait is the rest of the caller's `Loop`.
///
/// State: `Mutex`; continuations are resumed after it is released.
package final class WakeupSignal: Sendable {
    private struct State {
        var isSignalled = false
        var waiter: CheckedContinuation<Void, Never>?
    }

    private let state = Mutex(State())

    /// Creates one that has not been signalled.
    package init() {}

    /// Ends the current wait, or the next one if no task is waiting.
    package func signal() {
        let waiter = self.state.withLock { state -> CheckedContinuation<Void, Never>? in
            guard let waiter = state.waiter else {
                state.isSignalled = true
                return nil
            }
            state.waiter = nil
            return waiter
        }
        waiter?.resume()
    }

    /// Sleeps until a signal comes or the task is cancelled.
    package func wait() async { await Loop.rest { await self.sleep() } }

    private func sleep() async {
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let isOver = self.state.withLock { state -> Bool in
                    if state.isSignalled || Task.isCancelled {
                        state.isSignalled = false
                        return true
                    }
                    state.waiter = continuation
                    return false
                }
                if isOver { continuation.resume() }
            }
        } onCancel: {
            self.signal()
        }
    }

    /// Sleeps until a signal comes, `duration` has passed, or the task is cancelled.
    package func wait(atMost duration: Duration, on clock: any WallClock) async {
        await Loop.rest {
            guard duration > .zero else { return }
            await race({ _ = try? await clock.sleep(for: duration) }, against: { await self.sleep() })
        }
    }

    /// Sleeps until a signal comes, the clock's next tick of `interval` comes, or the task is cancelled.
    package func wait(orTickEvery interval: Duration, on clock: any WallClock) async {
        await Loop.rest {
            await race({ _ = try? await clock.tick(every: interval) }, against: { await self.sleep() })
        }
    }
}
