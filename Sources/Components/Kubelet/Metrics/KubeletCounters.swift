internal import Synchronization

/// The kubelet's metric counters since it started. State: `Mutex`.
final class KubeletCounters: Sendable {
    /// The labels of a probe counter: the container, the probe type and the result.
    struct Probe: Hashable, Sendable {
        var podUID: String
        var pod: String
        var namespace: String
        var container: String
        var kind: ProbeKind
        var result: String
    }

    /// The labels of a counter of requests to the kubelet's server.
    struct Request: Hashable, Sendable {
        var method: String
        /// The first path segment only, which keeps the number of series small.
        var path: String
        var isLongRunning: Bool
    }

    private struct State {
        var probes: [Probe: Int] = [:]
        var requests: [Request: Int] = [:]
    }

    private let state = Mutex(State())

    func count(_ probe: Probe) { self.state.withLock { $0.probes[probe, default: 0] += 1 } }

    func count(_ request: Request) { self.state.withLock { $0.requests[request, default: 0] += 1 } }

    var requests: [Request: Int] { self.state.withLock { $0.requests } }

    var probes: [Probe: Int] { self.state.withLock { $0.probes } }

    /// Drops the probe counters of a pod that is gone.
    func forget(podUID: String) {
        self.state.withLock { state in state.probes = state.probes.filter { $0.key.podUID != podUID } }
    }
}

extension ProbeOutcome {
    /// The outcome as metrics name it.
    var metricResult: String {
        switch self {
        case .success: "successful"
        case .failure: "failed"
        case .error: "unknown"
        }
    }
}
