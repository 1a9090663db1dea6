internal import ArgumentParser
internal import Cluster
internal import Logging

/// `martlet-bench node`: how fast the runtime is and what a pod costs, beside containerd.
struct NodeBenchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "node",
        abstract: "Measure this runtime beside Debian's containerd, and a node of this build."
    )

    @Option(help: "Number of pods to start and remove sequentially.") var pods = 50
    @Option(help: "Number of pods to start concurrently.") var together = 100
    @Option(help: "Number of 32 MiB images to pull.") var pulls = 5

    func validate() throws {
        guard self.pods > 0, (1...110).contains(self.together), self.pulls > 0 else {
            throw ValidationError(
                "pods and pulls are positive numbers, and no more than 110 pods are on a node at once"
            )
        }
    }

    func run() async throws {
        var logger = Logger(label: "bench")
        logger.logLevel = .error
        let console = Console()
        let bench = NodeBench(pods: self.pods, together: self.together, pulls: self.pulls, logger: logger)
        try await bench.run { console.line($0) }
    }
}
