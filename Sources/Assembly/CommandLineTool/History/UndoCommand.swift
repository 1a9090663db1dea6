internal import ArgumentParser
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl undo TYPE/NAME`: writes an earlier version of an object again. It never deletes anything.
struct UndoCommand: ChangingCommand {
    static let configuration = CommandConfiguration(
        commandName: "undo",
        abstract: "Take back an object's last change or its deletion.",
        discussion: """
            Examples:

              mctl undo deployment/web                   Its last change, or its deletion.
              mctl undo configmap/app --revision 4711    That change, unless there is a later one.
              mctl undo configmap/app --to 30m           All changes of the last 30 minutes.
            """
    )

    /// Controllers may write the status between reading an object and replacing it.
    private static let attemptsMax = 5

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @Argument(help: "TYPE NAME ... or TYPE/NAME ...") var targets: [String] = []
    @Option(help: "The change to take back, which must be the object's last.") var revision: Int64?
    @Option(help: "Return to the version of \(Moment.help).") var to: String?

    func run(_ session: Session) async throws {
        guard !self.targets.isEmpty else {
            throw CommandError.usage("name an object, such as deployment/web", of: "undo")
        }
        guard self.revision == nil || self.to == nil else {
            throw CommandError("--revision and --to exclude each other")
        }
        var (writer, failures) = (try self.writer(session, manager: "mctl-undo"), [any Error]())
        var goal: Int64?
        if let to {
            goal = try await session.revision(at: try Moment(to, flag: "--to"))
        } else if let revision {
            _ = try await session.revision(at: .revision(revision))
        } else {
            try await session.historyExtent()
        }
        for query in try await ObjectSelection(arguments: self.targets).queries(session, failures: &failures) {
            await failures.collect { try await self.undo(query, to: goal, by: &writer) }
        }
        try failures.throwAll()
    }

    private func undo(_ query: ObjectSelection.Query, to goal: Int64?, by writer: inout ObjectWriter) async throws {
        let (session, title) = (writer.session, "\(query.resource.objectPrefix)/\(query.request.name ?? "")")
        let (wanted, expected, remark): (Manifest, JSONValue?, String)
        if let goal {
            guard let json = try await session.find(query.at(goal).request) else {
                let history = "`\(MctlCommand.name) history \(title)`"
                throw CommandError("\(title) did not exist at revision \(goal); \(history) shows when it did")
            }
            wanted = Manifest(resource: query.resource, json: json)
            expected = try await self.live(query, session)?.essence
            remark = "as it was at revision \(goal)"
        } else {
            let (change, previous) = try await self.lastChange(query, title: title, session)
            expected = change.beginsDeletion ? .none : change.object?.essence
            (wanted, remark) = (previous, "as it was before \(change.origin)")
        }
        for attempt in 1...Self.attemptsMax {
            let live = try await self.live(query, session)
            guard live?.essence == expected else {
                throw CommandError(
                    "\(title) has changed just now, so nothing was undone; see `\(MctlCommand.name) history \(title)`"
                )
            }
            guard let live else {
                let revival = try await Revival(wanted, session)
                try writer.report(try await writer.send(.create, revival.object), "restored \(remark)")
                for warning in revival.warnings { session.terminal.writeError("Warning: \(warning)\n") }
                return
            }
            guard live.essence != wanted.essence else { return try writer.report(live, "unchanged") }
            do {
                return try writer.report(
                    try await writer.send(.update, wanted.withBookkeeping(of: live.json)),
                    "restored \(remark)"
                )
            } catch let error as StatusError where error.isConflict && attempt < Self.attemptsMax {
                continue
            }
        }
    }

    private func live(_ query: ObjectSelection.Query, _ session: Session) async throws -> Manifest? {
        guard let object = try await session.find(query.request).map({ Manifest(resource: query.resource, json: $0) })
        else { return nil }
        guard !object.isBeingDeleted else {
            throw CommandError(
                "\(object.title) is being deleted, which cannot be stopped. Undo that once it is gone; "
                    + "`\(MctlCommand.name) why \(object.title)` says what it waits for"
            )
        }
        return object
    }

    /// Returns the change to take back, and the version before it.
    private func lastChange(_ query: ObjectSelection.Query, title: String, _ session: Session) async throws
        -> (PastChange, Manifest)
    {
        let history = "`\(MctlCommand.name) history \(title)`"
        let changes = try await session.changes(query, count: 2, where: \.isNotable)
        guard let last = changes.last else {
            throw CommandError("the history has no change of \(title); check the name and the namespace")
        }
        // The request for a deletion and its completion are one change.
        let change = last.object == nil && changes[0].beginsDeletion ? changes[0] : last
        if let revision, revision != change.revision, revision != last.revision {
            guard revision < change.revision else {
                throw CommandError("revision \(revision) is no change of \(title) that can be undone; see \(history)")
            }
            throw CommandError(
                "\(title) was \(change.verb) after revision \(revision), in \(change.origin), so nothing was undone. "
                    + "See \(history); --to \(revision - 1) takes back the later changes, too"
            )
        }
        guard let previous = change.previous else {
            throw CommandError(
                "the last change of \(title) is its creation in \(change.origin), and undo deletes nothing. "
                    + "If \(history) shows an earlier object of that name, --to REVISION returns to it"
            )
        }
        return (change, previous)
    }
}
