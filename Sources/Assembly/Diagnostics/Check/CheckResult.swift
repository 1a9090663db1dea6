package import Reporting

/// The result of one thing that `martlet check` or `martlet status` has tried.
package struct CheckResult: Codable, Sendable {
    /// The outcome. Only `failed` needs attention.
    enum Outcome: String, Codable, Sendable {
        case passed, skipped, failed

        var symbol: String {
            switch self {
            case .passed: "✓"
            case .skipped: "-"
            case .failed: "✗"
            }
        }
    }

    var name: String
    var outcome: Outcome
    /// The subject of a check that passed, or the reason why one was skipped.
    var detail = ""
    var findings: [Finding] = []

    /// Makes the result of a check that has run. It has passed if there are no findings.
    package init(_ name: String, _ detail: String = "", findings: [Finding]) {
        self.name = name
        self.detail = detail
        self.findings = findings
        self.outcome = findings.isEmpty ? .passed : .failed
    }

    /// The same, for a check that has at most one finding.
    package init(_ name: String, _ detail: String = "", finding: Finding?) {
        self.init(name, detail, findings: finding.map { [$0] } ?? [])
    }

    init(_ name: String, skipped reason: String) {
        self.name = name
        self.outcome = .skipped
        self.detail = reason
    }

    var lines: [String] {
        guard self.outcome != .failed else { return self.findings.flatMap(\.lines) }
        let row = ["  \(self.outcome.symbol)", self.name, self.detail]
        return [TextColumns(rows: [row, ["", String(repeating: " ", count: 28)]], gap: 1).lines[0]]
    }
}
