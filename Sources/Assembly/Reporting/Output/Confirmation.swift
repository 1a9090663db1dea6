internal import Glibc

/// The question of a command that is about to destroy something.
package struct Confirmation: Sendable {
    /// True if the command is to proceed without asking.
    package let force: Bool

    /// Takes the choice of the command line.
    package init(force: Bool) { self.force = force }

    /// True if standard input is a terminal and `--force` was not given.
    package var isInteractive: Bool { !self.force && isatty(STDIN_FILENO) != 0 }

    /// Asks for confirmation if the command is interactive. Throws an error with `message` unless the answer is yes.
    package func ask(_ console: Console, ifDeclined message: String) throws {
        guard !self.isInteractive || console.confirm("Are you sure you want to proceed?") else {
            throw BootstrapError(.badOption, message)
        }
    }
}
