internal import APIRules
internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Documents
internal import History
internal import KubernetesClient

/// `mctl history TYPE[/NAME]`: who changed what, and when.
struct HistoryCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show who changed objects, when and how.",
        discussion: """
            Examples:

              mctl history                                 The latest in the namespace.
              mctl history deployment/web                  Its changes and deletion.
              mctl history deployment/web --revision 4711  One of them in full.
              mctl history configmaps,secrets --since 1h   Those of these types.
            """
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var selectors: SelectorOptions
    @Argument(help: "TYPE [NAME ...] or TYPE/NAME ...") var targets: [String] = []
    @Option(help: "Only the changes after \(Moment.help).") var since: String?
    @Option(help: "Show the differences that the change with this revision has made.") var revision: Int64?
    @Option(help: "The number of changes to show, from the newest back.") var limit = 50
    @Flag(help: "Also show changes to only the status, and controllers' bookkeeping.") var showStatus = false
    @Option(name: .shortAndLong, help: "Output format.") var output: WhyCommand.Format?

    func run(_ session: Session) async throws {
        guard self.limit > 0, self.limit < .max else { throw CommandError("--limit must be a number above 0") }
        guard self.revision == nil || self.since == nil else {
            throw CommandError("--revision and --since exclude each other")
        }
        var start = Int64(0)
        var failures = [any Error]()
        if let revision {
            start = try await session.revision(at: .revision(revision)) - 1
        } else if let since {
            start = try await session.revision(at: try Moment(since, flag: "--since"), isStart: true)
        } else {
            try await session.historyExtent()
        }
        var selection = ObjectSelection(arguments: self.targets, selectors: self.selectors.values, listsByDefault: true)
        var defaults = try await DefaultSelection(&selection, session)
        let queries = try await selection.queries(session, failures: &failures)
        let end = self.revision ?? .max
        var changes: [PastChange] = []
        for query in queries {
            do {
                changes += try await session.changes(query, since: start, until: end, count: self.limit + 1) { change in
                    self.revision.map { $0 == change.revision }
                        ?? ((self.showStatus || change.isNotable) && defaults?.includes(change.subject) != false)
                }
            } catch {
                if defaults?.skip(query, after: error) != true { failures.append(error) }
            }
        }
        try defaults?.finish()
        changes.sort { $0.revision < $1.revision }
        if changes.count > self.limit {
            session.terminal.writeError("There are earlier changes, which a larger --limit shows.\n")
        }
        if !changes.isEmpty || failures.isEmpty {
            try await self.show(
                changes.suffix(self.limit),
                isOfOne: queries.count == 1 && queries[0].request.name != nil,
                session
            )
        }
        try failures.throwAll()
    }

    private func show(_ changes: [PastChange], isOfOne: Bool, _ session: Session) async throws {
        if self.output == .json {
            return session.terminal.write(lines: [ObjectPrinter.indented(["changes": .array(changes.map(\.json))])])
        }
        if let revision {
            guard let change = changes.first else {
                throw CommandError("revision \(revision) has not changed \(self.targets.first ?? "any of these")")
            }
            session.terminal.writeError("\(change.subject.title) was \(change.verb) in \(change.origin).\n")
            let sides = [change.previous, change.object].map { $0?.json ?? .null }
            let status = try ObjectComparison(labels: ["BEFORE", "AFTER"]).run([(change.subject, sides)])
            guard status > 1 else { return }
            throw ExitCode(status)
        }
        guard !changes.isEmpty else {
            let place = self.selectors.allNamespaces ? "" : " (namespace \(session.namespace))"
            let start = try await session.historyStart()
            return session.terminal.writeError("No changes found\(place). The history begins at \(start).\n")
        }
        let now = SystemWallClock().now().secondsSinceEpoch
        let rows = changes.map { change in
            let age = change.time.map { HumanDuration.text(from: $0, to: now) }
            let cells = [
                "\(change.revision)", age ?? "<unknown>", change.user ?? "<unknown>",
                change.manager ?? "<none>",
            ]
            let place = self.selectors.allNamespaces ? [change.subject.namespace ?? ""] : []
            return (cells + place + (isOfOne ? [] : [change.subject.shortTitle]) + [self.summary(of: change)]).map(
                TerminalText.clean
            )
        }
        let titles =
            ["REVISION", "AGE", "USER", "MANAGER"] + (self.selectors.allNamespaces ? ["NAMESPACE"] : [])
            + (isOfOne ? [] : ["OBJECT"]) + ["CHANGE"]
        session.terminal.write(TerminalStyle.harmless(TabWriter.table.format(rows: [titles] + rows)))
    }

    private func summary(of change: PastChange) -> String {
        guard let old = change.previous, let new = change.object, !change.beginsDeletion else { return change.verb }
        let (before, after) = change.isEssential ? (old.essence, new.essence) : (old.json, new.json)
        return new.summary(from: before, to: after) ?? change.verb
    }
}
