internal import FoundationEssentials
internal import Lifecycle
internal import Linux
internal import NodeConfiguration
internal import Reporting
internal import Supervision

/// The output format of `martlet status` and `martlet check`.
package enum DiagnosticOutput: String, CaseIterable, Sendable {
    case text, json

    /// The exit status if something needs attention. A command that could not do its work exits with 1.
    static let attention = ExitStatus(2)

    static func json(_ value: some Encodable) throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        return String(decoding: try encoder.encode(value), as: UTF8.self)
    }
}

extension LocalNode {
    /// Runs `martlet status` or `martlet check` on the machine, and returns its report.
    func report<Report: Decodable>(of command: String, within limit: Duration) async throws -> Report {
        let program = Program.ownFile
        let arguments = try self.entering([program, command, "-o", "json", "--data-dir", self.options.dataDirectory])
        let outcome = try await withTimeLimit(limit) {
            try await Program.required("nsenter").outcome(arguments, outputBytesMax: 16 << 20)
        }
        guard [0, DiagnosticOutput.attention.code].contains(outcome.status) else {
            let last = String(decoding: outcome.errors, as: UTF8.self).split(separator: "\n").last
            throw BootstrapError(.process, String(last ?? "`martlet \(command)` ended with status \(outcome.status)"))
        }
        return try JSONDecoder().decode(Report.self, from: Data(outcome.output))
    }

    /// The finding for a machine that gave no report.
    func silence(_ error: any Error) -> Finding {
        let what = self.holder == nil ? "is off" : "gave no report: \(error)"
        return Finding(.machineOff, "\(self.name) \(what)", steps: [.run(.startNode(self.name))])
    }
}
