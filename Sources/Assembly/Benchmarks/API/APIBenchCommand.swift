internal import ArgumentParser

/// `martlet-bench api`: measures an API server's speed and resource usage.
struct APIBenchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "api",
        abstract: "Measure this API server beside kube-apiserver and etcd, an earlier build, or any other server."
    )

    @OptionGroup var comparison: ComparisonOptions
    @OptionGroup var kubernetes: KubernetesOptions
    @OptionGroup var sizes: APISizes
    @Option(help: "Kubeconfig of a further server; the namespaces `bench…` and two CRDs are left behind.")
    var kubeconfig: String?
    @Option(help: "PID of that server, to report its resource usage.") var pid: Int32?
    @Option(help: "Listen port of this API server, on 127.0.0.1; the earlier build gets the next.") var port = 26_443

    func run() async throws {
        let rows = try self.comparison.choose(from: APIRow.all(self.sizes), name: \.name)
        try await self.comparison.record { recorder in
            try await self.withServers([.kubernetes, .other, .former, .martlet]) { targets in
                try await self.measure(rows, on: targets, recorder: recorder)
            }
        }
    }

    /// Starts those of the contenders that the flags name, and keeps them running during `body`.
    private func withServers(
        _ contenders: ArraySlice<Contender>,
        started: [APITarget] = [],
        _ body: ([APITarget]) async throws -> Void
    ) async throws {
        guard let contender = contenders.first else { return try await body(started) }
        func proceed(_ kubeconfig: String?, _ meter: ProcessMeter?) async throws {
            let target = try kubeconfig.map { try APITarget(contender, kubeconfig: $0, meter: meter) }
            try await self.withServers(contenders.dropFirst(), started: started + [target].compactMap(\.self), body)
            await target?.shutdown()
        }
        switch contender {
        case .kubernetes:
            guard let programs = self.kubernetes.programs else { return try await proceed(nil, nil) }
            try await KubernetesServers.with(programs: programs) { try await proceed($0.kubeconfig, $0.meter) }
        case .other: try await proceed(self.kubeconfig, self.pid.map { ProcessMeter(pid: $0) })
        default:
            guard let program = self.comparison.program(of: contender) else { return try await proceed(nil, nil) }
            let port = self.port + (contender == .former ? 1 : 0)
            try await APIBenchServer.with(program: program, port: port) {
                try await proceed($0.kubeconfig, .node(supervisor: $0.pid))
            }
        }
    }

    private func measure(_ rows: [APIRow], on targets: [APITarget], recorder: ResultRecorder) async throws {
        let loads = targets.map { APILoad(target: $0, sizes: self.sizes) }
        for load in loads { try await load.prepare() }
        for row in rows {
            for (round, load) in self.comparison.schedule(of: loads) {
                let contender = Contender(rawValue: load.target.name)
                try await recorder.measure(row.title, of: contender) { try await load.inRound(round).run(row) }
            }
        }
    }
}
