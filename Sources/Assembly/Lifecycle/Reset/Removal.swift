package import Reporting

/// The questions of the commands that remove a node from this machine.
package struct Removal: Sendable {
    package let confirmation: Confirmation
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
            try self.confirmation.ask(console, ifDeclined: "nothing was removed")
        }
        guard !self.deleteVolumes, !plan.volumes.isEmpty, self.confirmation.isInteractive else {
            return self.deleteVolumes
        }
        for line in plan.volumeLines { console.line("  \(line)") }
        return console.confirm("Delete these volumes for good, too?")
    }
}
