internal import Dispatch
internal import Glibc
internal import Linux
internal import Synchronization

/// A set of threads that grows so that no piece of work waits for another, and shrinks again. Its user limits the
/// amount of work. State: `Mutex`.
final class ElasticThreads: Sendable {
    private struct State {
        var ready: [@Sendable () -> Void] = []
        /// The threads that wait for work. The last one gets it, so that the others can expire.
        var idle: [DispatchSemaphore] = []
    }

    /// The number of idle threads that never expire. Eviction needs one just when no thread can be made.
    private static let reserve = 4
    private static let idleSecondsMax = 30

    private let state = Mutex(State())

    /// Runs `work` on an idle thread, or else on a new one.
    func submit(_ work: @escaping @Sendable () -> Void) {
        let idle = self.state.withLock { state in
            state.ready.append(work)
            return state.idle.popLast()
        }
        guard let idle else { return self.startThread() }
        idle.signal()
    }

    private func startThread() {
        let this = Unmanaged.passRetained(self)
        var thread = pthread_t()
        let result = pthread_create(
            &thread,
            nil,
            { argument in
                guard let argument else { return nil }
                Unmanaged<ElasticThreads>.fromOpaque(argument).takeRetainedValue().serve()
                return nil
            },
            this.toOpaque()
        )
        if result == 0 {
            pthread_detach(thread)
            return
        }
        this.release()
        // The machine is out of PIDs or memory. Meanwhile the next thread that finishes takes the work.
        DispatchQueue.global().asyncAfter(deadline: .now() + .seconds(1)) {
            if self.state.withLock({ !$0.ready.isEmpty }) { self.startThread() }
        }
    }

    private func serve() {
        CurrentProcess.setName("blocking")
        // Dispatch gives its threads a nice value by their priority. This one would inherit that, and so would the
        // shims that it starts, and their containers. On Linux the call concerns only the calling thread.
        _ = setpriority(__priority_which_t(PRIO_PROCESS.rawValue), 0, 0)
        let wakeUp = DispatchSemaphore(value: 0)
        repeat {
            while let work = self.takeWork(orAwait: wakeUp) { work() }
        } while self.sleep(until: wakeUp)
    }

    /// Returns the next piece of work. If there is none, the thread is listed as idle.
    private func takeWork(orAwait wakeUp: DispatchSemaphore) -> (@Sendable () -> Void)? {
        self.state.withLock { state in
            guard state.ready.isEmpty else { return state.ready.removeFirst() }
            state.idle.append(wakeUp)
            return nil
        }
    }

    /// - Returns: false if the thread has expired.
    private func sleep(until wakeUp: DispatchSemaphore) -> Bool {
        if wakeUp.wait(timeout: .now() + .seconds(Self.idleSecondsMax)) == .success { return true }
        let hasExpired = self.state.withLock { state in
            // A thread that is no longer listed has just been chosen for work.
            guard state.idle.count > Self.reserve, let index = state.idle.firstIndex(where: { $0 === wakeUp }) else {
                return false
            }
            state.idle.remove(at: index)
            return true
        }
        if !hasExpired { wakeUp.wait() }
        return !hasExpired
    }
}
