internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Lifecycle
internal import NIOCore
internal import Synchronization
internal import Transport

/// Monitors a cluster's health through the Kubernetes API: `livez` answers, nodes renew their leases, and container
/// probes succeed. State: `Mutex`.
final class VitalSigns: Sendable {
    private struct State {
        var report = VitalSignsReport()
        /// The time of the last lease renewal, by node.
        var renewedAt: [String: Instant] = [:]
        /// Probes before the pod was ready, of which some may fail.
        var earlyProbes = VitalSignsReport.Probes()
    }

    private static let livezInterval = Duration.milliseconds(100)
    private static let livezTimeout = Duration.seconds(10)
    private static let leaseNamespace = "kube-node-lease"
    private static let podNamespace = "kube-system"
    private static let podName = "soak-probed"

    private let client: KubernetesClient
    private let http: HTTPClient
    private let state = Mutex(State())

    init(_ cluster: BenchCluster) throws {
        self.client = try cluster.makeClient()
        self.http = try cluster.makeHTTPClient()
    }

    /// Makes the pod whose probes are counted, and returns when it is ready.
    func begin(image: String) async throws {
        var pod = PodLatency.pod(Self.podName, namespace: Self.podNamespace, image: image)
        pod.spec.containers[0].livenessProbe = SampleImage.probe
        pod.spec.containers[0].readinessProbe = SampleImage.probe
        try await self.client.create(pod)
        let late = BenchError(message: "the probed pod is not ready")
        try await SystemWallClock().wait(every: .milliseconds(100), timeout: .seconds(60), throwing: late) {
            let pod: CoreV1.Pod = try await self.client.get(namespace: Self.podNamespace, name: Self.podName)
            return pod.status.conditions.contains { $0.type == .ready && $0.status == .true }
        }
        let early = try await self.probes()
        self.state.withLock { $0.earlyProbes = early }
    }

    /// Watches until the task is cancelled.
    func observe() async {
        await withDiscardingTaskGroup { group in
            group.addTask(priority: .high) { await self.askLivez() }
            group.addTask(priority: .high) { await self.followLeases() }
        }
    }

    private func askLivez() async {
        let head = HTTPRequestHead(method: "GET", path: "/livez")
        while !Task.isCancelled {
            let begin = ContinuousClock.now
            let response = try? await self.http.execute(head, timeout: Self.livezTimeout)
            let text = try? await response?.body.collect(upTo: 1 << 16)
            let duration = ContinuousClock.now - begin
            if Task.isCancelled { return }
            self.state.withLock { state in
                if response?.status == 200, text != nil {
                    state.report.livez.append(duration)
                } else {
                    state.report.unanswered += 1
                }
            }
            try? await Task.sleep(for: Self.livezInterval)
        }
    }

    private func followLeases() async {
        while !Task.isCancelled {
            do {
                let leases: WatchStream<CoordinationV1.Lease> = try await self.client.watch(
                    namespace: Self.leaseNamespace,
                    WatchOptions()
                )
                for try await event in leases {
                    switch event {
                    case .added(let lease), .modified(let lease):
                        guard let time = lease.spec.renewTime?.instant else { continue }
                        self.renewed(lease.metadata.name, at: time)
                    case .deleted, .bookmark: continue
                    }
                }
            } catch {
                // The next watch starts with the lease's current state.
                try? await Task.sleep(for: .milliseconds(100))
            }
        }
    }

    private func renewed(_ node: String, at time: Instant) {
        self.state.withLock { state in
            defer { state.renewedAt[node] = time }
            guard let last = state.renewedAt[node], time > last else { return }
            state.report.renewals.append(time - last)
        }
    }

    /// Ends the observation and returns the cluster's health report.
    func end() async throws -> VitalSignsReport {
        let probes = try await self.probes()
        await self.client.shutdown()
        await self.http.shutdown()
        let now = SystemWallClock().now()
        return self.state.withLock { state in
            var report = state.report
            report.leases = state.renewedAt.count
            // A lease that is overdue at the end has no renewal that would have recorded the delay.
            for time in state.renewedAt.values where now - time > VitalSignsReport.renewalMax {
                report.renewals.append(now - time)
            }
            report.probes.all = probes.all - state.earlyProbes.all
            report.probes.failed = probes.failed - state.earlyProbes.failed
            report.probes.undecided = probes.undecided - state.earlyProbes.undecided
            return report
        }
    }

    /// Reads the probe counts from the kubelets' metrics.
    private func probes() async throws -> VitalSignsReport.Probes {
        let nodes: ObjectList<CoreV1.Node> = try await self.client.list()
        var counts = VitalSignsReport.Probes()
        for node in nodes.items {
            let path = "/api/v1/nodes/\(node.metadata.name)/proxy/metrics/probes"
            let response = try await self.http.execute(HTTPRequestHead(method: "GET", path: path))
            let text = String(buffer: try await response.body.collect(upTo: 1 << 24))
            guard response.status == 200 else { throw BenchError(message: "GET \(path): \(text)") }
            for line in text.split(separator: "\n") where line.contains("pod=\"\(Self.podName)\"") {
                let count = line.split(separator: " ").last.flatMap { Int($0) } ?? 0
                counts.all += count
                if line.contains("result=\"failed\"") { counts.failed += count }
                if line.contains("result=\"unknown\"") { counts.undecided += count }
            }
        }
        return counts
    }
}
