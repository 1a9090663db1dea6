import CommandLineTool
import MartletCommands
import Testing

@testable import ArgumentParser

/// The argument parser's own checks of the commands, which the Makefile's build spares each start of a program.
struct FlagDeclarationTests {
    private struct Ambiguous: ParsableCommand {
        @Option(name: .customLong("port")) var first = 1
        @Option(name: .customLong("port")) var second = 2
    }

    private static func commands(from root: any ParsableCommand.Type) -> [any ParsableCommand.Type] {
        [root] + root.configuration.subcommands.flatMap { Self.commands(from: $0) }
    }

    @Test func allCommandsAreDeclaredCorrectly() throws {
        for command in Self.commands(from: MartletCommand.self) + Self.commands(from: MctlCommand.self) {
            try command._validate(parent: nil)
        }
    }

    /// For a name that is left out, the parser searches all conformances of the program at each start.
    @Test func allCommandsOfMartletSpellOutTheirNames() {
        for command in Self.commands(from: MartletCommand.self) {
            let configuration = command.configuration
            #expect(configuration.commandName != nil, "\(configuration.abstract)")
        }
    }

    @Test func aNameThatIsUsedTwiceIsFound() {
        #expect(throws: (any Error).self) { try Ambiguous._validate(parent: nil) }
    }
}
