internal import ArgumentParser
internal import Documents

/// `mctl label TYPE NAME KEY=VALUE KEY-`.
struct LabelCommand: MetadataCommand {
    static let configuration = CommandConfiguration(commandName: "label", abstract: "Set or remove labels.")
    static let noun = "label"

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var files: ManifestOptions
    @OptionGroup var selectors: SelectorOptions
    @OptionGroup var change: MetadataChange

    func action(before: JSONValue, after: JSONValue) -> String {
        let isSet = after.members("").contains { before[$0.key] != $0.value }
        guard before.members("").contains(where: { after[$0.key] == .none }) else {
            return isSet ? "labeled" : "not labeled"
        }
        return isSet ? "modified" : "unlabeled"
    }
}
