internal import Cluster
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging

/// Measures this runtime and containerd in turn, pod by pod, so that whatever slows the machine slows both, and then a
/// whole node of this build. Nothing else should run: all CPU time of the machine is attributed to the pod.
struct NodeBench {
    private static let payloadBytes = 32 << 20

    var pods: Int
    var together: Int
    var pulls: Int
    var logger: Logger

    /// - Parameter report: takes one line of results at a time.
    func run(_ report: @Sendable (String) -> Void) async throws {
        let directory = try ServerProcess.makeDirectory(for: "node", mode: 0o711)
        var runtimes: [NodeRuntime] = []
        do {
            for program in NodeRuntime.Program.allCases {
                guard Files.exists(program.path) else {
                    report("\(program.path) is not installed: nothing to compare with")
                    continue
                }
                runtimes.append(try NodeRuntime(program, in: directory, logger: self.logger))
            }
            try await self.compare(runtimes, directory: directory, report: report)
        } catch {
            for runtime in runtimes { await runtime.remove() }
            try? Files.removeTree(directory)
            throw error
        }
        for runtime in runtimes { await runtime.remove() }
        try Files.removeTree(directory)
        try await self.measureNode(report)
    }

    private func compare(
        _ runtimes: [NodeRuntime],
        directory: String,
        report: @Sendable (String) -> Void
    ) async throws {
        let image = try await self.makeImage(in: directory + "/image", NodeRuntime.image)
        var results: [NodeResult] = []
        for runtime in runtimes {
            try await runtime.start()
            try await runtime.importImage(image)
            results.append(NodeResult(name: runtime.program.rawValue))
            // The first pods are slower, so they are not measured.
            for index in 0..<2 { _ = try await NodePod("warm-\(index)", runtime).live() }
        }
        for index in 0..<self.pods {
            for (position, runtime) in runtimes.enumerated() {
                let before = ProcessMeter.machineTime()
                let life = try await NodePod("pod-\(index)", runtime).live()
                results[position].add(life, processor: ProcessMeter.machineTime() - before)
            }
        }
        for (position, runtime) in runtimes.enumerated() { try await self.startTogether(runtime, &results[position]) }
        let registry = try BenchRegistry(in: directory)
        defer { registry.stop() }
        for index in 0..<self.pulls {
            var payload = [UInt8](repeating: 0, count: Self.payloadBytes)
            _ = try payload.withUnsafeMutableBytes { try Descriptor(path: "/dev/urandom", .readOnly).read(into: $0) }
            let layout = try await self.makeImage(in: directory + "/pull", "pull-\(index)", payload: payload)
            let name = try await registry.push(layout, name: "pull-\(index)")
            for (position, runtime) in runtimes.enumerated() {
                // A pull must not wait for the dirty pages of the other runtime's pull or of the image build.
                try Descriptor(path: directory, .directory).syncFileSystem()
                results[position].pull.append(try await runtime.pull(name))
            }
        }
        NodeResult.compare(results, report)
    }

    private func makeImage(in directory: String, _ name: String, payload: [UInt8] = []) async throws -> String {
        try? Files.removeTree(directory)
        try Files.makeDirectories(directory)
        return try await SampleImage.makeLayout(
            in: directory,
            name: name,
            command: ["sleep", "1000000"],
            payload: payload
        )
    }

    private func startTogether(_ runtime: NodeRuntime, _ result: inout NodeResult) async throws {
        let pods = (0..<self.together).map { NodePod("together-\($0)", runtime) }
        let begin = ContinuousClock.now
        try await withThrowingTaskGroup(of: Void.self) { group in
            for pod in pods { group.addTask { _ = try await pod.start() } }
            try await group.waitForAll()
        }
        result.together = (pods.count, ContinuousClock.now - begin)
        let shims = runtime.shims().map { ProcessMeter(pid: $0).proportionalBytes() }
        result.shimBytes = shims.reduce(0, +) / max(shims.count, 1)
        let resident = ProcessMeter(pid: runtime.pid).resident()
        result.residentBytes = resident.totalBytes
        result.anonymousBytes = resident.anonymousBytes
        try await runtime.removeAll()
    }

    /// Starts a cluster and measures pods that are created through its API server.
    private func measureNode(_ report: @Sendable (String) -> Void) async throws {
        let cluster = try BenchCluster()
        do {
            _ = try await cluster.start()
            try await cluster.addSampleImage()
            let client = try cluster.makeClient()
            let latency = PodLatency(client: client, image: cluster.sampleImage)
            _ = try await latency.measure(count: 2) { _ in }
            let single = try await latency.measure(count: self.pods) { _ in }
            report("pod create to Running, through the API server: \(single.summary)")
            let resizable = PodLatency(client: client, image: cluster.sampleImage, resources: ResizeLatency.resources)
            _ = try await resizable.measure(count: 1) { pod in
                let title = "pod resize, from the API server's answer to the container's cgroup"
                guard pod.status.containerStatuses.first?.resources != nil else {
                    return report("\(title): the measured build cannot resize")
                }
                report("\(title): \(try await ResizeLatency(client: client).measure(pod, count: self.pods).summary)")
            }
            let all = try await latency.measureTogether(count: self.together)
            report("\(self.together) pods at once, through the API server: all Running after \(all.millisecondsText)")
            await client.shutdown()
        } catch {
            try await cluster.remove()
            throw error
        }
        try await cluster.remove()
    }
}
