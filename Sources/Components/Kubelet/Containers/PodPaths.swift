internal import KubernetesAPI
internal import Linux

/// The paths of one pod's files, in the kubelet's standard layout.
struct PodPaths: Hashable, Sendable {
    let root: String
    let logs: String
    private let allLogs: String
    private let sharesLogs: Bool

    init(_ configuration: Kubelet.Configuration, _ metadata: MetaV1.ObjectMeta) {
        self.root = "\(configuration.rootDirectory)/pods/\(metadata.uid)"
        self.allLogs = configuration.podLogsDirectory
        self.sharesLogs = configuration.sharedLogs != nil
        self.logs = "\(configuration.podLogsDirectory)/\(metadata.namespace)_\(metadata.name)_\(metadata.uid)"
    }

    /// Returns the directories of all pods, given the kubelet's root directory. Blocking.
    static func directories(below root: String) throws(SyscallError) -> [String] {
        try Files.names(inOptional: "\(root)/pods").map { "\(root)/pods/\($0)" }
    }

    /// Opens the pod's directory, through which all its files are written, and creates it if it is missing. Blocking.
    @discardableResult func openRoot() throws(SyscallError) -> ConfinedDirectory {
        try ConfinedDirectory(creating: self.root, mode: 0o750)
    }

    /// Creates and opens the directory of the pod's logs. Blocking.
    @discardableResult func openLogs() throws -> ConfinedDirectory {
        let directory = try ConfinedDirectory(creating: self.allLogs).makeDirectory(self.logs)
        if self.sharesLogs { try SharedPodLogs.mark(directory.path) }
        return directory
    }

    var volumes: String { self.root + "/volumes" }
    var hostsFile: String { self.root + "/etc-hosts" }

    /// The directory of the records of `MountedVolume`.
    var volumeRecords: String { self.root + "/volume-records" }

    /// The directory of one kind of volumes; `plugin` as in `empty-dir`.
    func volumes(of plugin: String) -> String { "\(self.volumes)/kubernetes.io~\(plugin)" }

    /// The directory of one volume.
    func volume(_ name: String, plugin: String) -> String { "\(self.volumes(of: plugin))/\(name)" }

    /// The directory of the containers' `subPath` bind mounts.
    var subPaths: String { self.root + "/volume-subpaths" }

    /// Returns the bind mount target for the `subPath` of one of a container's volume mounts.
    func subPath(of volume: String, container: String, index: Int) -> String {
        "\(self.subPaths)/\(volume)/\(container)/\(index)"
    }

    /// Returns the path of a container's termination message file.
    func terminationMessage(_ container: String, attempt: UInt32) -> String {
        "\(self.root)/containers/\(container)/\(attempt)"
    }
}
