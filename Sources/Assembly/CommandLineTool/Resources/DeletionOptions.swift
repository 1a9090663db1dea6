internal import ArgumentParser
internal import ClientSession
internal import Documents

/// The flags of all commands that delete objects.
struct DeletionOptions: ParsableArguments {
    @Option(help: "Seconds that a deleted object gets to terminate; negative: its own.") var gracePeriod: Int64 = -1
    @Option(help: "Cascading deletion mode: background, orphan or foreground.") var cascade = "background"
    @Option(help: "Time limit of the wait for a deletion; 0s for none.") var timeout = DurationArgument(seconds: 0)

    /// Returns the API's `DeleteOptions`.
    /// - Parameters:
    ///   - force: true to delete without any grace period.
    ///   - now: true to shorten it to one second.
    func json(force: Bool = false, now: Bool = false) throws -> JSONValue {
        guard !force || self.gracePeriod <= 0 else {
            throw CommandError("--force and --grace-period greater than 0 cannot be specified together")
        }
        guard !now || self.gracePeriod < 0 else {
            throw CommandError("--now and --grace-period cannot be specified together")
        }
        let policies: JSONValue = [
            "background": "Background", "true": "Background", "foreground": "Foreground", "orphan": "Orphan",
            "false": "Orphan",
        ]
        guard let policy = policies[self.cascade] else {
            throw CommandError(
                "invalid cascade value (\(self.cascade)). Must be \"background\", \"foreground\", or \"orphan\""
            )
        }
        guard force || now || self.gracePeriod >= 0 else { return ["propagationPolicy": policy] }
        // Only --force allows a grace period of zero.
        return ["propagationPolicy": policy, "gracePeriodSeconds": .integer(force ? 0 : max(self.gracePeriod, 1))]
    }
}
