internal import ArgumentParser
internal import Lifecycle

/// `martlet recover`: continues with this control plane alone after the store has lost its quorum.
struct RecoverCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recover",
        abstract: "Go on with this control plane alone, after the store has lost its quorum for good.",
        discussion: "Says what is lost, and asks where there is a terminal. Refused while the store has a quorum."
    )

    @OptionGroup var node: InstalledNodeFlag
    @OptionGroup var confirmation: ConfirmationFlag
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        try await QuorumRecovery(confirmation: self.confirmation.value, logger: self.logging.logger()).run(
            self.node.nodeOptions()
        )
    }
}
