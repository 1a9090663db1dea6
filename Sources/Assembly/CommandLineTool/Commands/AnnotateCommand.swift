internal import ArgumentParser
internal import Documents

/// `mctl annotate TYPE NAME KEY=VALUE KEY-`.
struct AnnotateCommand: MetadataCommand {
    static let configuration = CommandConfiguration(
        commandName: "annotate",
        abstract: "Set, remove or list the annotations of objects."
    )
    static let noun = "annotation"

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var files: ManifestOptions
    @OptionGroup var selectors: SelectorOptions
    @OptionGroup var change: MetadataChange

    func action(before: JSONValue, after: JSONValue) -> String { "annotated" }
}
