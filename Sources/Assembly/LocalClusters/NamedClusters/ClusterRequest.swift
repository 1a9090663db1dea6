internal import Linux
package import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Settings

/// The wishes for a new named cluster, from the command line and from kind's configuration file.
package struct ClusterRequest {
    package var name: String?
    /// The settings that are given as flags to its first start.
    package var settings: NodeDocument
    /// The absolute path of its own configuration file.
    var file: String?
    var mounts: [NamedClusterRecord.HostMount] = []
    /// The labels of the nodes, by their names.
    var labels: [String: [String: String]] = [:]
    /// The saved cluster of which it is a copy.
    package var source: String?
    /// The longest wait for the pods of that copy.
    package var podTimeout = Duration.zero

    /// - Parameter config: the path of a configuration file, which may be kind's. The flags override it.
    /// - Throws: `BootstrapError` for a setting that a named cluster cannot have.
    package init(flags: NodeDocument, config: String?) throws {
        self.settings = NodeDocument()
        if let path = config.map(Files.absolute) {
            if let kind = KindConfiguration(path: path) { self = try kind.request() } else { self.file = path }
        }
        if let count = self.settings[\.localNodes.$count], flags[\.localNodes.$count] ?? count != count {
            throw BootstrapError(.badOption, "kind's file has \(count) nodes: leave out --nodes, or change the file")
        }
        self.settings.merge(flags)
        try self.settings.problems.check()
        let all = try [self.settings, self.fileSettings()].flatMap(\.entries.keys)
        if let setting = NodeSettings.locating.first(where: all.contains) {
            let remedy = "set \(ClusterHome.variable) to move all of them"
            throw BootstrapError(
                .badOption,
                "\(setting.flag) cannot be set, since a named cluster has its own: \(remedy)"
            )
        }
    }

    init() { self.settings = NodeDocument() }

    /// Returns the flags of `martlet up` that change the settings of a cluster that exists.
    package static func arguments(changing flags: NodeDocument, config: String?) throws -> [String] {
        guard config.flatMap(KindConfiguration.init(path:)) == nil else {
            throw BootstrapError(.badOption, "kind's file can only describe a new cluster")
        }
        return try ClusterRequest(flags: flags, config: config).arguments
    }

    /// The flags of `martlet up`.
    var arguments: [String] { self.settings.arguments + (self.file.map { ["--config", $0] } ?? []) }

    /// Reads the cluster's own configuration file.
    func fileSettings() throws -> NodeDocument { try self.file.map(SettingsFile.read) ?? NodeDocument() }

    /// Adds a mount that is written `SOURCE:TARGET` or `SOURCE:TARGET:ro`, as for `docker run --volume`.
    package mutating func mount(_ text: String) throws {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 2 || parts.count == 3 && ["ro", "rw"].contains(parts[2]) else {
            throw BootstrapError(
                .badOption,
                "--mount \(text) is not SOURCE:TARGET or SOURCE:TARGET:ro, as in ./src:/src"
            )
        }
        try self.mount(parts[0], at: parts[1], isReadOnly: parts.dropFirst(2) == ["ro"])
    }

    mutating func mount(_ source: String, at target: String, isReadOnly: Bool) throws {
        guard let path = source.isEmpty ? nil : Files.realPath(source) else {
            throw BootstrapError(.badOption, "\(source) cannot be mounted, because it does not exist")
        }
        let words = target.parts("/")
        guard target.hasPrefix("/"), !words.isEmpty, !words.contains(".."), !words.contains(".") else {
            throw BootstrapError(.badOption, "\(source) cannot be mounted at \(target): name an absolute path below /")
        }
        let mount = NamedClusterRecord.HostMount(
            source: path,
            target: "/" + words.joined(separator: "/"),
            isReadOnly: isReadOnly
        )
        // Copies have the same mounts, and would change and delete each other's data.
        let data = NodeSettings.defaults.dataDirectory.parts("/")
        let isInData = words.starts(with: data) && !words.starts(with: data + ["manifests"])
        guard !isInData, !data.starts(with: words) else {
            throw BootstrapError(.badOption, "\(target) has the node's own data: choose a path such as /mnt/data")
        }
        guard !self.mounts.contains(mount) else { return }
        guard !self.mounts.contains(where: { $0.target == mount.target }) else {
            throw BootstrapError(.badOption, "\(target) is mounted in two ways, but all nodes have the same mounts")
        }
        self.mounts.append(mount)
    }
}
