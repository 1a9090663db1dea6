internal import APIServer
internal import Glibc
internal import Linux
package import Runtime
internal import Settings

/// A node that has been started on this machine, whose settings are read from its last start.
package enum InstalledNode {
    /// Like `options(in:)`, for a command that works on one node. In a cluster of `martlet up --nodes`, it throws an
    /// error that says how to run the command on a node.
    package static func nodeOptions(in directory: String) throws -> ClusterOptions {
        let options = try Self.options(in: directory)
        guard let node = LocalCluster(options)?.nodes.first else { return options }
        var words = CommandLine.arguments.dropFirst().filter { !$0.hasPrefix("--data-dir=") }
        if let index = words.firstIndex(of: "--data-dir") { words.removeSubrange(index..<min(index + 2, words.count)) }
        let program = Files.linkTarget(Program.ownPath) ?? "martlet"
        let place = directory == SettingsFile.dataDirectory ? "" : " --data-dir \(directory)"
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
        let last = DirectoryMarker.read(in: directory)?.record ?? NodeRecord()
        if last.settings[\.$stateDirectory] != nil, let options = try? ClusterOptions(last) { return options }
        // The next start writes a marker anew that is lost or damaged. Until then, the saved settings stand in.
        if case var saved = SavedSettings(dataDirectory: directory).record, !saved.isEmpty {
            saved.settings[\.$dataDirectory] = directory
            return try ClusterOptions(saved)
        }
        guard !last.isEmpty else {
            try DataDiskRecord(dataDirectory: directory).check()
            if directory == SettingsFile.dataDirectory { try SettingsFile.checkDefault() }
            throw BootstrapError(.badOption, "there is no cluster in \(directory): name its directory with --data-dir")
        }
        return try ClusterOptions(last)
    }

    /// Returns the options of the node that has last used a state directory, wherever its data are; nil for none.
    package static func options(withState directory: String) -> ClusterOptions? {
        DirectoryMarker.read(in: directory)?.settings[\.$dataDirectory].flatMap { try? Self.options(in: $0) }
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
