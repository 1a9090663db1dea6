internal import ArgumentParser
internal import ClientSession
internal import Core

/// `--pod-running-timeout`.
struct PodWaitOptions: ParsableArguments {
    @Option(name: .long, help: "Time to wait for a running pod, such as 30s.")
    var podRunningTimeout = "1m0s"

    /// - Throws: `CommandError` for what is no duration greater than zero.
    func timeout(of command: String) throws -> Duration {
        guard let nanoseconds = DurationText.decode(self.podRunningTimeout) else {
            throw CommandError(
                "invalid argument \"\(self.podRunningTimeout)\" for \"--pod-running-timeout\" flag: time: invalid "
                    + "duration \"\(self.podRunningTimeout)\"\nSee 'mctl \(command) --help' for usage."
            )
        }
        guard nanoseconds > 0 else {
            throw CommandError.usage("--pod-running-timeout must be higher than zero", of: command)
        }
        return .nanoseconds(nanoseconds)
    }
}
