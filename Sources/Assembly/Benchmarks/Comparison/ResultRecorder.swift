internal import Linux
internal import Reporting

/// Runs measurements, prints the progress, and saves each reading at once, so that a failure loses no earlier one.
final class ResultRecorder {
    private let console = Console()
    private var results = ResultTable()
    private let path: String?

    /// - Parameter path: the data file, which is overwritten.
    init(path: String?) throws {
        self.path = path
        try self.save()
    }

    /// Records the readings of `body`, or its failure. Throws only on cancellation or if the file cannot be written.
    func record(_ row: String, of contender: Contender, _ body: () async throws -> [Reading]) async throws {
        do {
            let readings = try await body()
            let texts = readings.map { $0.measure + ($0.isNumber ? " " + ResultTable.text($0.value) : "") }
            self.console.line("\(self.console.elapsed) \(row): \(contender): \(texts.joined(separator: ", "))")
            self.results.add(readings, row: row, of: contender)
        } catch {
            try self.fail(row, of: contender, error)
        }
        try self.save()
    }

    /// Does the same, and counts it as a failure if `body` takes more than five minutes.
    func measure(
        _ row: String,
        of contender: Contender,
        _ body: @escaping @Sendable () async throws -> [Reading]
    ) async throws {
        let late = BenchError(message: "it took more than five minutes")
        try await self.record(row, of: contender) {
            try await SystemWallClock().withTimeout(.seconds(300), throwing: late, body)
        }
    }

    /// Lets `body` run a program in a new `IsolatedRun`, and records the readings that this has left, and its failure.
    func isolate(_ part: String, round: Int, of contender: Contender, _ body: (IsolatedRun) throws -> Void) throws {
        self.console.line("== \(self.console.elapsed) round \(round + 1): \(part): \(contender)")
        let run = try IsolatedRun()
        do { try body(run) } catch { try? self.fail(part, of: contender, error) }
        self.results.add(text: Files.line(run.results) ?? "")
        do { try run.remove() } catch { self.console.line("cannot clean up: \(error)") }
        try self.save()
        try Task.checkCancellation()
    }

    /// Records a failure, unless the task was cancelled, in which case it throws.
    private func fail(_ row: String, of contender: Contender, _ error: any Error) throws {
        try Task.checkCancellation()
        self.console.line("\(self.console.elapsed) \(row): \(contender): FAILED: \(error)")
        self.results.add([Reading(measure: Reading.failed)], row: row, of: contender)
    }

    private func save() throws {
        if let path { try Files.write(Array(self.results.text.utf8), to: path) }
    }

    /// Prints the table, and then throws if a measurement has failed.
    func finish() throws {
        for section in self.results.sections {
            for line in [""] + TextColumns(rows: section).lines { self.console.line(line) }
        }
        guard self.results.failures == 0 else {
            throw BenchError(message: "\(self.results.failures) measurements failed")
        }
    }
}
