internal import ArgumentParser

/// `mctl annotate TYPE NAME KEY=VALUE KEY-`.
struct AnnotateCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "annotate",
        abstract: "Update the annotations on a resource."
    )

    @OptionGroup var global: GlobalOptions
    @OptionGroup var change: MetadataChange

    func run(_ session: Session) async throws {
        try await self.change.run(session, field: "annotations", noun: "annotation") { _, _, _ in "annotated" }
    }
}
