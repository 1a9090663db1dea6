internal import Linux
internal import Reporting

/// Runs measurements, prints the progress, and saves each reading at once, so that a failure loses no earlier one.
final class Scorekeeper {
    let console = Console()
    var board = Scoreboard()
    private let path: String?

    /// - Parameter path: the data file, which is overwritten.
    init(path: String?) throws {
        self.path = path
        try self.save()
    }

    /// Records the readings of `body`, or its failure. Throws only on cancellation or if the file cannot be written.
    func measure(
        _ row: String,
        of contender: Contender,
        _ body: @escaping @Sendable () async throws -> [Reading]
    ) async throws {
        do {
            let late = BenchError(message: "it took more than five minutes")
            let readings = try await SystemWallClock().withTimeout(.seconds(300), throwing: late, body)
            let texts = readings.map { $0.measure + ($0.isNumber ? " " + Scoreboard.text($0.value) : "") }
            self.console.line("\(self.console.elapsed) \(row): \(contender): \(texts.joined(separator: ", "))")
            self.board.add(readings, row: row, of: contender)
        } catch {
            try self.fail(row, of: contender, error)
        }
        try self.save()
    }

    /// Records a failure, unless the task was cancelled, in which case it throws.
    func fail(_ row: String, of contender: Contender, _ error: any Error) throws {
        try Task.checkCancellation()
        self.console.line("\(self.console.elapsed) \(row): \(contender): FAILED: \(error)")
        self.board.add([Reading(measure: Reading.failed)], row: row, of: contender)
    }

    func save() throws {
        if let path { try Files.write(Array(self.board.text.utf8), to: path) }
    }

    /// Prints the table, and then throws if a measurement has failed.
    func finish() throws {
        for line in [""] + TextColumns(rows: self.board.table).lines { self.console.line(line) }
        guard self.board.failures == 0 else { throw BenchError(message: "\(self.board.failures) measurements failed") }
    }
}
