internal import ArgumentParser
internal import Glibc
internal import Linux
internal import Supervision

/// `martlet-bench node`: how fast pods start and what they cost. Nothing else should run, since all CPU time of the
/// machine is attributed to the pods.
struct NodeBenchCommand: AsyncParsableCommand {
    /// The part of a node that one run starts and measures.
    enum Part: String, CaseIterable, ExpressibleByArgument {
        case node
        case runtime
        case day

        var rows: [String] {
            switch self {
            case .node: ["boot", "start", "resize", "together"]
            case .runtime: ["cri", "cri-pull", "cri-together"]
            case .day: NodeRound.dayRows
            }
        }
    }

    static let configuration = CommandConfiguration(
        commandName: "node",
        abstract: "Measure a node and its runtime beside Kubernetes and containerd, and beside an earlier build."
    )

    @OptionGroup var comparison: ComparisonOptions
    @OptionGroup var kubernetes: KubernetesOptions
    @Option(help: "Number of pods to start sequentially, and to resize, in each round.") var pods = 15
    @Option(help: "Number of pods to start concurrently.") var together = 100
    @Option(help: "Number of pods to start concurrently through the CRI alone.") var criTogether = 100
    @Option(help: "Number of 32 MiB images to pull in each round.") var pulls = 2
    @Option(help: "The script of the rows about a running cluster's day.") var dayScript = "Tests/Benchmarks/day.py"
    /// These two tell the copy of this program in an `IsolatedRun` what to measure.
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
        guard let contender, let part else { return try await self.comparison.record { try self.compare(rows, $0) } }
        try await ComponentRun.untilDone {
            let recorder = try ResultRecorder(path: IsolatedRun.current.results)
            let round = NodeRound(
                options: self,
                contender: contender,
                rows: rows.filter(part.rows.contains),
                recorder: recorder
            )
            try await part == .runtime ? round.measureRuntime() : round.measureNode()
        }
    }

    private func compare(_ rows: [String], _ recorder: ResultRecorder) throws {
        for part in Part.allCases where part.rows.contains(where: { rows.contains($0) }) {
            let peers =
                part == .runtime && Files.exists(NodeRuntime.containerd) ? [.kubernetes] : self.kubernetes.contenders
            for (round, contender) in self.comparison.schedule(of: peers + self.comparison.builds) {
                try recorder.isolate(part.rawValue, round: round, of: contender) {
                    try $0.repeatCommand(adding: ["--contender", contender.rawValue, "--part", part.rawValue])
                }
            }
        }
    }
}
