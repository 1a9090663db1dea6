internal import ClusterPKI
internal import Core
internal import Glibc
internal import Linux
internal import Machines
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import StateFiles
internal import Supervision

/// The files of an `IsolatedCluster`, and the root directory that shows them at the paths which a node expects.
struct IsolatedFiles {
    /// The entry of each `mirrored` directory that stands for the host's root. So a `hostPath` brings its files along.
    private static let host = ".host"
    /// The directories that get a link for each of the host's entries, so that the node can add its own.
    private static let mirrored = ["/etc", "/opt", "/var"]
    /// The directories that the node has to itself, and that persist.
    static let kept = ["/etc/cni", "/opt/cni", "/var/lib", "/var/log"]
    /// The entries of /run that hold the user's files and NixOS' programs. The others belong to the host's services.
    private static let sharedState = ["user", "media", "current-system", "wrappers"]

    /// The directories that a `HostMount` below them hides, since they are meant for such mounts.
    private static let mountPlaces = ["/media", "/mnt", "/srv"]

    let home: String
    /// The directory that has the `kept` directories.
    let data: String
    /// The directory that is /etc/martlet to the node.
    let configuration: String
    /// The directory that a named cluster shares with its user's others; nil for the cluster that has no name.
    private(set) var clusters: ClusterHome?
    /// It is noted at once, since an ordinary user is root in the cluster's namespaces, too.
    private let hasRoot = getuid() == 0
    private let system = LinuxSystemCalls()

    /// The files of the cluster that an ordinary user gets without a name; nil for a user without a home.
    init?() {
        guard let home = UserDirectories.home else { return nil }
        self.init(home: home, data: UserDirectories.data, configuration: UserDirectories.configuration)
    }

    init(home: String, data: String? = nil, configuration: String? = nil) {
        self.home = home
        self.data = UserDirectories.own(in: data ?? home + "/.local/share")
        self.configuration = UserDirectories.own(in: configuration ?? home + "/.config")
    }

    /// The files of a named cluster, all of which lie in one directory.
    init(directory: String, in clusters: ClusterHome) {
        self.home = UserKubeconfig.sudoer?.home ?? UserDirectories.home ?? "/"
        self.data = directory
        self.configuration = directory + "/etc/martlet"
        self.clusters = clusters
    }

    /// The cgroup of a cluster of root's. That of an ordinary user gets one from systemd, or has none.
    var cgroup: ClusterCgroup? { self.hasRoot ? ClusterCgroup(ofDirectory: self.data) : nil }

    /// The paths at which the machine has the node's data.
    var layout: ClusterLayout { ClusterLayout(below: self.data) }

    /// Returns nil for the cluster that has no name.
    func record() throws -> NamedClusterRecord? {
        do {
            return try NamedClusterRecord.file(below: self.data).read()
        } catch {
            let remedy = "remove it, and a start chooses new ports, without the cluster's mounts"
            throw BootstrapError(.file, "\(error): \(remedy)")
        }
    }

    /// The file that commands lock while they start, enter or end the namespaces. It exists as long as the cluster.
    var lock: String { self.data + "/lock" }
    /// The cluster's namespaces, whose holder is their first process.
    var machine: Machine { Machine(record: self.firstProcess, recordOutlivesBoot: true) }
    private var firstProcess: String { self.data + "/first-process" }
    private var root: String { self.data + "/root" }

    /// Waits for the `lock`. The cluster that has no name gets its directories first.
    /// - Throws: `SyscallError` if a named cluster has been deleted.
    func takeLock() throws -> Descriptor {
        while true {
            if self.clusters == nil { try self.make() }
            let file = try Descriptor(path: self.lock, [.readOnly, .create], mode: 0o600)
            try file.lockWaiting()
            if file.isStill(at: self.lock) { return file }
        }
    }

