internal import APIServer
package import ArgumentParser
internal import Glibc
internal import Linux
package import Runtime

/// The flag that locates a node that has been started on this machine. Its other settings are read from its last start.
package struct InstalledNode: ParsableArguments {
    /// The path of the node's data directory.
    @Option(help: "The node's data directory.") package var dataDir = SettingsFile.dataDirectory

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// Returns the options of the last start. Throws `BootstrapError` if the directory holds no cluster.
    package func options() throws -> ClusterOptions { try Self.options(in: self.dataDir) }

    /// Like `options()`, for a command that works on one node. In a cluster of `martlet up --nodes`, it throws an error
    /// that says how to run the command on a node.
    package func nodeOptions() throws -> ClusterOptions {
        let options = try self.options()
        guard let node = LocalCluster(options)?.nodes.first else { return options }
        var words = CommandLine.arguments.dropFirst().filter { !$0.hasPrefix("--data-dir=") }
        if let index = words.firstIndex(of: "--data-dir") { words.removeSubrange(index..<min(index + 2, words.count)) }
        let program = Files.linkTarget(Program.ownPath) ?? "martlet"
        let place = self.dataDir == SettingsFile.dataDirectory ? "" : " --data-dir \(self.dataDir)"
        throw BootstrapError(
            .badOption,
            "this cluster was made with --nodes, and the command is for one node. To run it on \(node.name), where "
                + "relative paths begin at /:\n  martlet node exec \(node.name)\(place) -- \(program) "
                + "\(words.joined(separator: " ")) --data-dir \(node.options.dataDirectory)"
        )
    }

    /// Returns the options of the last start in a data directory. Throws if it holds no cluster.
    package static func options(in directory: String) throws -> ClusterOptions {
        try HostRequirements.check()
        let flags = DirectoryMarker.read(in: directory)?.flags ?? [:]
        if flags["--state-dir"] != nil, let options = try? ClusterOptions(flags: flags) { return options }
        // The next start writes a marker anew that is lost or damaged. Until then, the saved settings stand in.
        if case let saved = SavedFlags(dataDirectory: directory).flags, !saved.isEmpty {
            return try ClusterOptions(flags: saved.merging(["--data-dir": directory]) { $1 })
        }
        guard !flags.isEmpty else {
            try DataDiskRecord(dataDirectory: directory).check()
            if directory == SettingsFile.dataDirectory { try SettingsFile.checkDefault() }
            throw BootstrapError(.badOption, "there is no cluster in \(directory): name its directory with --data-dir")
        }
        return try ClusterOptions(flags: flags)
    }

    /// Returns the options of the node that has last used a state directory, wherever its data are; nil for none.
    package static func options(withState directory: String) -> ClusterOptions? {
        DirectoryMarker.read(in: directory)?.flags["--data-dir"].flatMap { try? Self.options(in: $0) }
    }

    /// Opens the image store in a data directory, or that of each local node.
    /// - Throws: `BootstrapError` if an external runtime has the images.
    package static func imageStores(in directory: String) throws -> [ImageStore] {
        try HostRequirements.check()
        let installed = try? Self.options(in: directory)
        if let socket = installed?.externalRuntime?.socket {
            throw BootstrapError(.badOption, "the runtime at \(socket) has this node's images: use its own tools")
        }
        if installed == nil, directory == SettingsFile.dataDirectory,
            let other = Self.options(withState: SettingsFile.stateDirectory)
        {
            throw BootstrapError(.badOption, "the node's data are in \(other.dataDirectory): name it with --data-dir")
        }
        let local = installed.flatMap(LocalCluster.init)
        let directories = local?.nodes.map(\.options.dataDirectory) ?? [directory]
        return try directories.map { try ImageStore(directory: "\($0)/images") }
    }
}

/// The flag of commands that ask before they destroy something.
package struct ConfirmationFlag: ParsableArguments {
    @Flag(
        name: [.customShort("f"), .long, .customShort("y"), .customLong("yes")],
        help: "Proceed without asking. Nothing is asked either where the input is not a terminal."
    )
    /// True if the command is to proceed without asking.
    package var force = false

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// True if standard input is a terminal and `--force` was not given.
    var isInteractive: Bool { !self.force && isatty(STDIN_FILENO) != 0 }

    /// Asks for confirmation if the command is interactive. Throws an error with `refusal` unless the answer is yes.
    func ask(_ console: Console, refusal: String) throws {
        guard !self.isInteractive || console.confirm("Are you sure you want to proceed?") else {
            throw BootstrapError(.badOption, refusal)
        }
    }
}

/// The flags of the commands that remove a node from this machine.
package struct RemovalFlags: ParsableArguments {
    /// The flag that suppresses the questions.
    @OptionGroup package var confirmation: ConfirmationFlag
    @Flag(help: "Also delete the local volumes that hold data; --force alone keeps them.") var deleteVolumes = false

    /// Creates the flags for the argument parser to fill in.
    package init() {}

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
