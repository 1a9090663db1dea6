internal import Linux

extension NodeRound {
    /// Starts a container runtime, and measures it through its CRI.
    func measureRuntime() async throws {
        let runtime = try await NodeRuntime.start(martlet: self.martlet, image: Self.makeImage())
        let pods = self.options.pods
        let pulls = self.options.pulls
        let together = self.options.criTogether
        // The first pod is slower, so it is not measured.
        _ = try await NodePod("first", runtime).live()
        try await self.measure("cri", "\(pods) pods") { try await Self.lives(of: pods, on: runtime) }
        try await self.measure("cri-pull", "32 MiB") { try await Self.pull(pulls, on: runtime) }
        try await self.measure("cri-together", "\(together) pods") { try await Self.start(together, on: runtime) }
    }

    private static func lives(of count: Int, on runtime: NodeRuntime) async throws -> [Reading] {
        let before = ProcessMeter.timeOfOthers()
        var lives: [NodePod.Life] = []
        for index in 0..<count { lives.append(try await NodePod("pod-\(index)", runtime).live()) }
        let steps = [
            ("RunPodSandbox ", lives.map(\.sandbox)), ("create and start ", lives.map(\.container)),
            ("ExecSync ", lives.map(\.exec)), ("stop and remove ", lives.map(\.removal)),
        ]
        return [.time("CPU of a pod's life", (ProcessMeter.timeOfOthers() - before) / count)]
            + steps.flatMap { Reading.percentiles(Samples($1), prefix: $0) }
    }

    private static func pull(_ count: Int, on runtime: NodeRuntime) async throws -> [Reading] {
        let registry = try BenchRegistry(in: runtime.directory)
        defer { registry.stop() }
        var samples = Samples()
        for index in 0..<count {
            let payload = try [UInt8](unsafeUninitializedCapacity: 32 << 20) { buffer, count in
                count = try Descriptor(path: "/dev/urandom", .readOnly).read(into: .init(buffer))
            }
            let layout = try await Self.makeImage("pull-\(index)", payload: payload)
            let name = try await registry.push(layout, name: "pull-\(index)")
            // A pull must not wait for the dirty pages of the image's build.
            try Descriptor(path: runtime.directory, .directory).syncFileSystem()
            samples.append(try await runtime.pull(name))
        }
        return Reading.percentiles(samples)
    }

    private static func start(_ count: Int, on runtime: NodeRuntime) async throws -> [Reading] {
        let begin = ContinuousClock.now
        try await APILoad.spread(over: count, count: count) { number, _ in
            _ = try await NodePod("together-\(number)", runtime).start()
        }
        let duration = ContinuousClock.now - begin
        let shims = ProcessMeter.find(["containerd-shim"]).reduce(0) { $0 + ProcessMeter(pid: $1).proportionalBytes() }
        let resident = ProcessMeter(pid: runtime.pid).resident()
        return [
            .time("all started", duration), .memory("shim's PSS per pod", bytes: shims / count),
            .memory("runtime, resident", bytes: resident.totalBytes),
            .memory("runtime, anonymous", bytes: resident.anonymousBytes),
        ]
    }
}
