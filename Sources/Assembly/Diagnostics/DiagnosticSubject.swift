package import Lifecycle
package import Logging
internal import Node
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Supervision

/// The nodes that `martlet status`, `check` and `support-bundle` examine.
package protocol DiagnosticSubject: Sendable {
    /// The options of the directory that the command has named.
    var options: ClusterOptions { get }
    /// True if any of its nodes runs.
    var isRunning: Bool { get }
    /// The checks of the machine before a start.
    var preflight: Preflight { get }

    /// Returns its status, without the operations that are under way.
    func collectStatus(logger: Logger) async -> NodeStatus
    /// Returns what in its own files would keep it from starting.
    func startBlockers(logger: Logger) async -> [Finding]
    /// Tries the running cluster.
    func checks(logger: Logger) async -> [CheckResult]
    /// Returns the settings, logs and rules of its machines.
    func supportFiles() async -> [SupportBundle.Entry]
}

extension DiagnosticSubject {
    /// Returns the whole status.
    package func status(logger: Logger) async -> NodeStatus {
        var status = await self.collectStatus(logger: logger)
        let journal = OperationJournal(dataDirectory: self.options.dataDirectory)
        let operations = journal.findings
        // An operation on several nodes stands for those that it runs on each.
        var effects: [Finding.Kind] = operations.isEmpty ? [] : [.operationRunning, .operationUnfinished]
        if !operations.isEmpty, journal.precludesStart { effects.append(.stopped) }
        status.attention = operations + status.attention.filter { !effects.contains($0.kind) }
        return status
    }

    /// Prints the status. Throws an `ExitStatus` if something needs attention.
    package func printStatus(as output: DiagnosticOutput, logger: Logger) async throws {
        let status = await self.status(logger: logger)
        Console().line(output == .json ? try DiagnosticOutput.json(status) : status.lines.joined(separator: "\n"))
        guard status.attention.isEmpty else { throw DiagnosticOutput.attention }
    }
}

/// The node that this machine runs itself.
package struct SingleNode: DiagnosticSubject {
    package let options: ClusterOptions

    /// Refers to a node, which need not run.
    package init(options: ClusterOptions) { self.options = options }

    package var isRunning: Bool { ProcessLock.holder(path: ClusterLayout(self.options).pidFile) != nil }
    package var preflight: Preflight { Preflight(options: self.options) }

    package func collectStatus(logger: Logger) async -> NodeStatus {
        await StatusCollector(self.options, logger: logger).collect()
    }

    package func startBlockers(logger: Logger) async -> [Finding] {
        await StartBlockers(options: self.options, logger: logger).findings(isRunning: false)
    }

    package func checks(logger: Logger) async -> [CheckResult] {
        await ClusterCheck(self, logger: logger).checksOfNode()
    }

    package func supportFiles() async -> [SupportBundle.Entry] { await SupportBundle.files(of: self.options) }
}
