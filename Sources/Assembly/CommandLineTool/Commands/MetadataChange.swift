internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// A command that changes a map in the metadata of objects: `label` or `annotate`.
protocol MetadataCommand: ChangingCommand {
    /// The name of an entry: `label`.
    static var noun: String { get }
    var files: ManifestOptions { get }
    var selectors: SelectorOptions { get }
    var change: MetadataChange { get }
    /// Describes what happened to an object's map, for the output.
    func action(before: JSONValue, after: JSONValue) -> String
}

extension MetadataCommand {
    func run(_ session: Session) async throws {
        let options = self.change
        let path = "metadata.\(Self.noun)s"
        let (names, words) = ObjectSelection.split(options.arguments)
        let changes = options.list && words.isEmpty ? [:] : try MetadataChange.changes(words[...], noun: Self.noun)
        var writer = try self.writer(session, manager: "kubectl-\(Self._commandName)", isLocal: options.local)
        var patch: JSONValue = [:]
        patch[at: path] = .object(JSONObject(changes.map { ($0.key, $0.value.map(JSONValue.string) ?? .null) }))
        patch[at: "metadata.resourceVersion"] = options.resourceVersion.map(JSONValue.string)
        try await ObjectSelection(
            arguments: names,
            files: self.files,
            selectors: self.selectors.values,
            isLocal: options.local
        ).forEach(session) { object in
            let before = object.json[at: path] ?? [:]
            if !options.overwrite { try MetadataChange.check(changes, before.object ?? JSONObject(), noun: Self.noun) }
            var result = try object.patched(patch, type: .merge)
            guard !options.list else {
                return session.terminal.write(
                    lines: result.json.members(path).map { "\($0.key)=\($0.value.plainText)" }
                )
            }
            for (key, value) in changes
            where Self.noun == "label" && value == nil && before[key] == .none && !writer.sendsNothing {
                session.terminal.write("label \"\(key)\" not found.\n")
            }
            result = try await writer.send(.patch(.merge), result, patch: patch)
            try writer.report(result, self.action(before: before, after: result.json[at: path] ?? [:]))
        }
    }
}

/// The arguments of a `MetadataCommand`.
struct MetadataChange: ParsableArguments {
    @Argument(help: "TYPE NAME … or TYPE/NAME …, then KEY=VALUE, or KEY- to remove it.") var arguments: [String] = []
    @Flag(help: "Allow values to be replaced.") var overwrite = false
    @Flag(help: "Print the entries, and change nothing.") var list = false
    @Option(help: "Change the object only if it still has this version.") var resourceVersion: String?
    @Flag(help: "Change the objects of the files, without a server.") var local = false

    /// The new value of each key; nil to remove it.
    typealias Changes = [String: String?]

    static func changes(_ arguments: ArraySlice<String>, noun: String) throws(CommandError) -> Changes {
        guard !arguments.isEmpty else { throw CommandError("at least one \(noun) update is required") }
        var changes: Changes = [:]
        for argument in arguments {
            let parts = argument.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
            guard parts.count == 2 || argument.hasSuffix("-"), parts.first?.isEmpty == false else {
                throw CommandError("unknown \(noun) spec: \(argument)")
            }
            let key = parts.count == 2 ? parts[0] : String(argument.dropLast())
            let value = parts.count == 2 ? parts[1] : nil
            if let known = changes[key], (known == nil) != (value == nil) {
                throw CommandError("can not both modify and remove a \(noun) in the same command")
            }
            changes.updateValue(value, forKey: key)
        }
        return changes
    }

    static func check(_ changes: Changes, _ present: JSONObject, noun: String) throws(CommandError) {
        for (key, value) in changes.sorted(by: { $0.key < $1.key }) {
            guard let value, let old = present[key]?.string, old != value else { continue }
            let problem = "'\(key)' already has a value (\(old))"
            throw noun == "label"
                ? CommandError("\(problem), and --overwrite is false")
                : CommandError("--overwrite is false but found the following declared annotation(s): \(problem)")
        }
    }
}
