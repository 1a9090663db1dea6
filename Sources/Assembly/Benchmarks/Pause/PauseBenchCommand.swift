internal import ArgumentParser
internal import Reporting

/// `martlet-bench pause`: checks that a cluster recovers by itself after its machine was suspended, and after it was
/// starved of CPU time.
struct PauseBenchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pause",
        abstract: "Stop a cluster, then starve it, and see that its Services answer as before and no pod has restarted."
    )

    @Option(help: "Minutes for which the cluster is paused.") var pauseMinutes = 10.0
    @Option(help: "Minutes of CPU starvation after the pause.") var starveMinutes = 10.0
    @Option(help: "Number of busy processes that starve the cluster; by default eight per CPU.") var busyProcesses: Int?

    func validate() throws {
        guard self.pauseMinutes > 0 else { throw ValidationError("--pause-minutes must be positive") }
        guard self.starveMinutes > 0 else { throw ValidationError("--starve-minutes must be positive") }
        guard self.busyProcesses ?? 0 >= 0 else { throw ValidationError("--busy-processes must not be negative") }
    }

    func run() async throws {
        let bench = PauseBench(
            pause: .seconds(self.pauseMinutes * 60),
            starvation: .seconds(self.starveMinutes * 60),
            busyProcesses: self.busyProcesses ?? ProcessorLoad.processesForAll * 8
        )
        try await bench.run(Console())
    }
}
