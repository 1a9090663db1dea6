internal import ArgumentParser

/// `mctl rollout status|history|undo|pause|resume|restart TYPE/NAME`.
struct RolloutCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rollout",
        abstract: "Manage the rollout of one or many resources.",
        subcommands: [
            RolloutStatusCommand.self, RolloutHistoryCommand.self, RolloutUndoCommand.self, RolloutPauseCommand.self,
            RolloutResumeCommand.self, RolloutRestartCommand.self,
        ]
    )
}
