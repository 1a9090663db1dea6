internal import ArgumentParser
internal import Supervision

/// `martlet-bench api`: measures an API server's speed and resource usage.
struct APIBenchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "api",
        abstract: "Measure this API server in turn with kube-apiserver and etcd, an earlier build, or any other server."
    )

    @OptionGroup var comparison: ComparisonOptions
    @OptionGroup var sizes: APISizes
    @Option(help: "Kubeconfig of a further server; the namespaces `bench…` and two CRDs are left behind.")
    var kubeconfig: String?
    @Option(help: "PID of that server, to report its resource usage.") var pid: Int32?
    @Option(help: "Listen port of this API server, on 127.0.0.1; the earlier build gets the next.") var port = 26_443

    func run() async throws {
        let rows = try self.comparison.choose(from: APIRow.all(self.sizes), name: \.name)
        try await ComponentRun.untilDone {
            let keeper = try Scorekeeper(path: self.comparison.results)
            try await self.withServers(Contender.allCases[...]) { targets in
                try await self.measure(rows, on: targets, keeper: keeper)
            }
            try keeper.finish()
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
            guard let programs = self.comparison.kubernetesPrograms else { return try await proceed(nil, nil) }
            try await KubernetesServers.with(programs: programs) { try await proceed($0.kubeconfig, $0.meter) }
        case .other: try await proceed(self.kubeconfig, self.pid.map { ProcessMeter(pid: $0) })
        case .former, .martlet:
            let program = contender == .former ? self.comparison.former : MeasuredProgram.path
            guard let program else { return try await proceed(nil, nil) }
            let port = self.port + (contender == .former ? 1 : 0)
            try await APIBenchServer.with(program: program, port: port, logger: BenchCluster.logger) {
                try await proceed($0.kubeconfig, .node(supervisor: $0.pid))
            }
        }
    }

    private func measure(_ rows: [APIRow], on targets: [APITarget], keeper: Scorekeeper) async throws {
        let loads = targets.map { APILoad(target: $0, sizes: self.sizes) }
        for load in loads { try await load.prepare() }
        for row in rows {
            for (round, load) in self.comparison.turns(of: loads) {
                guard let contender = Contender(rawValue: load.target.name) else { continue }
                try await keeper.measure(row.title, of: contender) { try await load.inRound(round).run(row) }
            }
        }
    }
}
