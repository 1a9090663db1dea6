/// A node's answer to `martlet upgrade apply --all-nodes`. Other versions read it, so fields may only be added, and
/// must then be optional.
package struct ProgramState: Codable, Sendable {
    /// The progress of the last step that the node was asked for.
    package enum Activity: String, Codable, Sendable {
        case idle, working
        /// The new program is ready, and the node goes back unless it is told that the cluster finds that too.
        case awaitingConfirmation
    }

    /// The keys are those that earlier versions send and expect.
    private enum CodingKeys: String, CodingKey {
        case digest, version, activity, availableBytes, report, wasInterrupted
        case isProvisional = "isOnTrial"
        case exclusion = "refusal"
        case blocker = "obstacle"
    }

    /// The SHA-256 of the running program, in hexadecimal.
    package var digest: String
    /// Its output for `--version`.
    package var version: String
    /// True if the node would start with its former program after a reboot.
    package var isProvisional = false
    package var activity = Activity.idle
    /// The reason why this node takes no part; nil if it does.
    package var exclusion: String?
    /// The reason why it cannot take part until somebody has seen to it.
    package var blocker: String?
    /// The free space for programs, in bytes.
    package var availableBytes = UInt64.max
    /// The last lines that the last step has printed.
    package var report: [String] = []
    /// True if the last step has not come to its end, as after a reboot; nil from a version that cannot tell.
    package var wasInterrupted: Bool?

    package init(digest: String, version: String) {
        self.digest = digest
        self.version = version
    }
}

/// The steps that a node carries out in a process of their own, which outlives the node's.
package enum UpgradeStep: String, CaseIterable, Sendable {
    /// Restarts the node with a program that it has received. No file outside of its directories changes.
    case `try`
    /// Puts the program on trial in the place of the former one.
    case keep
    /// Restarts the node with the former program.
    case undo
}
