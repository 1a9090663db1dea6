internal import ArgumentParser
internal import Reporting

/// `martlet-bench cluster`: a cluster of this build, measured on this machine.
struct ClusterBenchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cluster",
        abstract: "Measure what a whole cluster costs and how fast it is."
    )

    @Option(help: "An image to run, in place of the sample's.") var image: String?
    @Option(help: "Number of pods to start sequentially.") var pods = 50
    @Option(help: "Seconds to watch the idle cluster for.") var idleSeconds = 60
    @Option(help: "Seconds for each rate.") var rateSeconds = 3
    @Option(help: "Seconds to count the idle cluster's disk writes for; 0 leaves that out.") var writesSeconds = 300
    @Option(help: "Directory with kube-apiserver, kube-scheduler and kube-controller-manager, if not on the PATH.")
    var kubernetesPrograms: String?

    func run() async throws {
        let bench = ClusterBench(
            image: self.image,
            pods: self.pods,
            idle: .seconds(self.idleSeconds),
            rate: .seconds(self.rateSeconds),
            writes: IdleWrites(duration: .seconds(self.writesSeconds), programs: self.kubernetesPrograms)
        )
        let console = Console()
        try await bench.run { console.line($0) }
    }
}
