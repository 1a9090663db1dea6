internal import APIRules
internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux

/// `mctl patch TYPE NAME --type merge -p PATCH`.
struct PatchCommand: ChangingCommand {
    static let configuration = CommandConfiguration(commandName: "patch", abstract: "Patch parts of objects.")

    enum Kind: String, CaseIterable, ExpressibleByArgument {
        case json, merge, strategic

        var type: PatchType { self == .json ? .json : self == .merge ? .merge : .strategicMerge }
    }

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var files: ManifestOptions
    @Argument(help: "TYPE NAME or TYPE/NAME") var targets: [String] = []
    @Option(name: .shortAndLong, help: "The text of the patch (JSON or YAML).") var patch = ""
    @Option(help: "A file with the patch.") var patchFile: String?
    @Option(help: "Patch type: json, merge or strategic.") var type = "strategic"
    @Option(help: "The subresource to patch, such as status or resize.") var subresource: String?
    @Flag(help: "Change the objects of the files, without a server.") var local = false

    func run(_ session: Session) async throws {
        guard let type = Kind(rawValue: self.type.lowercased())?.type else {
            throw CommandError("--type must be one of [json merge strategic], not \"\(self.type)\"")
        }
        var writer = try self.writer(session, manager: "kubectl-patch", isLocal: self.local)
        let patch = try self.content()
        try await ObjectSelection(arguments: self.targets, files: self.files, isLocal: self.local).forEach(session) {
            object in
            do {
                let result =
                    writer.sendsNothing
                    ? try object.patched(patch, type: type)
                    : try await writer.send(.patch(type), object, patch: patch, subresource: self.subresource)
                try writer.report(result, result.json == object.json ? "patched (no change)" : "patched")
            } catch let error as StatusError where error.code == 415 {
                throw CommandError("\(type.rawValue) is not supported by \(object.resource.kindText): \(error.message)")
            }
        }
    }

    private func content() throws -> JSONValue {
        guard self.patch.isEmpty || self.patchFile == nil else {
            throw CommandError("cannot specify --patch and --patch-file together")
        }
        var bytes = Array(self.patch.utf8)
        if let path = self.patchFile {
            guard let content = try? Files.read(path) else {
                throw CommandError("unable to read patch file: open \(path): no such file or directory")
            }
            bytes = content
        }
        guard !bytes.isEmpty else {
            throw CommandError("must specify --patch or --patch-file containing the contents of the patch")
        }
        do {
            return try (try? JSONParser.parse(bytes)) ?? YAMLReader.value(bytes)
        } catch {
            throw CommandError("unable to parse \"\(String(decoding: bytes, as: UTF8.self))\": \(error)")
        }
    }
}

extension Manifest {
    /// Applies a patch without a server.
    func patched(_ patch: JSONValue, type: PatchType) throws -> Manifest {
        var result = self
        switch (type, self.resource.schema) {
        case (.json, _): result.json = try Patch.json(patch, to: self.json)
        case (.merge, _): result.json = Patch.merge(patch, into: self.json)
        case (_, let schema?): result.json = try Patch.strategic(patch, into: self.json, schema: schema)
        case (_, nil):
            throw CommandError(
                "strategic merge patch is not supported for \(self.resource.kindText) locally, try --type merge"
            )
        }
        return result
    }
}
