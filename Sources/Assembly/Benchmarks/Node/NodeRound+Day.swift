internal import Linux

extension NodeRound {
    /// The rows of `Tests/Benchmarks/day.py`, in the order in which they are measured on one cluster.
    static let dayRows = ["idle", "streams", "probes", "requests", "addons", "secrets", "crds", "rest"]

    /// Measures what a running cluster does all day. A script makes the requests, since most rows need kubectl.
    func measureDay(kubeconfig: String) async throws {
        for row in Self.dayRows {
            let script = Child(
                path: self.options.dayScript,
                arguments: [row, kubeconfig, NodeRuntime.image],
                environment: CurrentProcess.environment
            )
            try await self.measure(row, "by day") {
                let outcome = try script.run(silenceMilliseconds: 240_000, collectsErrors: true)
                guard outcome.status == 0 else {
                    throw BenchError(message: String(decoding: outcome.errors.suffix(500), as: UTF8.self))
                }
                return String(decoding: outcome.output, as: UTF8.self).split(separator: "\n").compactMap { line in
                    let cells = line.split(separator: "\t")
                    return cells.last.flatMap { Double($0) }.map { Reading(measure: String(cells[0]), value: $0) }
                }
            }
        }
    }
}
