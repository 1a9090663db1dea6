internal import ArgumentParser
internal import Glibc
internal import Supervision

/// The flags of all benchmarks that measure this build beside an earlier one, or beside a peer.
struct ComparisonOptions: ParsableArguments {
    @Option(help: "An earlier martlet to compare with, with its shim next to it.") var former: String?
    @Option(help: "Number of rounds, of which the median is shown; by default 3, or 1 if a round takes long.")
    var rounds: Int?
    @Option(help: "Names of the rows to measure, separated by commas; all by default.") var rows = ""
    @Option(help: "File for the readings of all rounds, as tab-separated values.") var results: String?

    func validate() throws {
        guard self.rounds ?? 1 > 0 else { throw ValidationError("--rounds must be positive") }
        if let former, access(former, X_OK) != 0 { throw ValidationError("--former \(former) is not an executable") }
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

    /// The builds of Martlet that are measured.
    var builds: [Contender] { self.former == nil ? [.martlet] : [.former, .martlet] }

    /// Returns the path of a build's `martlet`; nil for another contender.
    func program(of contender: Contender) -> String? {
        switch contender {
        case .martlet: MeasuredProgram.path
        case .former: self.former
        default: nil
        }
    }

    /// Returns the contenders of each round. Each round begins with another one, so that a machine that grows faster or
    /// slower favors none.
    func orders<Value>(of contenders: [Value], defaultRounds: Int = 3) -> [[Value]] {
        (0..<(self.rounds ?? defaultRounds)).map { round in
            contenders.indices.map { contenders[($0 + round) % contenders.count] }
        }
    }

    /// Returns the same as one list of measurements.
    func schedule<Value>(of contenders: [Value], defaultRounds: Int = 3) -> [(round: Int, contender: Value)] {
        self.orders(of: contenders, defaultRounds: defaultRounds).enumerated().flatMap { round, order in
            order.map { (round, $0) }
        }
    }

    /// Runs a benchmark until it is done or interrupted, and prints its table.
    /// - Throws: `BenchError` if a measurement has failed.
    func record(_ body: @escaping @Sendable (ResultRecorder) async throws -> Void) async throws {
        try await ComponentRun.untilDone {
            let recorder = try ResultRecorder(path: self.results)
            try await body(recorder)
            try recorder.finish()
        }
    }
}

/// The flag of the benchmarks that can start the programs of Kubernetes.
struct KubernetesOptions: ParsableArguments {
    @Option(
        name: .customLong("kubernetes-programs"),
        help: "Directory with the programs of Kubernetes to compare with; etcd may be on the PATH."
    )
    var programs: String?

    /// The contender that the flag adds, if any.
    var contenders: [Contender] { self.programs == nil ? [] : [.kubernetes] }

    func validate() throws {
        if let programs, access(programs + "/kube-apiserver", X_OK) != 0 {
            throw ValidationError("--kubernetes-programs \(programs) has no kube-apiserver")
        }
    }
}
