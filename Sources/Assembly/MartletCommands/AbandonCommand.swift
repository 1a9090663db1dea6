internal import ArgumentParser
internal import Lifecycle
internal import Node
internal import Reporting
internal import Supervision

/// `martlet abandon`: takes the unfinished operations out of a node's journal.
struct AbandonCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "abandon",
        abstract: "Give up an unfinished restore, recovery, upgrade, move of the store, rotation or reset.",
        discussion: """
            It undoes nothing and ends no process. The node stays as the operation has left it, and other operations \
            can begin again. It also discards a journal that is damaged, and the files that a restore had unpacked \
            when it was killed.
            """
    )

    @OptionGroup var node: InstalledNodeFlag

    func run() async throws {
        try HostRequirements.check()
        let journal = OperationJournal(dataDirectory: self.node.dataDir)
        let wasHalfway = journal.isHalfway
        let names = try await journal.abandon(tidy: NodeRestore.discardUnpackedFiles).map(\.name)
        guard !names.isEmpty else { return Console().line("No operation is unfinished in \(self.node.dataDir).") }
        let next = "\(command: .status) says whether the node needs anything"
        Console().line("Abandoned \(names.joined(separator: " and ")). Nothing was undone: \(next).")
        if wasHalfway { Console().warning("\(OperationEntry.mixture).") }
    }
}
