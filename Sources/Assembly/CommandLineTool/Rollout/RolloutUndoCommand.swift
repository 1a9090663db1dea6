internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// Gives a workload the pod template of an earlier revision again.
struct RolloutUndoCommand: ChangingCommand {
    static let configuration = CommandConfiguration(commandName: "undo", abstract: "Return to an earlier revision.")

    /// The annotations that a Deployment keeps, while it gets all others from the earlier ReplicaSet.
    private static let keptAnnotations =
        ["revision", "revision-history", "desired-replicas", "max-replicas"].map { "deployment.kubernetes.io/" + $0 }
        + [Manifest.lastAppliedKey, "deprecated.deployment.rollback.to"]

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var targets: RolloutTargets
    @Option(name: .long, help: "The revision to roll back to; 0: the one before.") var toRevision: Int64 = 0

    func run(_ session: Session) async throws {
        guard self.toRevision >= 0 else {
            throw CommandError("revision must be a positive integer: \(self.toRevision)")
        }
        var writer = try self.writer(session, manager: ObjectWriter.rolloutManager)
        try await self.targets.forEach(session) { workload in
            guard let current = workload.template else {
                let kind = workload.resource.kind
                throw CommandError(
                    "error retrieving rollbacker for \"\(kind)\", no visitor method exists for "
                        + "{\(workload.resource.group) \(kind)}"
                )
            }
            if workload.metadata.annotations[Manifest.lastAppliedKey] != nil {
                let apply = "'\(ClientProgram.name) apply'"
                session.terminal.writeError(
                    "Warning: resource \(workload.resource.plural)/\(workload.name) was previously "
                        + "managed with \(apply). Rolling back will not update the \(Manifest.lastAppliedKey) "
                        + "annotation, which may cause unexpected behavior on future \(apply) operations. Consider "
                        + "using \(apply) with your previous configuration file instead.\n"
                )
            }
            let history = try await RolloutHistory(of: workload, session)
            let entry = try Self.entry(history, workload, revision: self.toRevision)
            var template = entry.template
            var patch: [JSONValue] = []
            if workload.object.schema == AppsV1.Deployment.schema {
                guard !AppsV1.Deployment(underlying: workload.object).spec.paused else {
                    throw CommandError(
                        "you cannot rollback a paused deployment; resume it first with 'mctl rollout resume' and "
                            + "try again"
                    )
                }
                template.metadata.labels[RolloutHistory.hashLabel] = nil
                var annotations = entry.annotations
                for key in Self.keptAnnotations { annotations[key] = workload.metadata.annotations[key] }
                let value = MetaV1.ObjectMeta { $0.annotations = annotations }.underlying.jsonValue["annotations"]
                patch.append(["op": "add", "path": "/metadata/annotations", "value": value ?? [:]])
            }
            guard template != current else {
                let text = "skipped rollback (current template already matches revision \(self.toRevision))"
                return try writer.report(workload.manifest, text)
            }
            patch.append(["op": "replace", "path": "/spec/template", "value": template.underlying.jsonValue])
            try await writer.patch(workload, type: .json, patch: .array(patch), action: "rolled back")
        }
    }

    /// Returns the entry of a revision; 0 means the revision before the newest.
    private static func entry(
        _ history: RolloutHistory,
        _ workload: RolloutWorkload,
        revision: Int64
    ) throws(CommandError) -> RolloutHistory.Entry {
        if revision > 0 {
            guard let entry = history.entries.first(where: { $0.revision == revision }) else {
                throw CommandError("unable to find specified revision \(revision) in history")
            }
            return entry
        }
        guard let previous = history.entries.dropLast().last else {
            guard workload.object.schema == AppsV1.Deployment.schema else {
                throw CommandError("no last revision to roll back to")
            }
            throw CommandError("no rollout history found for deployment \"\(workload.name)\"")
        }
        return previous
    }
}
