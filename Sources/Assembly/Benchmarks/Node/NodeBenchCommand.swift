internal import ArgumentParser
internal import Glibc
internal import Linux
internal import Reporting
internal import Supervision

/// `martlet-bench node`: how fast pods start and what they cost. Nothing else should run, since all CPU time of the
/// machine is attributed to the pods.
struct NodeBenchCommand: AsyncParsableCommand {
    /// The part of a node that one turn starts and measures.
    enum Part: String, CaseIterable, ExpressibleByArgument {
        case node
        case runtime
        case day

        var rows: [String] {
            switch self {
            case .node: ["boot", "start", "resize", "together"]
            case .runtime: ["cri", "cri-pull", "cri-together"]
            case .day: NodeTurn.dayRows
            }
        }
    }

    static let configuration = CommandConfiguration(
        commandName: "node",
        abstract: "Measure a node and its runtime in turn with Kubernetes and containerd, and with an earlier build."
    )

    @OptionGroup var comparison: ComparisonOptions
    @Option(help: "Number of pods to start sequentially, and to resize, in each round.") var pods = 15
    @Option(help: "Number of pods to start concurrently.") var together = 100
    @Option(help: "Number of pods to start concurrently through the CRI alone.") var criTogether = 100
    @Option(help: "Number of 32 MiB images to pull in each round.") var pulls = 2
    @Option(help: "The script of the rows about a running cluster's day.") var dayScript = "Tests/Benchmarks/day.py"
    /// These two tell the copy of this program in an `IsolatedRun` whose turn it is.
    @Option(help: .private) var contender: Contender?
    @Option(help: .private) var part: Part?

    func validate() throws {
        guard self.part == nil || getppid() == 1 else { throw ValidationError("--part is for the benchmark's own use") }
        guard [self.pods, self.together, self.criTogether, self.pulls].allSatisfy((1...110).contains) else {
            throw ValidationError("each number of pods or images must be from 1 to 110")
        }
    }

    func run() async throws {
        let rows = try self.comparison.choose(from: Part.allCases.flatMap(\.rows), name: \.self)
        try await ComponentRun.untilDone {
            guard let contender, let part else { return try await self.compare(rows) }
            let keeper = try Scorekeeper(path: IsolatedRun.current.results)
            let turn = NodeTurn(
                options: self,
                contender: contender,
                rows: rows.filter(part.rows.contains),
                keeper: keeper
            )
            try await part == .runtime ? turn.measureRuntime() : turn.measureNode()
        }
    }

    private func compare(_ rows: [String]) async throws {
        let keeper = try Scorekeeper(path: self.comparison.results)
        for part in Part.allCases where part.rows.contains(where: { rows.contains($0) }) {
            var contenders: [Contender] = self.comparison.former == nil ? [.martlet] : [.former, .martlet]
            if self.comparison.kubernetesPrograms != nil || (part == .runtime && Files.exists(NodeRuntime.containerd)) {
                contenders.insert(.kubernetes, at: 0)
            }
            for (round, contender) in self.comparison.turns(of: contenders) {
                keeper.console.line("== \(keeper.console.elapsed) round \(round + 1): the \(part) of \(contender)")
                let run = try IsolatedRun()
                do {
                    try run.repeatCommand(adding: ["--contender", contender.rawValue, "--part", part.rawValue])
                } catch {
                    try? keeper.fail("set-up of the \(part)", of: contender, error)
                }
                keeper.board.add(text: Files.line(run.results) ?? "")
                do { try run.remove() } catch { keeper.console.line("cannot clean up: \(error)") }
                try keeper.save()
                try Task.checkCancellation()
            }
        }
        try keeper.finish()
    }
}
