internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux

/// Creates and deletes pods at a fixed rate while other programs keep the CPUs busy. Afterwards nothing of the pods may
/// be left, and the cluster must have stayed healthy throughout.
struct SoakBench {
    /// The limit of existing pods: a node's capacity, less room for a few terminating ones.
    private static let aliveMax = 100

    var rate: Int
    /// The applications that are created each minute, beside the pods.
    var applications: Int
    var duration: Duration
    /// The number of processes that keep the CPUs busy.
    var busyProcesses: Int
    /// Another build of martlet; nil: this one.
    var program: String?

    /// - Parameter report: takes one line of results at a time.
    /// - Returns: how the cluster held, and what else went wrong.
    func run(
        _ report: @escaping @Sendable (String) -> Void
    ) async throws -> (signs: VitalSignsReport, failures: [String]) {
        let bench = self
        return try await BenchCluster.run(program: self.program) { cluster in
            _ = try await cluster.start()
            try await cluster.addSampleImage()
            let signs = try VitalSigns(cluster)
            try await signs.begin(image: cluster.sampleImage)
            try await Task.sleep(for: SoakMemory.settlingTime)
            var memory = SoakMemory(idleBytes: SoakTraces(cluster).anonymousBytes)
            let failures = try await bench.soak(cluster, signs: signs, memory: &memory, report: report)
            let held = try await signs.end()
            try await Task.sleep(for: SoakMemory.restTime)
            memory.restedBytes = SoakTraces(cluster).anonymousBytes
            report(memory.summary)
            return (held, failures + held.failures + memory.failures)
        }
    }

    private func soak(
        _ cluster: BenchCluster,
        signs: VitalSigns,
        memory: inout SoakMemory,
        report: @escaping @Sendable (String) -> Void
    ) async throws -> [String] {
        let load = try ProcessorLoad(processes: self.busyProcesses, limit: self.duration + .seconds(120))
        defer { load.stop() }
        async let _ = signs.observe()
        return try await self.churn(cluster, memory: &memory, report: report)
    }

    /// Returns what went wrong with the pods.
    private func churn(
        _ cluster: BenchCluster,
        memory: inout SoakMemory,
        report: @escaping @Sendable (String) -> Void
    ) async throws -> [String] {
        let client = try cluster.makeClient()
        let pods = SoakPods()
        let before = SoakTraces(cluster)
        let list: ObjectList<CoreV1.Pod> = try await client.list(namespace: "default")
        let watching = Task { try await Self.follow(pods, client, from: list.resourceVersion) }
        let start = ContinuousClock.now
        let end = start + self.duration
        let mix = SoakApplications(client: client, image: cluster.sampleImage)
        let perMinute = self.applications
        async let applications = perMinute > 0 ? mix.run(every: .seconds(60) / perMinute, until: end) : 0
        var next = start
        var minute = next + .seconds(60)
        var index = 0
        var late = 0
        while next < end {
            next += .seconds(1) / self.rate
            try await ContinuousClock().sleep(until: next)
            if pods.alive < Self.aliveMax {
                index += 1
                Self.create("soak-\(index)", image: cluster.sampleImage, pods: pods, client: client)
            } else {
                late += 1
            }
            guard ContinuousClock.now >= minute else { continue }
            minute += .seconds(60)
            let traces = SoakTraces(cluster)
            memory.busyBytes.append(traces.anonymousBytes)
            report("\(pods.gone) pods gone, \(pods.alive) there, start \(pods.takeStarts().summary); \(traces)")
        }
        // The last pods have a minute to terminate.
        let limit = ContinuousClock.now + .seconds(60)
        while pods.alive > 0, ContinuousClock.now < limit { try await Task.sleep(for: .milliseconds(100)) }
        report("\(try await applications) applications came and went")
        // A pod's resources may be released a moment after its object is gone.
        try await Task.sleep(for: .seconds(5))
        watching.cancel()
        await client.shutdown()
        let after = SoakTraces(cluster)
        report("before: \(before)")
        report("after \(pods.gone) pods, \(late) not made for want of room: \(after)")
        var failures: [String] = []
        if let failure = pods.failures.first {
            failures.append("\(pods.failures.count) pods failed; the first: \(failure)")
        }
        if pods.alive > 0 {
            failures.append("\(pods.alive) pods are stuck: \(pods.names.joined(separator: ", "))")
        }
        if !after.isNoMore(than: before) { failures.append("something is left of the pods") }
        return failures
    }

    private static func create(_ name: String, image: String, pods: SoakPods, client: KubernetesClient) {
        // With a grace period the object stays until the pod is cleaned up, so that terminating pods count too.
        let pod = PodLatency.pod(name, namespace: "default", image: image, graceSeconds: 1)
        pods.created(name)
        Task {
            do {
                _ = try await client.create(pod)
            } catch {
                pods.failed(name, error)
            }
        }
    }

    /// Deletes each pod once it runs, and records when it is gone.
    private static func follow(_ pods: SoakPods, _ client: KubernetesClient, from version: String) async throws {
        let scope = InformerScope(CoreV1.Pod.resource, namespace: "default")
        let feed = ObjectFeed(scope, client: client) { CoreV1.Pod(underlying: $0) }
        var running: Set<String> = []
        try await feed.wait(from: version, clock: SystemWallClock()) { change in
            switch change {
            case .replace: throw BenchError(message: "the watch of the pods has lost events")
            case .upsert(let pod):
                let name = pod.metadata.name
                guard pod.status.phase == .running, running.insert(name).inserted else { break }
                pods.started(name)
                Task {
                    do {
                        try await client.delete(CoreV1.Pod.self, namespace: "default", name: name)
                    } catch {
                        pods.failed(name, error)
                    }
                }
            case .remove(let pod):
                running.remove(pod.metadata.name)
                pods.deleted(pod.metadata.name)
            }
            return false
        }
    }
}
