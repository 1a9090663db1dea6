internal import ArgumentParser

/// `martlet reset`: the machine as it was before `martlet up`.
struct ResetCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reset",
        abstract: "Remove every trace of a cluster: processes, containers, mounts, links, rules and files.",
        discussion: """
            Asks before it begins, where there is a terminal to ask at. Of the directories only what Martlet made is \
            removed; one that is no cluster's is refused.
            """
    )

    @OptionGroup var cluster: ClusterFlags
    @OptionGroup var logging: LoggingFlags

    @OptionGroup var confirmation: ConfirmationFlag

    func run() async throws {
        let options = try self.cluster.options()
        let console = Console()
        try HostRequirements.check()
        let plan = try ResetPlan(options)
        if !plan.lines.isEmpty {
            console.line("This removes for good:")
            for line in plan.lines { console.line("  \(line)") }
            try self.confirmation.ask(console, refusal: "nothing was removed")
        }
        let teardown = ClusterTeardown(options: options, plan: plan, console: console, logger: self.logging.logger())
        try await teardown.leaveStore(force: self.confirmation.force)
        try await teardown.reset()
    }
}
