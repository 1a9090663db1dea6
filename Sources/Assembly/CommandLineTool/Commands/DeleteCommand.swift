internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl delete TYPE NAME | -f FILE | TYPE -l SELECTOR | TYPE --all`.
struct DeleteCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete",
        abstract: "Delete the objects that you name, select, or list in files."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var files: ManifestOptions
    @OptionGroup var selectors: SelectorOptions
    @Argument(help: "TYPE [NAME ...] or TYPE/NAME ...") var targets: [String] = []
    @OptionGroup var deletion: DeletionOptions
    @Flag(help: "Shorten the grace period to one second.") var now = false
    @Flag(help: "Delete at once, without waiting for the kubelet.") var force = false
    @Flag(name: .shortAndLong, help: "List the resources, and ask before deleting them.") var interactive = false
    @Flag(help: "Succeed even if an object does not exist.") var ignoreNotFound = false
    @Flag(inversion: .prefixedNo, help: "Return only once the objects no longer exist.") var wait = true
    @Option(help: "A path of the server to send DELETE to.") var raw: String?
    @Option(help: "Delete nothing, and only report.") var dryRun = DryRun.off
    @Option(name: .shortAndLong, help: "Give name to print only TYPE/NAME for each object.") var output: String?

    func run(_ session: Session) async throws {
        if let path = self.raw {
            guard self.targets.isEmpty, self.files.isEmpty, self.dryRun == .off else {
                throw CommandError("--raw cannot be used with objects, files or --dry-run")
            }
            return try await session.sendRaw(.delete, to: path)
        }
        let options = try self.deletion.json(force: self.force, now: self.now)
        guard self.output == nil || self.output == "name" else {
            throw CommandError("unexpected -o output mode: \(self.output ?? ""). We only support '-o name'")
        }
        if self.force {
            session.terminal.writeError(
                "Warning: Immediate deletion does not wait for confirmation that the running resource has been "
                    + "terminated. The resource may continue to run on the cluster indefinitely.\n"
            )
        }
        let writer = ObjectWriter(session: session, manager: "", dryRun: self.dryRun)
        var failures = [any Error]()
        var broken = [any Error]()
        var leaving = [(object: Manifest, uid: String)]()
        let objects = try await self.objects(session, failures: &broken)
        if objects.isEmpty, broken.isEmpty { session.terminal.write("No resources found\n") }
        if self.interactive, !objects.isEmpty {
            let heading = "You are about to delete the following \(objects.count) resource(s):"
            session.terminal.write(lines: [heading] + objects.map(\.0.title))
            session.terminal.write("Do you want to continue? (y/N): ")
            guard readLine()?.lowercased() == "y" else { return session.terminal.write("deletion is cancelled\n") }
        }
        for (object, isListed) in objects {
            do {
                if let uid = try await writer.delete(object, options: options) { leaving.append((object, uid)) }
                let report = object.deletionReport(isForced: self.force) + self.dryRun.note
                session.terminal.write(lines: [self.output == nil ? report : object.title])
            } catch let error as StatusError where error.isNotFound && (self.ignoreNotFound || isListed) {
                continue
            } catch let error as StatusError where !object.source.isEmpty {
                failures.append(error.when("error when deleting \"\(object.source)\""))
            } catch {
                failures.append(error)
            }
        }
        do {
            if self.wait { try await session.awaitGone(leaving, limit: self.deletion.timeout.limit) }
        } catch let error as StatusError where error.isForbidden {
            // Whoever may delete an object, but not list or watch it, cannot wait for it.
        }
        try (failures + broken).throwAll()
    }

    /// Returns the objects. Those that are named are not read, so that the right to delete is enough.
    private func objects(_ session: Session, failures: inout [any Error]) async throws -> [(Manifest, isListed: Bool)] {
        let selection = ObjectSelection(arguments: self.targets, files: self.files, selectors: self.selectors.values)
        var objects: [(Manifest, isListed: Bool)] = []
        for query in try await selection.queries(session, failures: &failures) {
            guard let name = query.request.name else {
                objects += try await session.objects(query).map { ($0, true) }
                continue
            }
            let metadata: JSONValue = ["name": .string(name), "namespace": .string(query.request.namespace ?? "")]
            objects.append(
                (Manifest(resource: query.resource, json: ["metadata": metadata], source: query.source), false)
            )
        }
        return objects
    }
}

extension Manifest {
    /// Returns `pod "web" deleted from default namespace`.
    func deletionReport(isForced: Bool = false) -> String {
        let origin = self.resource.isNamespaced ? " from \(self.namespace ?? "") namespace" : ""
        return "\(self.resource.objectPrefix) \"\(self.name)\" \(isForced ? "force " : "")deleted\(origin)"
    }
}
