internal import Glibc

/// The question of a command that is about to destroy something.
package struct Confirmation: Sendable {
    /// True if the command is to proceed without asking.
    package let force: Bool

    /// Takes the choice of the command line.
    package init(force: Bool) { self.force = force }

    /// True if standard input is a terminal and `--force` was not given.
    var isInteractive: Bool { !self.force && isatty(STDIN_FILENO) != 0 }

    /// Asks for confirmation if the command is interactive. Throws an error with `refusal` unless the answer is yes.
    func ask(_ console: Console, refusal: String) throws {
        guard !self.isInteractive || console.confirm("Are you sure you want to proceed?") else {
            throw BootstrapError(.badOption, refusal)
        }
    }
}

/// The questions of the commands that remove a node from this machine.
package struct Removal: Sendable {
    let confirmation: Confirmation
    let deleteVolumes: Bool

    /// Takes the choices of the command line.
    package init(_ confirmation: Confirmation, deleteVolumes: Bool) {
        self.confirmation = confirmation
        self.deleteVolumes = deleteVolumes
    }

    /// Prints what will be removed, and asks for confirmation if interactive. Throws unless the answer is yes.
    /// - Returns: true if the volumes that hold data are to be deleted too.
    package func ask(about plan: ResetPlan, heading: String, console: Console) throws -> Bool {
        let lines = plan.lines + (self.deleteVolumes ? plan.volumeLines : [])
        if !lines.isEmpty {
            console.line(heading)
            for line in lines { console.line("  \(line)") }
            try self.confirmation.ask(console, refusal: "nothing was removed")
        }
        guard !self.deleteVolumes, !plan.volumes.isEmpty, self.confirmation.isInteractive else {
            return self.deleteVolumes
        }
        for line in plan.volumeLines { console.line("  \(line)") }
        return console.confirm("Delete these volumes for good, too?")
    }
}
