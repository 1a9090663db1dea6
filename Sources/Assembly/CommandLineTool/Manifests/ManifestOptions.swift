internal import ArgumentParser
internal import Documents
internal import KubernetesClient
internal import Linux

/// `-f FILE`, `-R`: where manifests come from.
struct ManifestOptions: ParsableArguments {
    @Option(name: [.customShort("f"), .customLong("filename")], help: "Files or directories with manifests; -: stdin.")
    var filenames: [String] = []

    @Flag(name: [.customShort("R"), .long], help: "Process the directory recursively.")
    var recursive = false

    var isEmpty: Bool { self.filenames.isEmpty }

    /// Reads the objects of all files, in order. Invalid documents are reported together in one error.
    ///
    /// - Parameter validates: if true, a document that is not an object ends the reading of its file.
    /// - Throws: `CommandError` if a file does not exist.
    func read(
        _ served: ServedResources,
        validates: Bool = false
    ) throws -> (manifests: [Manifest], failures: [any Error]) {
        var manifests: [Manifest] = []
        var problems: [CommandError] = []
        for path in try self.filenames.flatMap({ try self.sources(of: $0) }) {
            let isStandardInput = path == "-"
            let bytes = try? isStandardInput ? StandardStream.readInput() : Files.read(path, upTo: .max)
            guard let bytes else { throw CommandError("the path \"\(path)\" cannot be read") }
            let source = isStandardInput ? "STDIN" : path
            let found = Self.manifests(ManifestText(bytes), source: source, served, validates: validates)
            manifests += found.manifests
            problems += found.problems.map { CommandError($0) }
        }
        return (manifests, problems.isEmpty ? [] : [CommandFailures(problems)])
    }

    /// The API requests for the objects of all files, in order. Errors for the others are appended to `failures`.
    ///
    /// - Parameter namespace: what `--namespace` says, if it is given.
    func requests(
        _ session: Session,
        served: ServedResources,
        namespace: String?,
        failures: inout [any Error]
    ) throws -> [(ServedResource, APIRequest)] {
        let (manifests, broken) = try self.read(served)
        failures += broken
        if manifests.contains(where: \.name.isEmpty) { failures.append(CommandError("resource name may not be empty")) }
        return try manifests.filter { !$0.name.isEmpty }.flatMap { manifest in
            let reference = ResourceReference(resource: manifest.resource, names: [manifest.name])
            return reference.requests(namespace: try manifest.targetNamespace(session, flag: namespace))
        }
    }

    /// The objects of a file's documents, those of lists one by one.
    static func manifests(
        _ text: ManifestText,
        source: String,
        _ served: ServedResources,
        validates: Bool
    ) -> (manifests: [Manifest], problems: [String]) {
        var manifests: [Manifest] = []
        var problems: [String] = []
        for document in text.documents {
            if validates, let problem = Self.problem(document) {
                let hint = "if you choose to ignore these errors, turn validation off with --validate=false"
                problems.append("error validating \"\(source)\": error validating data: \(problem); \(hint)")
                return (manifests, problems)
            }
            for object in Self.objects(document) {
                do throws(CommandError) {
                    manifests.append(try Manifest(object, source: source, served))
                } catch {
                    problems.append(error.message)
                }
            }
        }
        if let failure = text.failure { problems.append("error parsing \(source): \(failure)") }
        return (manifests, problems)
    }

    /// The document itself, or what it lists.
    private static func objects(_ document: JSONValue) -> [JSONValue] {
        guard document["kind"]?.string?.hasSuffix("List") == true, let items = document["items"]?.array else {
            return [document]
        }
        return items.flatMap(Self.objects)
    }

    /// The reason a document is not a Kubernetes object at all.
    private static func problem(_ document: JSONValue) -> String? {
        guard document.object != nil else { return "invalid object to validate" }
        let missing = ["apiVersion", "kind"].filter { document[$0]?.string?.isEmpty ?? true }.map { "\($0) not set" }
        return missing.count > 1 ? "[\(missing.joined(separator: ", "))]" : missing.first
    }

    private func sources(of path: String) throws -> [String] {
        guard path != "-" else { return [path] }
        guard Files.exists(path) else { throw CommandError("the path \"\(path)\" does not exist") }
        // With the slash, a link to a directory is followed.
        guard Files.kind(of: path + "/") == .directory else { return [path] }
        return try self.files(in: path).filter { file in [".json", ".yaml", ".yml"].contains { file.hasSuffix($0) } }
            .sorted()
    }

    private func files(in directory: String) throws -> [String] {
        try Files.names(in: directory).flatMap { name -> [String] in
            let path = "\(directory)/\(name)"
            return self.recursive && Files.kind(of: path) == .directory ? try self.files(in: path) : [path]
        }
    }
}
