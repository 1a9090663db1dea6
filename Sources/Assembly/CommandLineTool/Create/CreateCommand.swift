internal import ArgumentParser
internal import ClientSession
internal import KubernetesClient

/// `mctl create -f FILE`, and the generators of common kinds.
struct CreateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Create objects from files (-f), or from a few flags.",
        usage: "\(ClientProgram.name) create -f <file> [<options>]\n\(ClientProgram.name) create <subcommand>",
        discussion: "The options that go with -f are listed by: \(ClientProgram.name) create file --help",
        subcommands: [
            File.self, ClusterRole.self, ClusterRoleBinding.self, ConfigMap.self, CronJob.self, Deployment.self,
            Ingress.self, Job.self, Namespace.self, DisruptionBudget.self, PriorityClass.self, Quota.self, Role.self,
            RoleBinding.self, Secret.self, Service.self, ServiceAccount.self, Token.self,
        ],
        defaultSubcommand: File.self
    )

    struct File: ChangingCommand {
        static let configuration = CommandConfiguration(abstract: "Create the objects of files.")

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var files: ManifestOptions
        @Option(name: [.customShort("l"), .long], help: "A label selector for the objects to create.")
        var selector = ""
        @Flag(help: "Record the manifest in the object, for a later apply.") var saveConfig = false
        @Option(help: "A path of the server to POST the file to.") var raw: String?

        func run(_ session: Session) async throws {
            if let path = self.raw {
                return try await session.sendRaw(.create, to: path, body: self.files.rawBody(self.changes))
            }
            var writer = try self.writer(session, manager: "kubectl-create").strict
            var failures = [any Error]()
            var broken = [any Error]()
            let manifests = try await self.files.read(
                session,
                validates: true,
                selector: self.selector,
                failures: &broken
            )
            guard !manifests.isEmpty || !broken.isEmpty else { throw CommandError("no objects passed to create") }
            for manifest in manifests {
                await failures.collect {
                    try writer.report(
                        try await writer.create(self.saveConfig ? manifest.annotated : manifest),
                        "created"
                    )
                }
            }
            try (failures + broken).throwAll()
        }
    }
}
