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

    private static func check(_ command: any ParsableCommand.Type) throws {
        try command._validate(parent: nil)
        for subcommand in command.configuration.subcommands { try Self.check(subcommand) }
    }

    @Test func allCommandsAreDeclaredCorrectly() throws {
        try Self.check(MartletCommand.self)
        try Self.check(MctlCommand.self)
    }

    /// For a name that is left out, the parser searches all conformances of the program at each start.
    @Test func allCommandsOfMartletSpellOutTheirNames() {
        var commands: [any ParsableCommand.Type] = [MartletCommand.self]
        while let command = commands.popLast() {
            let configuration = command.configuration
            #expect(configuration.commandName != nil, "\(configuration.abstract)")
            commands += configuration.subcommands
        }
    }

    @Test func aNameThatIsUsedTwiceIsFound() {
        #expect(throws: (any Error).self) { try Self.check(Ambiguous.self) }
    }
}
