internal import KubernetesAPI
internal import KubernetesClient
internal import Lifecycle
internal import Linux

/// One contender's share of one round of the node benchmark. It needs an `IsolatedRun`, which also cleans up after it.
struct NodeRound {
    let options: NodeBenchCommand
    let contender: Contender
    /// The names of the rows to measure.
    let rows: [String]
    let recorder: ResultRecorder
    private let began = ContinuousClock.now

    /// The `martlet` to measure; nil for Kubernetes and containerd.
    var martlet: String? { self.options.comparison.program(of: self.contender) }

    /// Makes an image whose process sleeps, and returns the path of its OCI layout.
    static func makeImage(_ name: String = NodeRuntime.image, payload: [UInt8] = []) async throws -> String {
        let directory = IsolatedRun.current.directory + "/image"
        try? Files.removeTree(directory)
        try Files.makeDirectories(directory)
        return try SampleImage.makeLayout(
            in: directory,
            name: name,
            command: ["sleep", "1000000"],
            payload: payload
        )
    }

    /// Measures a row if it was asked for.
    func measure(_ row: String, _ size: String, body: @escaping @Sendable () async throws -> [Reading]) async throws {
        if self.rows.contains(row) { try await self.recorder.measure("\(row), \(size)", of: self.contender, body) }
    }

    /// Starts a cluster of one node, and measures pods that are created through its API server.
    func measureNode() async throws {
        guard let martlet else { return try await self.measureKubernetes() }
        let cluster = try BenchCluster(program: martlet, stateDirectory: IsolatedRun.current.stateDirectory)
        try await withCleanup(cluster.remove) {
            _ = try await cluster.start()
            try await cluster.importImage(Self.makeImage())
            try await self.measurePods(cluster.makeClient())
            try await self.measureDay(kubeconfig: cluster.kubeconfig)
        }
    }

    private func measureKubernetes() async throws {
        let runtime = try await NodeRuntime.start(martlet: nil, image: Self.makeImage())
        try await KubernetesServers.with(programs: self.options.kubernetes.programs) { servers in
            let run = IsolatedRun.current
            let arguments = [
                "--kubeconfig", servers.kubeconfig, "--root-dir", run.directory + "/kubelet", "--cgroup-root",
                run.cgroup,
                "--container-runtime-endpoint", "unix://\(runtime.directory)/cri.sock", "--node-ip",
                IsolatedRun.address,
                "--hostname-override=bench", "--cluster-dns=10.0.0.10", "--resolv-conf=", "--fail-swap-on=false",
                "--eviction-hard=", "--image-gc-high-threshold=100",
            ]
            let kubelet = try servers.run("kubelet", arguments)
            try servers.startControllers()
            let client = try servers.makeClient()
            try await kubelet.wait(until: .now + .seconds(120)) {
                try? await Task.sleep(for: .milliseconds(200))
                return (try? await client.get(CoreV1.Node.self, name: "bench"))?.spec.taints.isEmpty == true
            }
            try await self.measurePods(client)
            try await self.measureDay(kubeconfig: servers.kubeconfig)
            try servers.check()
        }
    }

    private func measurePods(_ client: KubernetesClient) async throws {
        let count = self.options.pods
        let together = self.options.together
        // With a grace period, a pod's object stays until the kubelet has cleaned up.
        let plain = PodLatency(client: client, image: NodeRuntime.image, graceSeconds: 1)
        let resizable = PodLatency(
            client: client,
            image: plain.image,
            resources: ResizeLatency.resources,
            graceSeconds: 1
        )
        let late = BenchError(message: "the first pod did not run within two minutes")
        try await SystemWallClock().withTimeout(.seconds(120), throwing: late) {
            while (try? await client.get(CoreV1.ServiceAccount.self, namespace: "default", name: "default")) == nil {
                try await Task.sleep(for: .milliseconds(100))
            }
            _ = try await plain.start("first")
        }
        let boot = ContinuousClock.now - self.began
        try await self.measure("boot", "1 pod") { [.time("first pod Running", boot)] }
        try await self.measure("start", "\(count) pods") {
            var samples = Samples()
            for index in 0..<count {
                // Kubernetes' kubelet looks at its containers once a second, so the starts are spread over that period.
                try await Task.sleep(for: .seconds((Double(index) + 0.5) / Double(count)))
                samples.append(try await resizable.start("single-\(index)").1)
            }
            return Reading.percentiles(samples)
        }
        let hasPods = self.rows.contains("start")
        try await self.measure("resize", "\(count) pods") {
            if !hasPods { _ = try await resizable.startTogether(count: count) }
            let pods: ObjectList<CoreV1.Pod> = try await client.list(namespace: "default")
            return try await ResizeLatency(client: client).measure(pods.items.filter { $0.metadata.name != "first" })
        }
        try await self.measure("together", "\(together) pods") { try await Self.lives(of: together, plain) }
        try await plain.removeAll()
        await client.shutdown()
    }

    /// Measures many pods from their creation on an empty node until they are gone.
    private static func lives(of count: Int, _ pods: PodLatency) async throws -> [Reading] {
        // The node and the kernel do some work after they have reported a change.
        let aftermath = Duration.seconds(1)
        try await pods.removeAll()
        try await Task.sleep(for: aftermath)
        let before = ProcessMeter.timeOfOthers()
        let duration = try await pods.startTogether(count: count)
        try await Task.sleep(for: aftermath * 2)
        let bytes = IsolatedRun.anonymousBytes()
        try await pods.removeAll()
        try await Task.sleep(for: aftermath)
        return [
            .time("all Running", duration),
            .time("CPU of a pod's life", (ProcessMeter.timeOfOthers() - before) / count),
            .memory("anonymous memory", bytes: bytes),
        ]
    }
}
