package import ArgumentParser
internal import Hosting
internal import Linux
internal import LocalClusters
internal import Logging
internal import Logs
internal import NodeState
internal import Reporting
internal import Settings
internal import Supervision

/// `martlet`: Kubernetes in one binary.
package struct MartletCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "martlet",
        abstract: "Kubernetes in one binary.",
        discussion: """
            Examples:

              martlet up --detach          Start a cluster here, with or without root.
              martlet mctl get pods        Use it as with kubectl.
              martlet cluster create dev   Start a named one, for commands with --cluster dev.
              martlet init                 Start a cluster that other machines can join.
              martlet reset                Remove the cluster from this machine.
            """,
        version: ProgramVersion.text,
        groupedSubcommands: [
            CommandGroup(
                name: "Cluster",
                subcommands: [
                    UpCommand.self, StopCommand.self, ResetCommand.self, ConfigCommand.self, KubeconfigCommand.self,
                    ImageCommand.self, InstallCommand.self, UninstallCommand.self,
                ]
            ),
            CommandGroup(name: "Development", subcommands: [ClusterCommand.self, EnvtestCommand.self]),
            CommandGroup(
                name: "Troubleshooting",
                subcommands: [StatusCommand.self, CheckCommand.self, NodeLogsCommand.self, SupportBundleCommand.self]
            ),
            CommandGroup(
                name: "Multi-node",
                subcommands: [
                    InitCommand.self, JoinCommand.self, TokenCommand.self, LeaveCommand.self, NodeCommand.self,
                ]
            ),
            CommandGroup(
                name: "Maintenance",
                subcommands: [
                    UpgradeCommand.self, BackupCommand.self, RestoreCommand.self, RecoverCommand.self,
                    MigrateCommand.self, CertsCommand.self, SecretsCommand.self, SnapshotCommand.self,
                    VolumeCommand.self, MoveStoreCommand.self, AbandonCommand.self,
                ]
            ),
            CommandGroup(
                name: "Component",
                subcommands: [
                    APIServerCommand.self, StoreCommand.self, SchedulerCommand.self, ControllerManagerCommand.self,
                    KubeletCommand.self, ServiceProxyCommand.self, DNSCommand.self, RuntimeCommand.self,
                    CloudControllerManagerCommand.self, CloudProviderCommand.self,
                ]
            ),
            CommandGroup(name: "Other", subcommands: [VersionCommand.self]),
        ]
    )

    /// The subcommands that work only on the machine's own node.
    private static let machineOnly = [
        "init", "install", "join", "leave", "migrate", "move-store", "recover", "token", "uninstall",
    ]

    /// Made by the argument parser.
    package init() {}

    /// Runs the command line and exits. The commands that fork run before the process has a second thread.
    package static func start() -> Never {
        CurrentProcess.limitFreedMemory()
        EventStream.takeRequest()
        LoggingSystem.bootstrap { LogSink().logger(component: $0).handler }
        do {
            let words = try Self.enterCluster(Array(CommandLine.arguments.dropFirst()))
            ChosenCluster.name = NamedClusterRecord.current?.name
            guard Self.forks(words) else { AsyncMain.run { await Self.run(words) } }
            var command = try Self.parseAsRoot(words)
            try command.run()
        } catch {
            Self.fail(error)
        }
        Self.exit()
    }

    private static func run(_ words: [String]) async {
        do {
            var command = try Self.parseAsRoot(words)
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
        } catch {
            Self.fail(error)
        }
    }

    private static func forks(_ words: [String]) -> Bool {
        let names = [UpCommand.configuration.commandName, ClusterCommand.configuration.commandName]
        return names.contains(words.first) || Self.loadsImage(words)
    }

    /// That command stays outside of the cluster's namespaces, since it needs the machine's Docker or Podman.
    private static func loadsImage(_ words: [String]) -> Bool {
        words.first == ImageCommand.configuration.commandName
            && words.dropFirst().first == ImageCommand.Load.configuration.commandName
    }

    /// Enters the namespaces of the named cluster or of the ordinary user's, if the command line is about one.
    /// - Returns: the words that are left to parse.
    private static func enterCluster(_ words: [String]) throws -> [String] {
        let asksForHelp = words.prefix { $0 != "--" }.contains(where: ["-h", "--help"].contains)
        if !asksForHelp { try Self.checkNoClusterIsIgnored(by: words) }
        guard let purpose = Self.purpose(of: words), !Self.loadsImage(words) else { return words }
        let choice = try ClusterChoice(words)
        guard !asksForHelp else { return choice.words }
        let namesDirectory = words.contains { $0.hasPrefix("--data-dir") }
        // All commands for images choose their cluster as `image load` does.
        let followsContext = words.first == ImageCommand.configuration.commandName && !namesDirectory
        if let name = choice.name ?? (followsContext ? ClusterHome.clusterOfContext : nil) {
            let cluster = try ClusterHome().cluster(named: name)
            try IsolatedCluster(cluster, for: purpose).enter()
        } else {
            if purpose != .create, !namesDirectory, let note = IsolatedCluster.missingChoice {
                Console(standardError: true).note("\(note)")
            }
            try IsolatedCluster(for: purpose)?.enter()
        }
        return choice.words
    }

    /// Throws for a command that would act on the machine's own node although a named cluster was chosen.
    private static func checkNoClusterIsIgnored(by words: [String]) throws {
        guard let name = words.first, Self.machineOnly.contains(name) else { return }
        let choice = try ClusterChoice(words)
        guard let cluster = choice.name else { return }
        let step = choice.flagValue == nil ? "unset \(NamedCluster.variable)" : "leave out --cluster"
        let remedy = "\(step) if you mean the machine's own node"
        throw BootstrapError(.badOption, "`martlet \(name)` does not work on the named cluster \(cluster): \(remedy)")
    }

    /// Returns the effect of a command line on a cluster in namespaces; nil if it has nothing to do with one.
    private static func purpose(of words: [String]) -> IsolatedCluster.Purpose? {
        let commands: [IsolatedCluster.Purpose: [any ParsableCommand.Type]] = [
            .create: [UpCommand.self], .restore: [RestoreCommand.self], .stop: [StopCommand.self],
            .remove: [ResetCommand.self],
            .use: [
                ConfigCommand.self, KubeconfigCommand.self, ImageCommand.self, StatusCommand.self, CheckCommand.self,
                NodeLogsCommand.self, SupportBundleCommand.self, UpgradeCommand.self, BackupCommand.self,
                CertsCommand.self, SecretsCommand.self, NodeCommand.self, VolumeCommand.self, AbandonCommand.self,
            ],
        ]
        return commands.first { $0.value.contains { $0.configuration.commandName == words.first } }?.key
    }

    private static func fail(_ error: any Error) -> Never {
        if error is ExitStatus { ExitStatus.exit(with: error) }
        let code = Self.exitCode(for: error)
        // The argument parser prints the help, and for people the usage after a mistake.
        let isReported = code == .failure || code == .validationFailure && EventStream.isRequested
        guard isReported, !(error is ExitCode) else { Self.exit(withError: error) }
        // It wraps what `validate` throws, and only `message` unwraps that.
        Console(standardError: true).emit(ConsoleEvent(failure: error, text: Self.message(for: error)))
        Self.exit(withError: code)
    }
}
