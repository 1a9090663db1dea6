internal import FoundationEssentials
package import Reporting

/// The output format of `martlet status` and `martlet check`.
package enum DiagnosticOutput: String, CaseIterable, Sendable {
    case text, json

    /// The exit status if something needs attention. A command that could not do its work exits with 1.
    package static let attention = ExitStatus(2)

    static func json(_ value: some Encodable) throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        return String(decoding: try encoder.encode(value), as: UTF8.self)
    }
}
