internal import ClientSession
internal import Core
package import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// Writes earlier versions of objects again. It never deletes anything.
package struct Undo {
    /// The words for an object in messages.
    private struct Subject {
        let title: String
        /// The command that shows its history.
        let history: String

        init(_ query: ObjectSelection.Query) {
            self.title = "\(query.resource.objectPrefix)/\(query.request.name ?? "")"
            let place = query.request.namespace.map { " -n \($0)" } ?? ""
            self.history = "`\(ClientProgram.name) history \(self.title)\(place)`"
        }
    }

    /// The version to return to.
    private struct Goal {
        let former: Manifest
        /// A revision at which the object had that version.
        let revision: Int64
        /// The one change to take back; nil to take back all since that revision.
        var change: PastChange?
        /// With a change, the UID that the object has according to the history; nil if it is gone.
        var presentUID: String?

        /// The end of the line that reports the undo.
        var note: String { self.change.map { ", undoing \($0.origin)" } ?? " as of revision \(self.revision)" }
    }

    /// The versions of an existing object around an undo.
    private struct Restoration {
        let before: Manifest
        let after: Manifest
    }

    /// The name under which the history shows its writes.
    package static let manager = "mctl-undo"
    /// Controllers may write the status between reading an object and replacing it.
    private static let attemptsMax = 5

    /// The change to take back, which must be the object's last; nil for whichever that is.
    private let revision: Int64?

    /// - Parameter revision: the change to take back, which must be the object's last.
    package init(revision: Int64?) {
        self.revision = revision
    }

    /// Brings back the objects of some types, or of any, that were deleted after a revision.
    /// - Throws: `CommandFailures` for those that could not come back.
    package static func deletions(
        of types: [String],
        since revision: Int64,
        isClusterWide: Bool,
        by writer: any UndoWriter
    )
        async throws
    {
        var restorer = ObjectRestorer(writer: writer, revision: revision)
        try await restorer.recreateAll(types, isClusterWide: isClusterWide)
    }

    /// Takes back the last change of each object, or all since the revision `moment`.
    /// - Throws: `CommandFailures` for those that could not be undone.
    package func run(on targets: [String], to moment: Int64?, by writer: any UndoWriter) async throws {
        var writer = writer
        var failures = [any Error]()
        let queries = try await ObjectSelection(arguments: targets).queries(writer.session, failures: &failures)
        // Those that bring back their PVCs come last, since nothing of these would then be left to undo.
        func comesLast(_ query: ObjectSelection.Query) -> Bool {
            query.resource.isStatefulSet || query.resource.isHelmChart
        }
        for query in queries.filter({ !comesLast($0) }) + queries.filter(comesLast) {
            await failures.collect { try await self.undo(query, to: moment, by: &writer) }
        }
        try failures.throwAll()
    }

    /// Takes back the last change of one object that exists, and prints nothing.
    /// - Returns: the `revision` and the `user` of that change, and the object `before` and `after` the undo.
    package func report(on targets: [String], by writer: any UndoWriter) async throws -> JSONValue {
        let session = writer.session
        var failures = [any Error]()
        let queries = try await ObjectSelection(arguments: targets).queries(session, failures: &failures)
        try failures.throwAll()
        guard let query = queries.first, queries.count == 1 else { throw CommandError("name one object") }
        let goal = try await self.lastChange(query, session)
        let restorer = ObjectRestorer(writer: writer, revision: goal.revision)
        let restoration = try await Self.restore(query, to: goal, by: writer) { plan in
            guard let claim = try await restorer.deletedClaims(of: plan.after, replacing: plan.before).first else {
                return
            }
            throw CommandError(
                "\(claim.title) has been deleted since; `\(ClientProgram.name) undo` brings it back, too"
            )
        }
        guard let restoration else {
            throw CommandError("\(Subject(query).title) has been deleted; `\(ClientProgram.name) undo` brings it back")
        }
        return [
            "revision": .integer(goal.revision.plus(1)), "user": goal.change?.user.map(JSONValue.string) ?? .null,
            "before": restoration.before.json, "after": restoration.after.json,
        ]
    }

    private func undo(_ query: ObjectSelection.Query, to moment: Int64?, by writer: inout any UndoWriter) async throws {
        let session = writer.session
        let goal =
            if let moment { try await Self.version(query, at: moment, session) } else {
                try await self.lastChange(query, session)
            }
        var restorer = ObjectRestorer(writer: writer, revision: goal.revision)
        // The printer remembers that it has printed, to separate YAML documents.
        defer { writer = restorer.writer }
        let restoration = try await Self.restore(query, to: goal, by: writer) { plan in
            try await restorer.recreateClaims(of: plan.after, replacing: plan.before)
        }
        guard let restoration else {
            return try await restorer.recreate(goal.former, note: goal.note)
        }
        let live = restoration.before
        guard live.essence != restoration.after.essence else { return try restorer.writer.report(live, "unchanged") }
        let fields = live.summary(from: live.essence, to: restoration.after.essence).map { ": " + $0 } ?? ""
        try restorer.writer.report(restoration.after, "restored\(goal.note)\(fields)")
        Self.warnOfBlockers(to: live, session)
        if let warning = restoration.after.evictionWarning { session.terminal.writeError("Warning: \(warning)\n") }
    }

    private static func version(_ query: ObjectSelection.Query, at revision: Int64, _ session: Session) async throws
        -> Goal
    {
        guard let json = try await session.find(query.at(revision).request) else {
            let subject = Subject(query)
            throw CommandError("\(subject.title) did not exist at revision \(revision); see \(subject.history)")
        }
        return Goal(former: Manifest(resource: query.resource, json: json), revision: revision)
    }

    /// Writes the former version over the present one. Returns nil if the object does not exist.
    /// - Parameter prepare: gets the versions just before the write.
    private static func restore(
        _ query: ObjectSelection.Query,
        to goal: Goal,
        by writer: any UndoWriter,
        prepare: (Restoration) async throws -> Void
    ) async throws -> Restoration? {
        let subject = Subject(query)
        var attempts = 1
        while true {
            let live = try await Self.live(query, writer.session)
            if goal.change != nil, live?.uid != goal.presentUID {
                throw CommandError(
                    "\(subject.title) has changed just now, so nothing was undone; see \(subject.history)"
                )
            }
            guard let live else { return nil }
            if goal.change == nil, live.uid != goal.former.uid {
                try await writer.session.checkTenant(of: goal.former, at: goal.revision)
                try await Self.explainSuccessor(of: goal.former, at: goal.revision, writer.session)
            }
            var restored = try Self.replacement(of: live, by: try Self.wanted(goal, replacing: live, subject: subject))
            restored.restoreOwners(of: goal.former, replacing: live, undoing: goal.change?.object)
            guard live.essence != restored.essence else { return Restoration(before: live, after: live) }
            try await prepare(Restoration(before: live, after: restored))
            do {
                let result = try await writer.send(.update, restored, query: [("undoes", "\(goal.revision.plus(1))")])
                return Restoration(before: live, after: result)
            } catch let error as StatusError where error.isConflict && attempts < Self.attemptsMax {
                attempts += 1
            }
        }
    }

    /// Returns the former version. If it takes back one change, it keeps what controllers have changed since.
    private static func wanted(_ goal: Goal, replacing live: Manifest, subject: Subject) throws -> Manifest {
        guard let later = goal.change?.object else { return goal.former }
        do {
            let json = try live.essence.reverting(from: later.essence, to: goal.former.essence)
            return Manifest(resource: live.resource, json: json)
        } catch {
            throw CommandError(
                "\(TerminalText.clean(error.path)) of \(subject.title) has changed again, so nothing was undone. "
                    + "See \(subject.history); --to \(goal.revision) takes back the later changes, too"
            )
        }
    }

    private static func warnOfBlockers(to object: Manifest, _ session: Session) {
        if let title = object.controllerTitle {
            session.terminal.writeError("Warning: it belongs to \(title), which may change it back\n")
        }
        if object.resource.isStatefulSet, object.podCounts.ready < object.podCounts.wanted {
            session.terminal.writeError("Warning: a StatefulSet replaces no pod that is not ready; delete such pods\n")
        }
    }

    /// Says what is different if an object of the same name has taken the place of a deleted one.
    /// - Throws: `CommandError` for a PVC with other data, since its volume cannot be exchanged.
    private static func explainSuccessor(of former: Manifest, at revision: Int64, _ session: Session) async throws {
        switch former.resource.objectPrefix {
        case "namespace":
            let command = ObjectRestorer.command(finishing: former.name, at: revision)
            session.terminal.writeError("Warning: its deleted objects come back with \(command)\n")
        case "persistentvolumeclaim":
            try await ClaimRecovery.checkHasNoSuccessor(former, at: revision, session)
        default: break
        }
    }

    /// Any client can mark a write as an undo. It counts as one only if all that it changed got its former value.
    private static func isGenuine(
        _ undo: PastChange,
        from undone: Int64,
        of query: ObjectSelection.Query,
        _ session: Session
    ) async -> Bool {
        guard undone > 0, undone <= undo.revision else { return false }
        guard let before = undo.previous?.essence, let after = undo.object?.essence else { return true }
        guard let json = try? await session.find(query.at(undone - 1).request) else { return false }
        let goal = Manifest(resource: query.resource, json: json).essence
        return (try? goal.reverting(from: before, to: after)) == goal
    }

    /// A claim keeps its present volume, and a volume its present claim. With a former one it would be released, and
    /// its data might be deleted.
    private static func replacement(of live: Manifest, by wanted: Manifest) throws -> Manifest {
        var result = wanted.withBookkeeping(of: live.json)
        if live.isClaim, case let claim = CoreV1.PersistentVolumeClaim(viewing: live.json), claim.dataVolume != nil {
            result.json.edit(as: CoreV1.PersistentVolumeClaim.self) { ClaimRecovery.copyBinding(from: claim, to: &$0) }
        }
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

    private static func live(_ query: ObjectSelection.Query, _ session: Session) async throws -> Manifest? {
        guard let object = try await session.find(query.request).map({ Manifest(resource: query.resource, json: $0) })
        else { return nil }
        guard !object.isBeingDeleted else {
            throw CommandError(
                "\(object.title) is being deleted, which cannot be stopped. Undo that once it is gone; "
                    + "`\(ClientProgram.name) why \(object.title)` says what it waits for"
            )
        }
        return object
    }

    /// Finds the last change that is not undone yet. Neither an undo counts, nor the cluster's reaction to a change.
    private func lastChange(_ query: ObjectSelection.Query, _ session: Session) async throws -> Goal {
        let title = Subject(query).title
        let history = Subject(query).history
        func latest(before revision: Int64) async throws -> [PastChange] {
            try await session.changes(query, until: revision - 1, count: 2) { change in
                change.isNotable && (!change.isReaction || change.revision == self.revision)
            }
        }
        var changes = try await latest(before: .max)
        let present = changes.last?.object.flatMap { $0.isBeingDeleted ? nil : $0.uid }
        var opening = "the last change of \(title)"
        // This skips each undo and what it took back, unless `--revision` names it.
        while let undo = changes.last, let undone = undo.undone, undo.revision != self.revision,
            await Self.isGenuine(undo, from: undone, of: query, session)
        {
            changes = try await latest(before: undone)
            opening = "the last change of \(title) that has not been undone"
        }
        guard let last = changes.last else {
            let place = query.request.namespace.map { " in the namespace \($0)" } ?? ""
            let start = try await session.historyStart()
            throw CommandError("the history, which begins at \(start), has no change of \(title)\(place) to undo")
        }
        // The request for a deletion and its completion are one change.
        let change = last.object == nil && changes[0].beginsDeletion ? changes[0] : last
        if let revision, revision != change.revision, revision != last.revision {
            throw CommandError(
                "\(opening) is \(change.origin), so nothing was undone. "
                    + "See \(history); --to REVISION returns to an earlier version, whatever came later"
            )
        }
        guard let previous = change.previous else {
            let earlier = try await latest(before: change.revision)
            if let deletion = earlier.first(where: { $0.beginsDeletion }), let former = deletion.previous {
                try await Self.explainSuccessor(of: former, at: deletion.revision - 1, session)
            }
            throw CommandError(
                "\(opening) is its creation in \(change.origin), and undo deletes nothing. "
                    + "If \(history) shows an earlier object of that name, --to REVISION returns to it"
            )
        }
        guard change.isEssential || change.beginsDeletion else {
            throw CommandError(
                "\(opening), \(change.origin), is to its finalizers or owners, which undo leaves "
                    + "alone. See \(history); --to REVISION takes back earlier changes"
            )
        }
        return Goal(former: previous, revision: change.revision.plus(-1), change: change, presentUID: present)
    }
}
