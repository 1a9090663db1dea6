internal import APIServer
internal import Glibc
internal import Linux
package import NodeConfiguration
internal import Reporting
package import Runtime
internal import Settings
internal import Supervision

extension InstalledNode {
    /// Like `options(in:)`, for a command that works on one node. In a cluster of `martlet up --nodes`, it throws an
    /// error that says how to run the command on a node.
    package static func nodeOptions(in directory: String) throws -> ClusterOptions {
        let options = try Self.options(in: directory)
        guard let node = LocalCluster(options)?.nodes.first else { return options }
        var words = Array(CommandLine.arguments.dropFirst())
        for flag in ["--data-dir", "--cluster"] {
            words.removeAll { $0.hasPrefix(flag + "=") }
            if let index = words.firstIndex(of: flag) { words.removeSubrange(index..<min(index + 2, words.count)) }
        }
        let program = Program.ownFile
        let entry = SuggestedCommand.enterNode(node.name).line(
            in: directory == SettingsFile.dataDirectory ? nil : directory
        )
        throw BootstrapError(
            .badOption,
            "this cluster was made with --nodes, and the command is for one node. To run it on \(node.name), where "
                + "relative paths begin at /:\n  \(entry) -- \(program) "
                + "\(words.joined(separator: " ")) --data-dir \(node.options.dataDirectory)"
        )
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
        let directories = installed?.target.nodeOptions.map(\.dataDirectory) ?? [directory]
        return try directories.map { try ImageStore(directory: "\($0)/images") }
    }
}
