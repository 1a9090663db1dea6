internal import Core
internal import Node
internal import NodeConfiguration
internal import Reporting
internal import Settings

/// A choice among the lines of a node's log.
package struct LogQuery: Sendable {
    /// The largest number of lines that can be asked for.
    package static let linesMax = 100_000
    /// The names of a node's components in its log.
    package static let components = (Self.otherNames + NodeSettings.defaults.components.flatMap { $0.logNames })
        .sorted()
    /// The names of the work that belongs to no `NodeComponent`.
    private static let otherNames = [
        "backup", "balancer", "certificate-renewal", Console.component, "control-plane", "default-objects",
        "privileged-helper",
        "leader-election", "manifests", "membership", "node", "shared-keys", "supervisor",
        "virtual-ip",
    ]

    let lines: Int
    package let component: String?
    private(set) var since: Instant?

    /// Checks the arguments of `martlet logs` that have these names. Throws `BootstrapError` for one that is not valid.
    /// - Parameter since: a duration such as `10m`, or an RFC 3339 time.
    package init(lines: Int, component: String? = nil, since: String? = nil) throws {
        guard (0...Self.linesMax).contains(lines) else {
            throw BootstrapError(.badOption, "--lines \(lines) is not between 0 and \(Self.linesMax)")
        }
        if let component, !Self.components.contains(component) {
            let names = Self.components.joined(separator: ", ")
            throw BootstrapError(
                .badOption,
                "there is no component \(component): choose one of \(names). A pod's log is shown by `kubectl logs`"
            )
        }
        self.lines = lines
        self.component = component
        guard let since else { return }
        let ago = DurationText.decode(since).flatMap { $0 < 0 ? nil : SystemWallClock().now() - .nanoseconds($0) }
        guard let time = ago ?? NodeLogLine.time(since) else {
            throw BootstrapError(
                .badOption,
                "--since \(since) is neither a duration such as 10m nor a time such as 2026-01-31T12:00:00Z"
            )
        }
        self.since = time
    }

    /// True unless the entry is of another component, or known to be too old.
    func admits(_ entry: NodeLogLine) -> Bool {
        if let since = self.since, let time = entry.time, time < since { return false }
        return self.component.map { $0 == entry.component } ?? true
    }

    /// Returns the last lines of several logs together, in the order of their times.
    func select(from logs: [[UInt8]]) -> [NodeLogLine] {
        let lists = logs.map(self.last(in:)).filter { !$0.isEmpty }
        // The order within one log is right even if the clock was set back.
        guard lists.count > 1 else { return lists.first ?? [] }
        // A log without any time holds the errors of starts that have failed, which must not be cut off.
        let end = Instant(nanosecondsSinceEpoch: .max)
        return lists.joined().sorted { ($0.time ?? end) < ($1.time ?? end) }.suffix(self.lines)
    }

    private func last(in log: [UInt8]) -> [NodeLogLine] {
        var found = [NodeLogLine]()
        var undated = [NodeLogLine]()
        var rest = log[...]
        while !rest.isEmpty, found.count < self.lines, undated.count < LogQuery.linesMax {
            let start = rest.lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? 0
            let line = rest[start...]
            rest = rest[..<max(0, start - 1)]
            guard !line.isEmpty else { continue }
            let entry = NodeLogLine(String(decoding: line, as: UTF8.self))
            undated.append(entry)
            guard let time = entry.time else { continue }
            for index in undated.indices { undated[index].time = time }
            found += undated.filter(self.admits)
            undated = []
        }
        for index in undated.indices { undated[index].time = found.last?.time }
        if self.since == nil { found += undated.filter(self.admits) }
        return found.prefix(self.lines).reversed()
    }
}
