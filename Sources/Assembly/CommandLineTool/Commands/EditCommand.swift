internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import FoundationEssentials
internal import Glibc
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux

/// `mctl edit TYPE NAME`: each object in `$KUBE_EDITOR`, `$EDITOR` or vi.
struct EditCommand: SessionCommand {
    static let configuration = CommandConfiguration(commandName: "edit", abstract: "Change objects in your editor.")

    enum Format: String, CaseIterable, ExpressibleByArgument { case yaml, json }

    private static let notice = """
        # Please edit the object below. Lines beginning with a '#' will be ignored,
        # and an empty file will abort the edit. If an error occurs while saving this file will be
        # reopened with the relevant failures.
        #

        """
    private static let cancelled = "Edit cancelled, no changes made."

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var files: ManifestOptions
    @Argument(help: "TYPE NAME or TYPE/NAME") var targets: [String] = []
    @Option(help: "The subresource to edit, such as status or resize.") var subresource: String?
    @Option(name: .shortAndLong, help: "The format to edit in.") var output = Format.yaml
    @Option(help: "The name under which the changed fields are owned.") var fieldManager = "kubectl-edit"
    @Option(name: .customLong("validate"), help: "Treatment of unknown and duplicate fields.")
    var validation = ChangeOptions.Validation.strict

    func run(_ session: Session) async throws {
        try await ObjectSelection(arguments: self.targets, files: self.files, listsByDefault: true).forEach(session) {
            var object = $0
            var request = $0.request(.get)
            request.subresource = self.subresource
            if self.subresource != nil { object.json = try await session.client.json(request) }
            try await self.edit(object, in: session)
        }
    }

    private func edit(_ object: Manifest, in session: Session) async throws {
        let resource = object.resource
        let name = object.name
        let path = "\(CurrentProcess.temporaryDirectory)/mctl-edit-\(UUID().uuidString).\(self.output)"
        var printer = ObjectPrinter(format: self.output == .json ? .json : .yaml)
        var text = try printer.text(object.json)
        let original = try YAMLReader.value(Array(text.utf8))
        var problem = ""
        while true {
            // JSON has no comments, so it gets one only for a problem.
            let shown = (self.output == .json ? "" : Self.notice) + (problem.isEmpty ? "" : problem + "#\n") + text
            guard (try? Files.write(Array(shown.utf8), to: path, mode: 0o600)) != nil else {
                throw CommandError("cannot write \(path)")
            }
            try Self.launchEditor(path)
            let edited = String(decoding: (try? Files.read(path)) ?? [], as: UTF8.self)
            let kept = "A copy of your changes has been stored to \"\(path)\"\n"
            if edited == shown, !problem.isEmpty {
                session.terminal.writeError(kept)
                throw CommandError("Edit cancelled, no valid changes were saved.")
            }
            text = edited.split(separator: "\n", omittingEmptySubsequences: false).filter { !$0.hasPrefix("#") }
                .joined(separator: "\n")
            do {
                let changed = try YAMLReader.value(Array(text.utf8))
                guard changed != .null, changed != original else {
                    try? Files.remove(path)
                    return session.terminal.writeError(Self.cancelled + "\n")
                }
                guard ["apiVersion", "kind", "metadata.name"].allSatisfy({ changed[at: $0] == original[at: $0] }) else {
                    session.terminal.writeError(kept)
                    throw CommandError("At least one of apiVersion, kind and name was changed")
                }
                let writer = ObjectWriter(
                    session: session,
                    manager: self.fieldManager,
                    dryRun: .off,
                    validation: self.validation
                )
                let patch = ThreeWayPatch(last: original, modified: changed, live: original, schema: resource.schema)
                _ = try await writer.send(.patch(patch.type), object, patch: patch.json, subresource: self.subresource)
                try? Files.remove(path)
                return session.terminal.write("\(resource.objectPrefix)/\(name) edited\n")
            } catch let error as YAMLError {
                problem = Self.comment("The edited file had a syntax error: \(error)")
            } catch let error as StatusError {
                session.terminal.writeError("error: \(resource.groupResource) \"\(name)\" is invalid\n")
                problem = Self.comment("\(resource.groupResource) \"\(name)\" was not valid:\n* \(error.message)")
            }
        }
    }

    private static func comment(_ text: String) -> String {
        text.split(separator: "\n").map { "# \($0)\n" }.joined()
    }

    /// Waits for the editor, which has the terminal to itself.
    private static func launchEditor(_ path: String) throws {
        let environment = ProcessInfo.processInfo.environment
        let editor = ["KUBE_EDITOR", "EDITOR"].compactMap { environment[$0] }.first { !$0.isEmpty } ?? "vi"
        // The editor may be a shell command with arguments; the path is our own and needs no quotes.
        guard system("\(editor) \(path)") == 0 else {
            throw CommandError("there was a problem with the editor \"\(editor)\"")
        }
    }
}