    /// The outer directory is closed to other users, since images have set-user-ID programs.
    func make() throws {
        for path in [self.data, self.configuration] { try Files.makeDirectories(path, mode: 0o700) }
        try Files.setMode(self.data, 0o700)
        for path in Self.kept { try Files.makeRestricted(self.data + path, mode: 0o755) }
        try Files.makeRestricted(self.data + ClusterLayout.privateNetworkDirectory)
    }

    /// Removes what `make` and the namespaces have left. Files of the user or of pods stay.
    func remove() throws {
        try Files.removeTree(self.data + ClusterLayout.privateNetworkDirectory)
        for path in [self.firstProcess, self.lock] + self.homeEntries.map({ self.data + $0 }) {
            try Files.remove(path)
        }
        let own = (Self.kept + Self.mirrored).map { self.data + $0 }
        for path in own + [self.root, self.data, self.configuration] { rmdir(path) }
    }

    /// The entries of /var/lib that lead to the user's directories, if those lie there, as a CI server's do.
    private var homeEntries: [String] {
        let paths = [self.home, self.data].flatMap { [$0, Files.realPath($0) ?? $0] }.filter {
            $0.hasPrefix("/var/lib/")
        }
        return paths.map { "/" + $0.split(separator: "/").prefix(3).joined(separator: "/") }
    }

    /// Mounts what a named cluster shares with the others into its /var/lib. The caller has a mount namespace of its
    /// own.
    func mountShared() throws {
        try self.system.mount(Mount(source: "", target: "/", flags: [.recursive, .slave]))
        guard let clusters = self.clusters else { return }
        for (source, path) in [
            (clusters.directory, ClusterHome.pathInside), (clusters.bundle, ClusterLayout.bundleDirectory),
        ] {
            try Files.makeDirectories(self.data + path)
            try self.system.mount(Mount(source: source, target: self.data + path, flags: .bind))
        }
    }

    /// Builds the root directory, and changes to it. The caller is the first process of the new namespaces.
    /// - Parameter hasCgroup: true if its cgroup is delegated to the user.
    func enterRoot(hasCgroup: Bool) throws {
        // The directories that are copied below must not bring a copy of this one along.
        try self.mount("tmpfs", at: "", flags: .unbindable, data: "mode=755")
        try self.mount("tmpfs", at: "/run", data: "mode=755")
        try self.mount("proc", at: "/proc", flags: [.noSetUserID, .noDevices, .noExecution])
        try self.mount("sysfs", at: "/sys", flags: [.noSetUserID, .noDevices, .noExecution])
        try self.mountCgroups(areDelegated: hasCgroup)
        let mounts = try self.record()?.mounts ?? []
        for (index, mount) in mounts.enumerated() { try self.stage(mount, as: index) }
        for path in Self.kept { try self.bind(self.data + path, at: path) }
        try self.bind(self.configuration, at: "/etc/martlet")
        try Files.write(Array("nameserver \(PrivateNetwork.nameServer)\n".utf8), to: self.root + "/etc/resolv.conf")
        try self.link("/var/run", to: "/run")
        for path in self.homeEntries { try self.link(path, to: "/var/" + Self.host + path) }
        for name in Self.sharedState { try self.share("/run/\(name)") }
        for path in try Files.names(in: "/").map({ "/" + $0 }) {
            if Self.mirrored.contains(path) { try self.mirror(path) } else { try self.share(path) }
        }
        try CurrentProcess.changeRoot(to: self.root)
        for (index, mount) in mounts.enumerated() { try self.place(mount, stagedAs: index) }
        // A backup or a volume would otherwise be written to memory, and be lost without a word.
        try self.system.mount(Mount(source: "", target: "/", flags: [.remount, .readOnly]))
        try self.system.mount(Mount(source: "", target: "/", flags: [.recursive, .shared]))
    }

    private func mountCgroups(areDelegated: Bool) throws {
        let top = ControlGroups.root
        guard let cgroup = self.cgroup else {
            return try self.mount("cgroup2", at: top, flags: areDelegated ? [] : .readOnly)
        }
        try self.mount("tmpfs", at: top, data: "mode=755")
        // With cgroup v1, these lead from a controller's name to the hierarchy that it shares with others.
        for path in try Files.names(in: top).map({ "\(top)/\($0)" }) {
            if let target = Files.linkTarget(path) { try self.link(path, to: target) }
        }
        for directory in try cgroup.directories() { try self.bind(directory, at: Files.parent(directory)) }
    }

