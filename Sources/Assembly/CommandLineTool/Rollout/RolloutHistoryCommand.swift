internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient

/// Lists the revisions of a workload, or shows the pod template of one.
struct RolloutHistoryCommand: SessionCommand {
    static let configuration = CommandConfiguration(commandName: "history", abstract: "List past revisions.")

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var targets: RolloutTargets
    @Option(name: .long, help: "Show this revision's pod template; 0: list all revisions.") var revision: Int64 = 0

    func run(_ session: Session) async throws {
        guard self.revision >= 0 else { throw CommandError("revision must be a positive integer: \(self.revision)") }
        try await self.targets.forEach(session) { workload in
            guard workload.hasRevisions else {
                let kind = workload.resource.kind
                throw CommandError(
                    "error retrieving history for \"\(kind)\", no visitor method exists for "
                        + "{\(workload.resource.group) \(kind)}"
                )
            }
            let history = try await RolloutHistory(of: workload, session)
            let title = self.revision > 0 ? " with revision #\(self.revision)" : " "
            session.terminal.write("\(workload.title)\(title)\n\(try Self.text(history, revision: self.revision))\n")
        }
    }

    static func text(_ history: RolloutHistory, revision: Int64) throws -> String {
        guard !history.entries.isEmpty else { return "No rollout history found." }
        guard revision > 0 else {
            let rows = history.entries.map { "\($0.revision)\t\($0.changeCause.isEmpty ? "<none>" : $0.changeCause)\n" }
            return TabWriter.description.format("REVISION\tCHANGE-CAUSE\n" + rows.joined())
        }
        guard let entry = history.entries.first(where: { $0.revision == revision }) else {
            throw CommandError("unable to find the specified revision")
        }
        var out = Description()
        out.template(entry.template)
        // kubectl does not align the columns here.
        return out.text
    }
}
