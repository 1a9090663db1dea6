internal import ArgumentParser

/// `mctl rollout status|history|undo|pause|resume|restart TYPE/NAME`.
struct RolloutCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rollout",
        abstract: "Follow, pause, restart or undo the rollouts of workloads.",
        subcommands: [
            RolloutStatusCommand.self, RolloutHistoryCommand.self, RolloutUndoCommand.self, RolloutPauseCommand.self,
            RolloutResumeCommand.self, RolloutRestartCommand.self,
        ]
    )
}
