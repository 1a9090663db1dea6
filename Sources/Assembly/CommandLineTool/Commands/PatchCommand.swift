internal import ArgumentParser
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import NIOCore

/// `mctl patch TYPE NAME --type merge -p PATCH`.
struct PatchCommand: SessionCommand {
    static let configuration = CommandConfiguration(commandName: "patch", abstract: "Update fields of a resource.")

    private static let types: [String: PatchType] = ["json": .json, "merge": .merge, "strategic": .strategicMerge]

    @OptionGroup var global: GlobalOptions
    @OptionGroup var files: ManifestOptions
    @Argument(help: "TYPE NAME or TYPE/NAME") var targets: [String] = []
    @Option(name: [.short, .long], help: "The patch to be applied to the resource, in JSON or YAML.") var patch = ""
    @Option(name: .long, help: "A file with the patch.") var patchFile: String?
    @Option(name: .long, help: "Patch type: json, merge or strategic.") var type = "strategic"
    @Option(name: .long, help: "The subresource to patch, such as status.") var subresource: String?
    @Option(name: [.short, .long], help: "Output format: yaml, json or name.") var output: String?

    func run(_ session: Session) async throws {
        guard let type = Self.types[self.type.lowercased()] else {
            throw CommandError("--type must be one of [json merge strategic], not \"\(self.type)\"")
        }
        let format = try OutputFormat(self.output)
        let patch = try self.bytes()
        var failures: [any Error] = []
        for (resource, get) in try await self.requests(session, &failures) {
            do {
                let before = try await session.client.json(get)
                var request = get
                request.verb = .patch(type)
                request.subresource = self.subresource
                request.query = [("fieldManager", "kubectl-patch")]
                request.body = ByteBuffer(bytes: patch)
                let after = try await session.client.json(request)
                let name = "\(resource.objectPrefix)/\(get.name ?? "")"
                switch format {
                case .table: session.terminal.write("\(name) patched\(before == after ? " (no change)" : "")\n")
                case .name: session.terminal.write("\(name)\n")
                case .json, .yaml:
                    session.terminal.write(ObjectPrinter(format: format).text([after], isList: false))
                }
            } catch let error as StatusError where error.code == 415 {
                let kind = resource.kindText
                failures.append(CommandError("\(type.rawValue) is not supported by \(kind): \(error.message)"))
            } catch {
                failures.append(error)
            }
        }
        if !failures.isEmpty { throw CommandFailures(failures) }
    }

    private func requests(
        _ session: Session,
        _ failures: inout [any Error]
    ) async throws -> [(ServedResource, APIRequest)] {
        let served = try await session.discover()
        if !self.files.isEmpty {
            return try self.files.requests(
                session,
                served: served,
                namespace: self.global.namespace,
                failures: &failures
            )
        }
        return try ResourceReference.parse(self.targets, in: served).flatMap { reference in
            guard !reference.names.isEmpty else {
                throw CommandError("resource(s) were provided, but no name was specified")
            }
            return reference.requests(namespace: reference.resource.isNamespaced ? session.namespace : nil)
        }
    }

    /// The patch as JSON.
    private func bytes() throws -> [UInt8] {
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
        // The server says what is wrong with JSON.
        if bytes.first(where: { $0 > 0x20 }) == UInt8(ascii: "{") { return bytes }
        do {
            return try YAMLReader.value(bytes).encoded
        } catch {
            throw CommandError("unable to parse \"\(String(decoding: bytes, as: UTF8.self))\": \(error)")
        }
    }
}