    /// Brings a mount's source into the root directory, from where the host's path can no longer be reached.
    private func stage(_ mount: NamedClusterRecord.HostMount, as index: Int) throws {
        guard Files.exists(mount.source) else {
            throw BootstrapError(.file, "\(mount.source), which the cluster mounts, does not exist: make it again")
        }
        let path = self.root + Self.stagingPath(index)
        try Self.makeMountPoint(path, like: mount.source)
        try self.system.mount(Mount(source: mount.source, target: path, flags: [.bind, .recursive]))
        for place in Self.mountPlaces where mount.target.hasPrefix(place + "/") {
            try Files.makeDirectories(self.root + place)
        }
    }

    /// Mounts a staged source at its target, after the change of the root.
    private func place(_ mount: NamedClusterRecord.HostMount, stagedAs index: Int) throws {
        let source = Self.stagingPath(index)
        if !Files.exists(mount.target) {
            let above = Files.realPath(Files.nearestExisting(mount.target)) ?? ""
            let holder = try self.system.mountTable().holder(of: above)?.target ?? ""
            guard (["/", "/run"] + Self.kept).contains(holder) else {
                let remedy = "make it on this machine first, or choose a path such as /mnt/data"
                throw BootstrapError(.file, "\(mount.target) would be made in this machine's own \(above): \(remedy)")
            }
            try Self.makeMountPoint(mount.target, like: source)
        }
        let flags: MountFlags = mount.isReadOnly ? [.bind, .recursive, .readOnly] : [.bind, .recursive]
        try self.system.mount(Mount(source: source, target: mount.target, flags: flags))
        try self.system.unmount(source)
    }

    private static func stagingPath(_ index: Int) -> String { "/run/martlet-mounts/\(index)" }

    private static func makeMountPoint(_ path: String, like source: String) throws {
        guard Files.kind(of: source + "/.") != .directory else { return try Files.makeDirectories(path) }
        try Files.makeDirectories(Files.parent(path))
        try Files.write([], to: path)
    }

    /// Returns the path inside of one of the host's below a `mirrored` directory, which the node has for itself.
    static func hostPath(of path: String) -> String { "/\(path.parts("/").first ?? "")/\(Self.host)\(path)" }

    private func mirror(_ directory: String) throws {
        let host = "\(directory)/\(Self.host)"
        try self.bind(directory, at: host + directory)
        // Relative links that leave the directory lead here.
        for name in try Files.names(in: "/") { try self.link("\(host)/\(name)", to: "../../\(name)") }
        for path in try Files.names(in: directory).map({ "\(directory)/\($0)" }) {
            try self.link(path, to: Self.host + path)
        }
    }

    /// Shows one of the host's directories or links as it is, unless the node has its own.
    private func share(_ path: String) throws {
        if let target = Files.linkTarget(path) { return try self.link(path, to: target) }
        guard Files.kind(of: path) == .directory, Files.kind(of: self.root + path) == nil else { return }
        try self.bind(path, at: path)
    }

    private func link(_ path: String, to target: String) throws {
        guard symlink(target, self.root + path) != 0, errno != EEXIST else { return }
        throw SyscallError(call: "symlink", object: path, errno: errno)
    }

    private func bind(_ source: String, at path: String) throws {
        try Files.makeDirectories(self.root + path)
        try self.system.mount(Mount(source: source, target: self.root + path, flags: [.bind, .recursive]))
    }

    private func mount(_ type: String, at path: String, flags: MountFlags = [], data: String = "") throws {
        try Files.makeDirectories(self.root + path)
        try self.system.mount(Mount(source: type, target: self.root + path, type: type, flags: flags, data: data))
    }
}
