internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import History
internal import KubernetesClient

/// `mctl diff`: what `apply` would change, or what has changed since a moment.
///
/// Its exit status is 1 if there are differences, and 2 for an error.
struct DiffCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "diff",
        abstract: "Show what apply would change, or what has changed.",
        discussion: """
            Examples:

              mctl diff -f app.yaml                 What apply would change.
              mctl diff --since 1h                  What has changed in the namespace.
              mctl diff --since 1h deployment/web   The same for one object.

            KUBECTL_EXTERNAL_DIFF names a program to run instead of diff -u -N.
            """
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var files: ManifestOptions
    @OptionGroup var options: ApplyOptions
    @Option(help: "The name under which the changed fields would be owned.") var fieldManager: String?
    @Flag(help: "Compare managedFields too.") var showManagedFields = false
    @Flag(help: "Show the values of Secrets.") var showSecrets = false
    @Option(help: "Compare the cluster with itself at \(Moment.help).") var since: String?
    @Flag(name: [.customShort("A"), .long], help: "With --since, compare the whole cluster.") var allNamespaces = false
    @Argument(help: "With --since: TYPE [NAME ...] or TYPE/NAME ...") var targets: [String] = []

    func run() async throws {
        let status: Int32
        do {
            let versions = try await Session.with(self.global) { session in
                try await self.since == nil ? self.versions(session) : self.pastVersions(session)
            }
            let labels = self.since == nil ? ["LIVE", "MERGED"] : ["THEN", "NOW"]
            var comparison = ObjectComparison(labels: labels, showsManagedFields: self.showManagedFields)
            comparison.showsSecrets = self.showSecrets
            status = try comparison.run(versions)
        } catch {
            throw CommandError(CommandError.describe(error), exitCode: 2, prefix: "")
        }
        throw ExitCode(status)
    }

    private func pastVersions(_ session: Session) async throws -> [Manifest.Versions] {
        guard !self.options.serverSide, !self.options.prune, self.fieldManager == nil, !self.showManagedFields else {
            throw CommandError(
                "--since does not go with --server-side, --prune, --field-manager or --show-managed-fields"
            )
        }
        let selectors = ObjectSelection.Selectors(labels: self.options.selector, allNamespaces: self.allNamespaces)
        let selection = ObjectSelection(
            arguments: self.targets,
            files: self.files,
            selectors: selectors,
            listsByDefault: true
        )
        let revision = try await session.revision(at: try Moment(self.since ?? "", flag: "--since"), isStart: true)
        return try await session.versions(of: selection, changedSince: revision)
    }

    /// Returns each object as it is, and as it would be.
    private func versions(_ session: Session) async throws -> [Manifest.Versions] {
        guard self.targets.isEmpty, !self.allNamespaces else {
            throw CommandError.usage("arguments and --all-namespaces need --since", of: "diff")
        }
        try self.options.check()
        var failures: [any Error] = []
        let manifests = try await self.files.read(session, selector: self.options.selector, failures: &failures)
        try failures.throwAll()
        let writer = ObjectWriter(session: session, manager: self.fieldManager ?? self.options.manager, dryRun: .server)
        var result: [Manifest.Versions] = []
        for var manifest in manifests {
            let live = try await manifest.live(in: session)
            if self.options.serverSide {
                manifest = try await self.options.send(manifest, by: writer)
            } else if let live {
                // The annotation of the last applied manifest stays as it is, or it would repeat every difference.
                if !manifest.json.has("metadata.annotations") { manifest.json[at: "metadata.annotations"] = [:] }
                let patch = manifest.patch(for: live)
                manifest = try await writer.send(.patch(patch.type), live, patch: patch.json)
            } else {
                manifest = try await writer.send(.create, manifest)
            }
            result.append((manifest, [live?.json ?? .null, manifest.json]))
        }
        return result + (try await self.options.leftovers(beside: manifests, session)).map { ($0, [$0.json, .null]) }
    }
}
