internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl apply -f FILE`: makes what is missing, and changes what differs from the manifest.
struct ApplyCommand: ChangingCommand {
    static let configuration = CommandConfiguration(
        commandName: "apply",
        abstract: "Create or update objects, so that they match their manifests."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var files: ManifestOptions
    @OptionGroup var options: ApplyOptions
    @OptionGroup var deletion: DeletionOptions
    @Flag(help: "Delete and create an object anew if it cannot be changed in place.") var force = false
    @Flag(help: "Wait until pruned objects are gone.") var wait = false

    func run(_ session: Session) async throws {
        try self.check()
        var writer = try self.writer(session, manager: self.options.manager).strict
        var failures = [any Error]()
        var applied = [Manifest]()
        let manifests = try await self.files.read(
            session,
            validates: true,
            selector: self.options.selector,
            failures: &failures
        )
        guard !manifests.isEmpty || !failures.isEmpty else { throw CommandError("no objects passed to apply") }
        let printsList = manifests.count > 1 && !writer.printer.format.isTable
        for manifest in manifests {
            await failures.collect {
                let (object, action) =
                    try await self.options.serverSide
                    ? self.send(manifest, by: writer) : self.apply(manifest.annotated, by: writer)
                applied.append(object)
                if !printsList { try writer.report(object, action) }
            }
        }
        if printsList { session.terminal.write(try writer.printer.text(list: applied.map(\.json), metadata: [:])) }
        // After a failure nothing is pruned, since a file that could not be read may have the object.
        try failures.throwAll()
        for object in try await self.options.leftovers(beside: manifests, session) {
            try await writer.delete(object, as: self.deletion, waits: self.wait)
            try writer.report(object, "pruned")
        }
    }

    private func check() throws {
        try self.options.check()
        _ = try self.deletion.json()
        guard !self.options.serverSide || self.changes.dryRun != .client else {
            throw CommandError(
                "--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)"
            )
        }
        guard !self.force || !(self.options.serverSide || self.options.prune || self.changes.dryRun == .server) else {
            throw CommandError("--force cannot be used with --server-side, --prune or --dry-run=server")
        }
        guard !self.options.prune || self.options.all || !self.options.selector.isEmpty else {
            throw CommandError("--prune needs a selector (-l), or --all to prune among all objects")
        }
    }

    private func send(_ manifest: Manifest, by writer: ObjectWriter) async throws -> (Manifest, action: String) {
        do {
            var result = try await self.options.send(manifest, by: writer)
            if writer.dryRun == .off, await ClientSideFields(writer: writer).takeOver(result) {
                // This removes the fields that the last manifest had, and this one has not.
                result = try await self.options.send(manifest, by: writer)
            }
            return (result, "serverside-applied")
        } catch let error as StatusError where error.isConflict {
            throw CommandError("\(error.message)\n\(Self.waysOut)")
        }
    }

    private func apply(_ manifest: Manifest, by writer: ObjectWriter) async throws -> (Manifest, action: String) {
        guard let live = try await manifest.live(in: writer.session) else {
            return (try await writer.create(manifest), "created")
        }
        if live.lastApplied == nil { Self.warn(manifest, writer.session) }
        let patch = manifest.patch(for: live)
        guard !patch.isEmpty else { return (live, "unchanged") }
        guard !writer.sendsNothing else { return (try live.patched(patch.json, type: patch.type), "configured") }
        do {
            return (try await writer.send(.patch(patch.type), live, patch: patch.json), "configured")
        } catch let error as StatusError where self.force && (error.isInvalid || error.isConflict) {
            // The object is deleted only if the server has nothing against the new one but that it exists.
            var dryRunWriter = writer
            dryRunWriter.dryRun = .server
            do {
                _ = try await dryRunWriter.create(manifest)
            } catch let error as StatusError where error.isAlreadyExists {
                try await writer.delete(live, as: self.deletion, waits: true)
            }
            return (try await writer.create(manifest), "configured")
        } catch let error as StatusError {
            throw error.when("error when patching \"\(manifest.source)\"")
        }
    }

    private static func warn(_ manifest: Manifest, _ session: Session) {
        let tool = ClientProgram.name
        session.terminal.writeError(
            "Warning: resource \(manifest.resource.plural)/\(manifest.name) is missing the \(Manifest.lastAppliedKey) "
                + "annotation which is required by \(tool) apply. \(tool) apply should only be used on resources "
                + "created declaratively by either \(tool) create --save-config or \(tool) apply. The missing "
                + "annotation will be patched automatically.\n"
        )
    }

    private static let waysOut = """
        Please review the fields above--they currently have other managers. Here
        are the ways you can resolve this warning:
        * If you intend to manage all of these fields, please re-run the apply
          command with the `--force-conflicts` flag.
        * If you do not intend to manage all of the fields, please edit your
          manifest to remove references to the fields that should keep their
          current managers.
        * You may co-own fields by updating your manifest to match the existing
          value; in this case, you'll become the manager if the other manager(s)
          stop managing the field (remove it from their configuration).
        See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts
        """
}
