internal import ArgumentParser
internal import Glibc

/// The flags of the benchmarks that measure this build in turn with Kubernetes and with an earlier build.
struct ComparisonOptions: ParsableArguments {
    @Option(help: "Directory with the programs of Kubernetes to compare with; etcd may be on the PATH.")
    var kubernetesPrograms: String?
    @Option(help: "An earlier martlet to compare with, with its shim next to it.") var former: String?
    @Option(help: "Number of rounds, of which the median is shown.") var rounds = 3
    @Option(help: "Names of the rows to measure, separated by commas; all by default.") var rows = ""
    @Option(help: "File for the readings of all rounds, as tab-separated values.") var results: String?

    func validate() throws {
        guard self.rounds > 0 else { throw ValidationError("--rounds must be positive") }
        if let former, access(former, X_OK) != 0 { throw ValidationError("--former \(former) is not an executable") }
        if let kubernetesPrograms, access(kubernetesPrograms + "/kube-apiserver", X_OK) != 0 {
            throw ValidationError("--kubernetes-programs \(kubernetesPrograms) has no kube-apiserver")
        }
    }

    /// Returns those of the rows that were asked for. Throws if an unknown one was.
    func choose<Row>(from all: [Row], name: (Row) -> String) throws -> [Row] {
        let asked = self.rows.split(separator: ",").map(String.init)
        let known = Set(all.map(name))
        if let unknown = asked.first(where: { !known.contains($0) }) {
            throw ValidationError("there is no row \(unknown): choose from \(known.sorted().joined(separator: ","))")
        }
        return all.filter { asked.isEmpty || asked.contains(name($0)) }
    }

    /// Returns the order of measurements. Each round begins with another contender, so that a machine that grows faster
    /// or slower favors none.
    func turns<Value>(of contenders: [Value]) -> [(round: Int, contender: Value)] {
        (0..<self.rounds).flatMap { round in
            contenders.indices.map { (round, contenders[($0 + round) % contenders.count]) }
        }
    }
}
