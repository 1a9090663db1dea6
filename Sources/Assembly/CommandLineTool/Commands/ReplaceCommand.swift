internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl replace -f FILE`.
struct ReplaceCommand: ChangingCommand {
    static let configuration = CommandConfiguration(
        commandName: "replace",
        abstract: "Replace objects with those in files."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var files: ManifestOptions
    @OptionGroup var deletion: DeletionOptions
    @Flag(help: "Delete each object, and create it anew.") var force = false
    @Flag(help: "Record the manifest in the object, for a later apply.") var saveConfig = false
    @Option(help: "The subresource to replace, such as status.") var subresource: String?
    @Option(help: "A path of the server to PUT the file to.") var raw: String?

    func run(_ session: Session) async throws {
        if let path = self.raw {
            return try await session.sendRaw(.update, to: path, body: self.files.rawBody(self.changes))
        }
        guard !self.force || self.changes.dryRun == .off else {
            throw CommandError("--dry-run can not be used when --force is set")
        }
        var writer = try self.writer(session, manager: "kubectl-replace").strict
        var failures = [any Error]()
        let manifests = try await self.files.read(session, validates: true, failures: &failures)
        if self.force {
            try failures.throwAll()
            for manifest in manifests where try await manifest.live(in: session) != nil {
                try await writer.delete(manifest, as: self.deletion, waits: true)
                session.terminal.write(lines: [manifest.deletionReport()])
            }
        }
        for var manifest in manifests {
            if self.saveConfig || manifest.lastApplied != nil { manifest = manifest.annotated }
            await failures.collect {
                if self.force {
                    manifest.json[at: "metadata.resourceVersion"] = nil
                } else if !manifest.json.has("metadata.resourceVersion"), !writer.sendsNothing {
                    // Some kinds allow no update without a version.
                    manifest.json[at: "metadata.resourceVersion"] = try await manifest.live(in: session)?.json[
                        at: "metadata.resourceVersion"
                    ]
                }
                let result = try await StatusError.when("error when replacing \"\(manifest.source)\"") {
                    try await writer.send(self.force ? .create : .update, manifest, subresource: self.subresource)
                }
                try writer.report(result, "replaced")
            }
        }
        try failures.throwAll()
    }
}
