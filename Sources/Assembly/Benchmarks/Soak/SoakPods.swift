internal import KubernetesAPI
internal import Synchronization

/// The pods of a soak as its watch saw them.
///
/// State: `Mutex`.
final class SoakPods: Sendable {
    private struct State {
        /// The creation times of the existing pods, by name.
        var alive: [String: ContinuousClock.Instant] = [:]
        var starts: [Duration] = []
        var gone = 0
        var failed: [String] = []
    }

    private let state = Mutex(State())

    /// The number of existing pods.
    var alive: Int { self.state.withLock { $0.alive.count } }
    /// The number of pods created and since deleted.
    var gone: Int { self.state.withLock { $0.gone } }
    /// The names of up to five existing pods.
    var names: [String] { self.state.withLock { Array($0.alive.keys.sorted().prefix(5)) } }
    /// The failures so far, if any.
    var failures: [String] { self.state.withLock { $0.failed } }

    /// Returns the pod startup latencies recorded since the last call.
    func takeStarts() -> Samples {
        self.state.withLock { state in
            defer { state.starts = [] }
            return Samples(state.starts)
        }
    }

    func created(_ name: String) {
        self.state.withLock { $0.alive[name] = ContinuousClock.now }
    }

    func failed(_ name: String, _ error: any Error) {
        self.state.withLock {
            $0.alive[name] = nil
            $0.failed.append("\(name): \(error)")
        }
    }

    /// Records the pod's startup latency.
    func started(_ name: String) {
        self.state.withLock { state in
            guard let begin = state.alive[name] else { return }
            state.starts.append(ContinuousClock.now - begin)
        }
    }

    func deleted(_ name: String) {
        self.state.withLock { if $0.alive.removeValue(forKey: name) != nil { $0.gone += 1 } }
    }
}
