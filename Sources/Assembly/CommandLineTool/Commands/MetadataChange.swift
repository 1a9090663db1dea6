internal import ArgumentParser
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// The arguments and logic shared by `label` and `annotate`.
struct MetadataChange: ParsableArguments {
    @Argument(help: "TYPE NAME … or TYPE/NAME …, then KEY=VALUE, or KEY- to remove it.") var arguments: [String]
    @Option(name: [.customShort("l"), .long], help: "Selector (label query).") var selector = ""
    @Flag(name: .long, help: "Select all resources of the type in the namespace.") var all = false
    @Flag(name: .long, help: "Allow values to be replaced.") var overwrite = false

    /// The new value of each key; nil to remove it.
    typealias Changes = [String: String?]

    /// - Parameter word: describes what happened to the object, for the output.
    func run(
        _ session: Session,
        field: String,
        noun: String,
        word: (Changes, _ before: JSONValue?, _ after: JSONValue?) -> String
    ) async throws {
        let names = Array(self.arguments.prefix { !Self.isChange($0) })
        let changes = try Self.changes(self.arguments.dropFirst(names.count), noun: noun)
        var failures: [any Error] = []
        for reference in try ResourceReference.parse(names, in: try await session.discover()) {
            for name in try await self.names(reference, session) {
                do {
                    let resource = reference.resource
                    let namespace = resource.isNamespaced ? session.namespace : nil
                    var request = APIRequest(.get, resource.groupVersionResource, namespace: namespace, name: name)
                    let before = try await session.client.json(request)["metadata"]?[field]
                    if !self.overwrite { try Self.check(changes, before?.object ?? JSONObject(), noun: noun) }
                    request.verb = .patch(.merge)
                    let values = JSONObject(changes.map { ($0.key, $0.value.map(JSONValue.string) ?? .null) })
                    let patch: JSONValue = ["metadata": [field: .object(values)]]
                    let after = try await session.send(patch, request)["metadata"]?[field]
                    session.terminal.write("\(resource.objectPrefix)/\(name) \(word(changes, before, after))\n")
                } catch {
                    failures.append(error)
                }
            }
        }
        if !failures.isEmpty { throw CommandFailures(failures) }
    }

    private func names(_ reference: ResourceReference, _ session: Session) async throws -> [String] {
        guard reference.names.isEmpty else { return reference.names }
        guard self.all || !self.selector.isEmpty else {
            throw CommandError("resource(s) were provided, but no name was specified")
        }
        return try await session.client.list(
            reference.resource.groupVersionResource,
            namespace: reference.resource.isNamespaced ? session.namespace : nil,
            ListOptions(labelSelector: self.selector)
        ).items.map(\.objectMeta.name)
    }

    private static func isChange(_ argument: String) -> Bool { argument.contains("=") || argument.hasSuffix("-") }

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

    private static func check(_ changes: Changes, _ present: JSONObject, noun: String) throws(CommandError) {
        for (key, value) in changes.sorted(by: { $0.key < $1.key }) {
            guard let value, let old = present[key]?.string, old != value else { continue }
            let problem = "'\(key)' already has a value (\(old))"
            throw noun == "label"
                ? CommandError("\(problem), and --overwrite is false")
                : CommandError("--overwrite is false but found the following declared annotation(s): \(problem)")
        }
    }
}
