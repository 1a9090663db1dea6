internal import APIServer
internal import ArgumentParser
internal import Glibc

/// The flag that finds a node which has been started on this machine; all else is known from its last start.
struct InstalledNode: ParsableArguments {
    @Option(help: "The node's data directory.") var dataDir = SettingsFile.dataDirectory

    func options() throws -> ClusterOptions { try Self.options(in: self.dataDir) }

    /// The options of the last start.
    static func options(in directory: String) throws -> ClusterOptions {
        try HostRequirements.check()
        guard let flags = DirectoryMarker.read(in: directory)?.flags, !flags.isEmpty else {
            throw BootstrapError(.badOption, "there is no cluster in \(directory): name its directory with --data-dir")
        }
        return try ClusterOptions(flags: flags)
    }
}

/// The flag of commands that ask before they destroy something.
struct ConfirmationFlag: ParsableArguments {
    @Flag(
        name: [.customShort("f"), .long, .customShort("y"), .customLong("yes")],
        help: "Proceed without prompting for confirmation."
    )
    var force = false

    /// True if there is a person to ask, who has not said to go without questions.
    var isInteractive: Bool { !self.force && isatty(STDIN_FILENO) != 0 }

    /// Asks where there is a terminal to ask at; throws `refusal` unless the answer is yes.
    func ask(_ console: Console, refusal: String) throws {
        guard !self.isInteractive || console.confirm("Are you sure you want to proceed?") else {
            throw BootstrapError(.badOption, refusal)
        }
    }
}

/// The flags of the commands that remove a node from this machine.
struct RemovalFlags: ParsableArguments {
    @OptionGroup var confirmation: ConfirmationFlag
    @Flag(help: "Also delete the local volumes that hold data; --force alone keeps them.") var deleteVolumes = false

    /// Says what goes, and asks where there is a terminal; throws unless the answer is yes.
    /// - Returns: true if the volumes that hold data are to go too.
    func ask(about plan: ResetPlan, heading: String, console: Console) throws -> Bool {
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
