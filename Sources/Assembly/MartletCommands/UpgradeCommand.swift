internal import ArgumentParser
internal import Core
internal import Lifecycle
internal import Node
internal import Supervision

/// `martlet upgrade`: moves a running node to another version of the program.
struct UpgradeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "upgrade",
        abstract: "Move this running node to another version of Martlet; its containers go on.",
        discussion: """
            Upgrade the control planes first, one at a time, and then the workers. No node needs draining. In a \
            cluster of `martlet up --nodes`, one command upgrades all nodes in that order.
            """,
        subcommands: [Plan.self, Apply.self]
    )

    struct Target: ParsableArguments {
        @Argument(help: "The martlet to go to, newer or older; by default this one.") var program: String?
        @OptionGroup var node: InstalledNodeFlag
        @OptionGroup var logging: LoggingFlags

        /// Returns the upgrade of all nodes in a cluster of `martlet up --nodes`; nil for any other.
        func local() async throws -> LocalUpgrade? {
            guard let cluster = LocalCluster(try self.node.options()) else { return nil }
            return try await LocalUpgrade(cluster, to: self.program)
        }

        /// Prints the plan. Throws if the version skew policy or the quorum forbids the upgrade.
        func checked(_ console: Console) async throws -> NodeUpgrade {
            let upgrade = try NodeUpgrade(self.node.options(), to: self.program, logger: self.logging.logger())
            let (rows, objections) = try await upgrade.plan()
            for line in TextColumns(rows: rows, gap: 3).lines { console.line(line) }
            guard objections.isEmpty else {
                let lines = objections.map { "\n  - \($0)" }.joined()
                throw BootstrapError(.badOption, "the upgrade is refused, nothing was changed:\(lines)")
            }
            return upgrade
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
            let upgrade = try await self.target.checked(Console())
            guard try await !upgrade.keepsVersion() else {
                let effect = "`martlet upgrade apply` would only restart it with \(upgrade.program)"
                return Console().line("This node runs that version already: \(effect).")
            }
            Console().line("The upgrade is possible: `martlet upgrade apply` carries it out.")
        }
    }

    struct Apply: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "apply",
            abstract: "Upgrade this control plane or worker, and go back if the new program does not become ready.",
            discussion: "A control plane is backed up first, to before-upgrade/backup.tar in its data directory.",
            aliases: ["node"]
        )

        @OptionGroup var target: Target
        @Option(help: "Time that the new program has to become ready.") var timeout = "60s"

        func run() async throws {
            guard let nanoseconds = DurationText.decode(self.timeout), nanoseconds > 0 else {
                throw BootstrapError(.badOption, "--timeout \(self.timeout) is no duration such as 60s")
            }
            let console = Console()
            let program: String
            if let local = try await self.target.local() {
                try await local.apply(timeout: self.timeout, console: console)
                program = local.program
            } else {
                let upgrade = try await self.target.checked(console)
                try await upgrade.apply(timeout: .nanoseconds(nanoseconds), console: console)
                program = upgrade.program
            }
            console.line("Upgraded. After a reboot, \(program) is the program to run `martlet up` with.")
        }
    }
}
