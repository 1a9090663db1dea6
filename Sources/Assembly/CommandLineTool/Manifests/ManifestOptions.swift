internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux

/// `-f FILE`, `-R`, `-k`: where manifests come from.
struct ManifestOptions: ParsableArguments, ManifestSource {
    @Option(
        name: [.customShort("f"), .customLong("filename")],
        help: "A file, directory or URL with manifests; -: stdin."
    )
    var filenames: [String] = []

    @Flag(name: [.customShort("R"), .long], help: "Read the subdirectories too.")
    var recursive = false

    @Option(name: .shortAndLong, help: "A directory to build with the installed kustomize.")
    var kustomize: String?

    var isEmpty: Bool { self.filenames.isEmpty && self.kustomize == nil }

    /// Reads the objects of all files, in order. The errors of invalid documents are appended to `failures`.
    ///
    /// - Parameters:
    ///   - isLocal: if true, the server is not asked for its kinds, and the objects get no namespace.
    ///   - validates: if true, a document that is not an object ends the reading of its file.
    ///   - selector: the label selector that the objects must match.
    /// - Throws: `CommandError` if a file does not exist.
    func read(
        _ session: Session,
        isLocal: Bool = false,
        validates: Bool = false,
        selector: String = "",
        failures: inout [any Error]
    ) async throws -> [Manifest] {
        let contents = try await self.contents()
        let selector = try LabelSelector(selector)
        let served = isLocal ? .builtIn : try await session.discover()
        var manifests = [Manifest]()
        var problems = [any Error]()
        for (source, bytes) in contents {
            let found = Self.manifests(ManifestText(bytes), source: source, served, validates: validates)
            problems += found.problems.map { CommandError($0) }
            for manifest in found.manifests where selector.matches(manifest.json.labels()) {
                await problems.collect { manifests.append(isLocal ? manifest : try manifest.placed(in: session)) }
            }
        }
        if !problems.isEmpty { failures.append(CommandFailures(problems)) }
        return manifests
    }

    func manifests(_ session: Session, isLocal: Bool, selector: String, failures: inout [any Error]) async throws
        -> [Manifest]
    {
        try await self.read(session, isLocal: isLocal, selector: selector, failures: &failures)
    }

    /// Returns the content of the only file, for `--raw`.
    func rawBody(_ changes: ChangeOptions) async throws -> [UInt8] {
        guard changes.dryRun == .off else { throw CommandError("--raw cannot be used with --dry-run") }
        let contents = try await self.contents()
        guard contents.count == 1 else { throw CommandError("--raw can only use a single local file or stdin") }
        return contents[0].bytes
    }

    private func contents() async throws -> [(source: String, bytes: [UInt8])] {
        guard !self.isEmpty else { throw CommandError("must specify one of -f and -k") }
        if let directory = self.kustomize {
            guard self.filenames.isEmpty else { throw CommandError("only one of -f or -k can be specified") }
            return [(directory, try KustomizeCommand.build(directory))]
        }
        var contents: [(source: String, bytes: [UInt8])] = []
        for name in self.filenames.flatMap({
            $0.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
        }) {
            if name == "-" {
                contents.append(("STDIN", try StandardStream.readInput()))
            } else if name.contains("://"), let url = HTTPURL(name) {
                contents.append((name, try await ManifestDownload.fetch(url, named: name)))
            } else {
                contents += try self.sources(of: name).map { ($0, try Files.read($0, upTo: .max)) }
            }
        }
        guard !contents.isEmpty else {
            throw CommandError("\(self.filenames.joined(separator: ", ")) has no .json, .yaml or .yml file")
        }
        return contents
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
