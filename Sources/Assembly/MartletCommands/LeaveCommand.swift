internal import ArgumentParser
internal import Core
internal import Lifecycle

/// `martlet leave`: removes this machine from its cluster, which keeps running.
struct LeaveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "leave",
        abstract: "Remove this node from its cluster, with its member of the store, and reset the machine.",
        discussion:
            "Its pods end at once and are replaced elsewhere; `kubectl drain` beforehand respects their budgets."
    )

    @OptionGroup var node: InstalledNodeFlag
    @OptionGroup var removal: RemovalFlags
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        try await NodeDeparture(removal: self.removal.value, logger: self.logging.logger()).run(self.node.options())
    }
}
