internal import Core
internal import Glibc
internal import Linux
package import Logging
internal import Logs
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import StateFiles
internal import Supervision

/// The log of a node. It is in the journal while systemd runs the node, and else in a file. A node may have been run in
/// both ways, so both are read.
package struct NodeLog: Sendable {
    private static let pollInterval = Duration.milliseconds(200)
    private static let cursorMark = "-- cursor: "

    private let options: ClusterOptions
    private let layout: ClusterLayout

    /// The log of the node with these options. It need not be running.
    package init(_ options: ClusterOptions) {
        self.options = options
        self.layout = ClusterLayout(options)
    }

    // MARK: Writing

    /// Makes the log ready for the node that this process is about to run.
    /// - Parameter starter: the command that waits for the node, if one does.
    /// - Returns: the node's logger and console, and the rotation of the file that they write to.
    package func open(level: Logger.Level, starter: StartChannel? = nil)
        -> (logger: Logger, console: Console, rotation: LogRotation)
    {
        var rotation = LogRotation(path: self.layout.logFile)
        let isKept = LogSink.isJournalConnected || rotation.isInUse
        // A full or read-only disk must not keep the node from starting: it then logs to standard error alone.
        let copy = isKept ? nil : try? rotation.open()
        if let copy { rotation.outputs = [copy.number] }
        if LogSink.isJournalConnected, let unit = Self.ownUnit { try? self.layout.journalUnit.write([unit]) }
        let levels = try? LogLevelFile(path: self.layout.logLevel, isNew: true)
        let sink = LogSink(format: self.options.logging.format, levels: levels) { line in
            StandardStream.write(line, to: STDERR_FILENO)
            try? copy?.writeAll(line)
        }
        let console = isKept || starter != nil ? Console(sink: sink, starter: starter) : Console()
        return (sink.logger(component: "node", level: level), console, rotation)
    }

    /// Sets the level of the running node's processes until its next start. Throws if the node is not running.
    /// - Parameter query: names the component; the others go back to the level that they were started with.
    package func setLevel(_ level: Logger.Level, for query: LogQuery) throws {
        guard ProcessLock.holder(path: self.layout.pidFile) != nil, Files.exists(self.layout.logLevel) else {
            throw BootstrapError(
                .notReady,
                "the node is not running, or has no level file: \(command: .up(.verbose)) starts it at the level debug"
            )
        }
        try LogLevelFile(path: self.layout.logLevel, isNew: false).set(level, for: query.component)
    }

    /// Removes the log's files if they are outside the node's directories. The journal keeps its lines.
    func remove() throws {
        guard self.layout.isUsualNode else { return }
        for path in [self.layout.logFile, self.layout.logFile + ".1"] { try Files.remove(path) }
        rmdir(ClusterLayout.logDirectory)
    }

    private static var ownUnit: String? {
        let names = (Files.line("/proc/self/cgroup") ?? "").split { $0 == "/" || $0 == "\n" }
        return names.last { $0.hasSuffix(".service") }.map(String.init)
    }

    // MARK: Reading

    /// Returns the last lines that the query admits, the oldest first. Throws if the journal cannot be read.
    package func entries(_ query: LogQuery) async throws -> [NodeLogLine] {
        var file = LogFollower(path: self.layout.logFile, skipsPast: false)
        return query.select(from: [file.newBytes(), try await self.journalLines(query).bytes])
    }

    /// Prints the last lines that the query admits, and then, if `follows` is true, the new ones until cancelled.
    package func show(_ query: LogQuery, follows: Bool, on console: Console) async throws {
        var file = LogFollower(path: self.layout.logFile, skipsPast: false)
        let past = try await self.journalLines(query)
        for entry in query.select(from: [file.newBytes(), past.bytes]) { console.line(entry.text) }
        guard follows else { return }
        try await withThrowingTaskGroup(of: Void.self) { group in
            if let (program, arguments) = self.journal {
                let start = past.cursor.map { ["--after-cursor", $0, "--no-tail"] } ?? ["--lines", "0"]
                group.addTask {
                    try await program.follow(arguments + start + ["--follow"]) { line in
                        if query.admits(NodeLogLine(line)) { console.line(line) }
                    }
                }
            }
            group.addTask { [file] in
                var file = file
                while true {
                    try await SystemWallClock().sleep(for: Self.pollInterval)
                    for entry in file.newEntries() where query.admits(entry) { console.line(entry.text) }
                }
            }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    /// The program and the arguments that print the node's lines of the journal; nil if it has none there.
    private var journal: (program: Program, arguments: [String])? {
        // The packaged unit may have failed before the node could record it.
        let usual = self.layout.isUsualNode && Files.exists("/run/systemd/system") ? "martlet.service" : nil
        guard let unit = self.layout.journalUnit.readOrEmpty().first ?? usual, let program = Program("journalctl")
        else {
            return nil
        }
        return (program, ["--unit", unit, "--output", "cat", "--all", "--quiet", "--no-pager"])
    }

    private func journalLines(_ query: LogQuery) async throws -> (bytes: [UInt8], cursor: String?) {
        guard let (program, arguments) = self.journal else { return ([], nil) }
        let count = query.component == nil ? query.lines : LogQuery.linesMax
        let all = arguments + ["--show-cursor", "--lines", "\(count)"]
        let outcome = try await program.outcome(all, outputBytesMax: 256 << 20)
        // It fails without a message if the unit has no lines.
        guard outcome.status == 0 || outcome.errors.isEmpty else {
            throw BootstrapError(.process, "journalctl: \(String(decoding: outcome.errors.dropLast(), as: UTF8.self))")
        }
        let bytes = outcome.output
        let start = bytes.dropLast().lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? 0
        let last = String(decoding: bytes[start...].dropLast(), as: UTF8.self)
        guard last.hasPrefix(Self.cursorMark) else { return (bytes, nil) }
        return (Array(bytes[..<start]), String(last.trimmingPrefix(Self.cursorMark)))
    }
}
