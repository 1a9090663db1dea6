internal import ArgumentParser
internal import Glibc
internal import Reporting

/// `martlet-bench soak`: checks that a node leaks nothing and its cluster stays healthy while pods are continuously
/// created and deleted on a busy machine.
struct SoakBenchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "soak",
        abstract: "Create and delete pods on a busy node for long, and see what grows, leaks, fails or gets stuck."
    )

    @Option(help: "Pods created each second, and deleted when they run.") var rate = 20
    @Option(help: "Applications created each minute: a Deployment, PVC, Service, NetworkPolicy and Ingress each.")
    var applications = 30
    @Option(help: "Duration of the soak test in minutes. Growth is judged from 120 on.") var minutes = 120.0
    @Option(help: "Number of processes that keep the CPUs busy meanwhile; by default one per CPU.")
    var busyProcesses: Int?
    @Option(help: "Another martlet binary, with its shim next to it, to run first under the same load and compare.")
    var beside: String?

    func validate() throws {
        guard self.rate > 0, self.minutes > 0 else { throw ValidationError("rate and minutes are positive numbers") }
        guard self.busyProcesses ?? 0 >= 0 else { throw ValidationError("--busy-processes must not be negative") }
        guard self.applications >= 0 else { throw ValidationError("--applications must not be negative") }
        guard let beside else { return }
        guard access(beside, X_OK) == 0 else { throw ValidationError("--beside \(beside) is not an executable") }
    }

    func run() async throws {
        let console = Console()
        var bench = SoakBench(
            rate: self.rate,
            applications: self.applications,
            duration: .seconds(self.minutes * 60),
            busyProcesses: self.busyProcesses ?? ProcessorLoad.processesForAll
        )
        var other: VitalSignsReport?
        if let beside {
            bench.program = beside
            do {
                other = try await bench.run { console.line("\(beside): \($0)") }.signs
            } catch {
                if error is ExitCode { throw error }
                console.line("\(beside): \(error)")
            }
            bench.program = nil
        }
        let (signs, failures) = try await bench.run { console.line($0) }
        let rows = signs.rows.enumerated().map { index, row in
            [row.name, row.value] + (self.beside == nil ? [] : [other?.rows[index].value ?? "failed"])
        }
        let table = TextColumns(rows: [["", "this build"] + (self.beside.map { [$0] } ?? [])] + rows)
        for line in table.lines { console.line(line) }
        guard failures.isEmpty else { throw BenchError(message: failures.joined(separator: "; ")) }
        console.line("All held.")
    }
}
