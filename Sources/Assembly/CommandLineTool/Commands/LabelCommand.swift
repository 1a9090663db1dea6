internal import ArgumentParser

/// `mctl label TYPE NAME KEY=VALUE KEY-`.
struct LabelCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "label",
        abstract: "Update the labels on a resource."
    )

    @OptionGroup var global: GlobalOptions
    @OptionGroup var change: MetadataChange

    func run(_ session: Session) async throws {
        try await self.change.run(session, field: "labels", noun: "label") { changes, before, after in
            if before == after { return "not labeled" }
            return changes.values.allSatisfy { $0 == nil } ? "unlabeled" : "labeled"
        }
    }
}
