internal import ArgumentParser
internal import Core
internal import Hosting
internal import Lifecycle
internal import Linux
internal import LocalClusters
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Upgrade

/// `martlet upgrade`: moves a running node to another version of the program.
struct UpgradeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "upgrade",
        abstract: "Move this node, or all nodes, to another version of Martlet; containers go on.",
        discussion: """
            With --all-nodes, a control plane hands the program to all machines and upgrades them one at a time. \
            Otherwise upgrade the control planes first, one at a time, and then the workers. No node needs draining. \
            In a cluster of `martlet up --nodes`, the command is always about all nodes.
            """,
        subcommands: [Plan.self, Apply.self, Step.self]
    )

    struct Target: ParsableArguments {
        @Argument(
            help: ArgumentHelp(
                "The martlet to go to, newer or older; by default this one.",
                discussion: "With --all-nodes, those for other architectures may follow.",
                valueName: "program"
            )
        )
        var programs: [String] = []
        @Flag(help: "All machines of the cluster, from this control plane.") var allNodes = false
        @Option(help: ArgumentHelp("With --all-nodes, a node to leave as it is. Repeatable.", valueName: "node"))
        var skip: [String] = []
        @OptionGroup var node: InstalledNodeFlag
        @OptionGroup var logging: LoggingFlags

        var program: String? { self.programs.first }
        var request: ClusterUpgrade.Request { ClusterUpgrade.Request(programs: self.programs, skipped: self.skip) }

        func validate() throws {
            guard !self.allNodes, self.programs.count > 1 || !self.skip.isEmpty else { return }
            throw ValidationError("--skip and further programs need --all-nodes")
        }

        /// Returns the upgrade of all nodes in a cluster of `martlet up --nodes`; nil for any other.
        func local() async throws -> LocalUpgrade? {
            guard let cluster = LocalCluster(try self.node.options()) else { return nil }
            guard self.programs.count < 2, self.skip.isEmpty else {
                throw BootstrapError(
                    .badOption,
                    "all nodes of `martlet up --nodes` get one program, and none is skipped"
                )
            }
            return try await LocalUpgrade(cluster, to: self.program)
        }

        /// Prints the plan. Throws if the version skew policy or the quorum forbids the upgrade.
        func checked(_ console: Console) async throws -> NodeUpgrade {
            let upgrade = try NodeUpgrade(self.node.options(), to: self.program, logger: self.logging.logger())
            let (rows, blockers) = try await upgrade.plan()
            for line in TextColumns(rows: rows, gap: 3).lines { console.line(line) }
            try BootstrapError.refuseUpgrade(for: blockers)
            return upgrade
        }

        func run(_ request: ClusterUpgrade.Request, as operation: NodeOperation?) async throws {
            let logger = self.logging.logger()
            try await ClusterUpgrade.run(request, from: self.node.options(), as: operation, logger: logger)
        }
    }

    struct Plan: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "plan",
            abstract: "Show the versions, and check the skew policy."
        )

        @OptionGroup var target: Target

        func run() async throws {
            if let local = try await self.target.local() { return try await local.plan(console: Console()) }
            if self.target.allNodes { return try await self.target.run(self.target.request, as: nil) }
            let upgrade = try await self.target.checked(Console())
            guard try await !upgrade.keepsVersion() else {
                let effect = "\(command: .upgrade()) would only restart it with \(upgrade.program)"
                return Console().line("This node runs that version already: \(effect).")
            }
            Console().line("The upgrade is possible: \(command: .upgrade()) carries it out.")
        }
    }

    struct Apply: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "apply",
            abstract: "Upgrade this node or all nodes, and go back if the new program does not become ready.",
            discussion: "A control plane is backed up first, to before-upgrade/backup.tar in its data directory.",
            aliases: ["node"]
        )

        @OptionGroup var target: Target
        @Option(help: "Time that the new program has to become ready.") var timeout = "60s"
        @Option(help: "With --all-nodes, the time for which a node must stay healthy before the next; by default 10s.")
        var observe: String?

        func validate() throws {
            if self.observe != nil, !self.target.allNodes { throw ValidationError("--observe needs --all-nodes") }
        }

        private static func duration(_ text: String, of flag: String) throws -> Duration {
            guard let nanoseconds = DurationText.decode(text), (1...86_400_000_000_000).contains(nanoseconds) else {
                throw BootstrapError(.badOption, "\(flag) \(text) is no duration such as 60s, of a day at most")
            }
            return .nanoseconds(nanoseconds)
        }

        func run() async throws {
            var request = self.target.request
            request.timeout = try Self.duration(self.timeout, of: "--timeout")
            if let observe { request.observation = try Self.duration(observe, of: "--observe") }
            let options = try self.target.node.options()
            let isOfMachines = self.target.allNodes && LocalCluster(options) == nil
            try await NodeOperation.run(isOfMachines ? .clusterUpgrade : .upgrade, in: options.dataDirectory) {
                try await self.apply(request, as: $0)
            }
        }

        private func apply(_ request: ClusterUpgrade.Request, as operation: NodeOperation) async throws {
            let console = Console()
            let program: String
            if let local = try await self.target.local() {
                try await local.apply(timeout: self.timeout, as: operation, console: console)
                program = local.program
            } else if self.target.allNodes {
                return try await self.target.run(request, as: operation)
            } else {
                if operation.isResuming {
                    try await NodeUpgrade.startIfStopped(
                        self.target.node.options(),
                        logger: self.target.logging.logger()
                    )
                }
                let upgrade = try await self.target.checked(console)
                try await upgrade.apply(timeout: request.timeout, as: operation, console: console)
                program = upgrade.program
            }
            console.line("Upgraded. After a reboot, \(program) is the program to run \(command: .up()) with.")
        }
    }

    /// A node runs this when a control plane asks it to.
    struct Step: AsyncParsableCommand {
        static let configuration = CommandConfiguration(commandName: "step", shouldDisplay: false)

        @Argument var step: UpgradeStep
        @Argument var digest: String
        @Argument var timeoutSeconds: UInt32
        @Argument var confirmationSeconds: UInt32
        @OptionGroup var node: InstalledNodeFlag
        @OptionGroup var logging: LoggingFlags

        func run() async throws {
            defer { try? Files.remove(UpgradeDirectory(dataDirectory: self.node.dataDir).unfinishedMarker) }
            try await UpgradeStepRunner(self.node.options(), digest: self.digest, logger: self.logging.logger())
                .take(
                    self.step,
                    timeout: .seconds(self.timeoutSeconds),
                    confirmationTimeout: .seconds(self.confirmationSeconds)
                )
        }
    }
}

extension UpgradeStep: ExpressibleByArgument {}
