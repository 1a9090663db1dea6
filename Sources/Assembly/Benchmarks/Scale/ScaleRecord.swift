internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Reporting
internal import Synchronization

/// The progress, latencies and costs of the scale benchmark, phase by phase. State: `Mutex`.
final class ScaleRecord: Sendable {
    /// A kind of request whose latency is reported.
    enum Request: String, CaseIterable {
        case create = "create an object"
        case lease = "renew a Lease"
        case nodeStatus = "patch a node's status"
        case podStatus = "patch a pod's status"
        case get = "get a pod"
        case delete = "delete a pod"
        case listPods = "list a namespace's pods"
        case listNodes = "list all nodes"

        /// The limit for the 99th percentile, from the API call latency SLOs of Kubernetes' SIG Scalability.
        var objective: Duration { .seconds(self == .listPods || self == .listNodes ? 30 : 1) }
    }

    private struct Phase {
        let start = ContinuousClock.now
        var usedBefore: [Duration] = []
        var latencies: [Request: Samples] = [:]
        var failures: [Request: Int] = [:]
        var lastFailure: String?
        var peakBytes = 0
    }

    /// The number of nodes that have registered and listed their pods.
    let nodes = Atomic(0)
    /// The pods that were reported Running, and not deleted.
    let pods = Mutex<[ObjectKey]>([])
    private let meters = Mutex<[(name: String, meter: ProcessMeter)]>([])
    private let phase = Mutex(Phase())
    private let console = Console()

    /// Begins a phase in which these processes are measured.
    func begin(with processes: [ServerProcess]) {
        let meters = processes.map { (name: $0.name, meter: ProcessMeter(pid: $0.pid)) }
        self.meters.withLock { $0 = meters }
        self.phase.withLock { $0 = Phase(usedBefore: meters.map { $0.meter.processorTime() }) }
    }

    private var processes: [(name: String, meter: ProcessMeter)] { self.meters.withLock { $0 } }
    var nodeCount: Int { self.nodes.load(ordering: .relaxed) }
    var podCount: Int { self.pods.withLock { $0.count } }

    /// Makes a request, and records the time until it succeeds. Throws its tenth failure.
    @discardableResult
    func measure<Answer>(_ request: Request, _ body: () async throws -> Answer) async throws -> Answer {
        let start = ContinuousClock.now
        var failures = 0
        while true {
            do {
                let answer = try await body()
                self.phase.withLock { $0.latencies[request, default: Samples()].append(.now - start) }
                return answer
            } catch {
                try Task.checkCancellation()
                let message = "\(request.rawValue): \(error)"
                failures += 1
                guard failures < 10 else { throw BenchError(message: message) }
                self.phase.withLock {
                    $0.failures[request, default: 0] += 1
                    $0.lastFailure = message
                }
                try await Task.sleep(for: .seconds(failures))
            }
        }
    }

    func printProgress() {
        let bytes = self.processes.reduce(0) { $0 + $1.meter.resident().anonymousBytes }
        let failure = self.phase.withLock { phase in
            phase.peakBytes = max(phase.peakBytes, bytes)
            return phase.lastFailure.take()
        }
        let size = "\(self.nodeCount) nodes, \(self.podCount) pods, \(bytes.mebibytesText) anonymous"
        self.console.line("\(self.console.elapsed): \(size)\(failure.map { "; failed to \($0)" } ?? "")")
    }

    /// Prints the results since the previous call.
    func endPhase(_ name: String) {
        self.printProgress()
        let next = Phase(usedBefore: self.processes.map { $0.meter.processorTime() })
        let phase = self.phase.withLock { exchange(&$0, with: next) }
        let seconds = (next.start - phase.start).seconds
        let peak = "anonymous memory was at most \(phase.peakBytes.mebibytesText)"
        var lines = ["", "\(name): \(seconds, decimals: 0) s; \(peak) (objective: 3,072 MiB)"]
        lines += self.costs(of: phase, seconds: seconds).lines + [""]
        lines += Self.latencies(of: phase, seconds: seconds).lines + [""]
        for line in lines { self.console.line(line) }
    }

    private func costs(of phase: Phase, seconds: Double) -> TextColumns {
        var rows = [["", "anonymous", "with mapped files", "CPU", "cores"]]
        func add(_ name: String, _ meters: [ProcessMeter], before: Duration) {
            let used = (meters.reduce(Duration.zero) { $0 + $1.processorTime() } - before).seconds
            let anonymous = meters.reduce(0) { $0 + $1.resident().anonymousBytes }.mebibytesText
            let all = meters.reduce(0) { $0 + $1.proportionalBytes() }.mebibytesText
            rows.append([name, anonymous, all, "\(used, decimals: 1) s", "\(used / seconds, decimals: 2)"])
        }
        for (process, before) in zip(self.processes, phase.usedBefore) {
            add(process.name, [process.meter], before: before)
        }
        add("all", self.processes.map(\.meter), before: phase.usedBefore.reduce(.zero, +))
        return TextColumns(rows: rows)
    }

    private static func latencies(of phase: Phase, seconds: Double) -> TextColumns {
        var rows = [["", "per second", "retries", "p50", "p90", "p99", "objective"]]
        for request in Request.allCases {
            guard let samples = phase.latencies[request] else { continue }
            let rate = Double(samples.values.count) / seconds
            let verdict = samples.percentile(0.99) <= request.objective ? "met" : "MISSED"
            var row = [request.rawValue, "\(rate, decimals: 1)", "\(phase.failures[request] ?? 0)"]
            row += [0.5, 0.9, 0.99].map { samples.percentile($0).millisecondsText }
            rows.append(row + ["\(request.objective.seconds, decimals: 0) s: \(verdict)"])
        }
        return TextColumns(rows: rows)
    }
}
