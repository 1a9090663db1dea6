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

              mctl undo deployment/web                  Its last change or deletion.
              mctl undo configmap/app --revision 4711   That change, if it is the last.
              mctl undo configmap/app --to 30m          All changes of 30 minutes.
              mctl undo --deleted --to 30m -n shop      All deletions in a namespace.
            """
    )

    /// The words for an object in messages.
    private struct Subject {
        let title: String
        /// The command that shows its history.
        let history: String

        init(_ query: ObjectSelection.Query) {
            self.title = "\(query.resource.objectPrefix)/\(query.request.name ?? "")"
            let place = query.request.namespace.map { " -n \($0)" } ?? ""
            self.history = "`\(MctlCommand.name) history \(self.title)\(place)`"
        }
    }

    /// Controllers may write the status between reading an object and replacing it.
    private static let attemptsMax = 5

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @Argument(help: "TYPE NAME ... or TYPE/NAME ...") var targets: [String] = []
    @Option(help: "The change to take back, which must be the object's last.") var revision: Int64?
    @Option(help: "Return to the version of \(Moment.help).") var to: String?
    @Flag(help: "With --to, bring back all objects that were deleted since then, or those of the named types.")
    var deleted = false
    @Flag(name: [.customShort("A"), .long], help: "With --deleted, look in the whole cluster.") var allNamespaces =
        false

    func run(_ session: Session) async throws {
        guard self.deleted ? self.to != nil : !self.allNamespaces else {
            throw CommandError.usage("--deleted needs --to, and --all-namespaces needs --deleted", of: "undo")
        }
        guard !self.targets.isEmpty || self.deleted else {
            throw CommandError.usage("name an object, such as deployment/web", of: "undo")
        }
        guard self.revision == nil || self.to == nil else {
            throw CommandError("--revision and --to exclude each other")
        }
        var writer = try self.writer(session, manager: "mctl-undo")
        var failures = [any Error]()
        var goal: Int64?
        if let to {
            goal = try await session.revision(at: try Moment(to, flag: "--to"))
        } else if let revision {
            _ = try await session.revision(at: .revision(revision))
        } else {
            try await session.historyExtent()
        }
        if let goal, self.deleted { return try await self.reviveAll(at: goal, by: &writer) }
        for query in try await ObjectSelection(arguments: self.targets).queries(session, failures: &failures) {
            await failures.collect { try await self.undo(query, to: goal, by: &writer) }
        }
        try failures.throwAll()
    }

    /// Creates the objects that existed at a revision and are gone, and names those that only differ.
    private func reviveAll(at revision: Int64, by writer: inout ObjectWriter) async throws {
        var selectors = try SelectorOptions.parse([])
        var failures = [any Error]()
        selectors.allNamespaces = self.allNamespaces
        let selection = ObjectSelection(arguments: self.targets, selectors: selectors, listsByDefault: true)
        let versions = try await PastComparison(session: writer.session, selection: selection).versions(since: revision)
            .filter { $0.sides[0] != .null && !$0.object.isMadeByController && !$0.object.isBeingDeleted }
        let gone = versions.filter { $0.sides[1] == .null }.map(\.object)
        for object in gone.sorted(by: { (Revival.rank(of: $0), $0.title) < (Revival.rank(of: $1), $1.title) }) {
            await failures.collect {
                try await self.revive(object, at: revision, remark: " as of revision \(revision)", by: &writer)
            }
        }
        let terminal = writer.session.terminal
        if gone.isEmpty { terminal.writeError("None of these objects was deleted since revision \(revision).\n") }
        for title in versions.filter({ $0.sides[1] != .null }).map(\.object.title).sorted() {
            terminal.writeError("Warning: \(Cause.clean(title)) has changed since, and stays as it is\n")
        }
        try failures.throwAll()
    }

    private func revive(_ object: Manifest, at revision: Int64, remark: String, by writer: inout ObjectWriter)
        async throws
    {
        let revival = try await Revival(object, at: revision, writer.session)
        do {
            try writer.report(try await writer.send(.create, revival.object), "created again\(remark)")
        } catch let error as StatusError where error.isNotFound && error.message.hasPrefix("namespaces ") {
            let namespace = "namespace/\(object.namespace ?? "")"
            throw CommandError("\(object.title) needs its namespace; first run `\(MctlCommand.name) undo \(namespace)`")
        }
        for warning in revival.warnings { writer.session.terminal.writeError("Warning: \(warning)\n") }
    }

    private func undo(_ query: ObjectSelection.Query, to goal: Int64?, by writer: inout ObjectWriter) async throws {
        let session = writer.session
        let subject = Subject(query)
        var change: PastChange?
        let (former, remark, revision): (Manifest, String, Int64)
        if let goal {
            guard let json = try await session.find(query.at(goal).request) else {
                throw CommandError("\(subject.title) did not exist at revision \(goal); see \(subject.history)")
            }
            former = Manifest(resource: query.resource, json: json)
            remark = " as of revision \(goal)"
            revision = goal
        } else {
            let last = try await self.lastChange(query, session)
            change = last.change
            former = last.previous
            remark = ", undoing \(last.change.origin)"
            revision = last.change.revision.plus(-1)
        }
        for attempt in 1...Self.attemptsMax {
            let live = try await self.live(query, session)
            if let change, live?.uid != (change.beginsDeletion ? nil : change.object?.uid) {
                throw CommandError(
                    "\(subject.title) has changed just now, so nothing was undone; see \(subject.history)"
                )
            }
            guard let live else { return try await self.revive(former, at: revision, remark: remark, by: &writer) }
            var wanted = former
            do throws(JSONValue.Overlap) {
                if let later = change?.object {
                    wanted.json = try live.essence.reverting(from: later.essence, to: former.essence)
                }
            } catch {
                throw CommandError(
                    "\(Cause.clean(error.path)) of \(subject.title) has changed again, so nothing was undone. "
                        + "See \(subject.history); --to \(revision) takes back the later changes, too"
                )
            }
            let restored = try Self.replacement(of: live, by: wanted)
            guard live.essence != restored.essence else { return try writer.report(live, "unchanged") }
            let fields = live.summary(from: live.essence, to: restored.essence).map { ": " + $0 } ?? ""
            do {
                return try writer.report(try await writer.send(.update, restored), "restored\(remark)\(fields)")
            } catch let error as StatusError where error.isConflict && attempt < Self.attemptsMax {
                continue
            }
        }
    }

    /// A volume keeps its present claim. With a former one it would be released, and its data might be deleted.
    private static func replacement(of live: Manifest, by wanted: Manifest) throws -> Manifest {
        var result = wanted.withBookkeeping(of: live.json)
        guard live.resource.objectPrefix == "persistentvolume" else { return result }
        let volume = CoreV1.PersistentVolume(viewing: live.json)
        result.json.edit(as: CoreV1.PersistentVolume.self) { $0.spec.claimRef = volume.spec.claimRef }
        let policy = CoreV1.PersistentVolume(viewing: result.json).spec.persistentVolumeReclaimPolicy
        guard volume.status.phase == .bound || volume.spec.persistentVolumeReclaimPolicy != .retain || policy == .retain
        else {
            throw CommandError("\(live.title) is not bound, so its former reclaim policy could delete its data")
        }
        return result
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

    /// Returns the change to take back, and the version before it. The cluster's reactions to a change do not count.
    private func lastChange(_ query: ObjectSelection.Query, _ session: Session) async throws
        -> (change: PastChange, previous: Manifest)
    {
        let title = Subject(query).title
        let history = Subject(query).history
        let changes = try await session.changes(query, count: 2) { change in
            change.isNotable && (!change.isReaction || change.revision == self.revision)
        }
        guard let last = changes.last else {
            let place = query.request.namespace.map { " in the namespace \($0)" } ?? ""
            let start = try await session.historyStart()
            throw CommandError("the history, which begins at \(start), has no change of \(title)\(place)")
        }
        // The request for a deletion and its completion are one change.
        let change = last.object == nil && changes[0].beginsDeletion ? changes[0] : last
        if let revision, revision != change.revision, revision != last.revision {
            throw CommandError(
                "the last change of \(title) is \(change.origin), so nothing was undone. "
                    + "See \(history); --to REVISION returns to an earlier version, whatever came later"
            )
        }
        guard let previous = change.previous else {
            throw CommandError(
                "the last change of \(title) is its creation in \(change.origin), and undo deletes nothing. "
                    + "If \(history) shows an earlier object of that name, --to REVISION returns to it"
            )
        }
        guard change.isEssential || change.beginsDeletion else {
            throw CommandError(
                "the last change of \(title), \(change.origin), is to its finalizers or owners, which undo leaves "
                    + "alone. See \(history); --to REVISION takes back earlier changes"
            )
        }
        return (change, previous)
    }
}
