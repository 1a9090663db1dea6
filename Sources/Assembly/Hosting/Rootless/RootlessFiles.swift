internal import Core
internal import Glibc
internal import Linux

/// The files of a user's cluster, and the root directory that shows them at the paths which a node expects.
struct RootlessFiles {
    /// The entry of each `mirrored` directory that stands for the host's root. So a `hostPath` brings its files along.
    private static let host = ".host"
    /// The directories that get a link for each of the host's entries, so that the node can add its own.
    private static let mirrored = ["/etc", "/opt", "/var"]
    /// The directories that the node has to itself, and that persist.
    private static let kept = ["/etc/cni", "/opt/cni", "/var/lib", "/var/log"]
    /// The entries of /run that hold the user's files and NixOS' programs. The others belong to the host's services.
    private static let sharedState = ["user", "media", "current-system", "wrappers"]

    let home: String
    /// The directory that has the `kept` directories.
    let data: String
    /// The directory that is /etc/martlet to the node.
    let configuration: String
    private let system = LinuxSystemCalls()

    /// Follows the XDG base directory specification; nil for a user without a home.
    init?() {
        func directory(_ variable: String) -> String? {
            CurrentProcess.environment(variable).flatMap { $0.hasPrefix("/") ? $0 : nil }
        }
        guard let home = directory("HOME") else { return nil }
        self.init(home: home, data: directory("XDG_DATA_HOME"), configuration: directory("XDG_CONFIG_HOME"))
    }

    init(home: String, data: String? = nil, configuration: String? = nil) {
        self.home = home
        self.data = (data ?? home + "/.local/share") + "/martlet"
        self.configuration = (configuration ?? home + "/.config") + "/martlet"
    }

    /// The file that commands lock while they start, enter or end the namespaces. It exists as long as the cluster.
    var lock: String { self.data + "/lock" }
    /// The PID of the namespaces' first process, its start time, and the ID of that boot.
    var firstProcess: SavedLines { SavedLines(path: self.data + "/first-process") }
    private var root: String { self.data + "/root" }

    /// Makes the directories, and waits for the `lock`.
    func makeAndLock() throws -> Descriptor {
        while true {
            try self.make()
            let file = try Descriptor(path: self.lock, [.readOnly, .create], mode: 0o600)
            try file.lockWaiting()
            if file.isStill(at: self.lock) { return file }
        }
    }

    /// The outer directory is closed to other users, since images have set-user-ID programs.
    private func make() throws {
        for path in [self.data, self.configuration] { try Files.makeDirectories(path, mode: 0o700) }
        try Files.setMode(self.data, 0o700)
        for path in Self.kept { try Files.makeRestricted(self.data + path, mode: 0o755) }
        try Files.makeRestricted(self.data + RootlessNetwork.directory)
    }

    /// Removes what `make` and the namespaces have left. Files of the user or of pods stay.
    func remove() throws {
        try Files.removeTree(self.data + RootlessNetwork.directory)
        for path in [self.firstProcess.path, self.lock] + self.homeEntries.map({ self.data + $0 }) {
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

    /// Builds the root directory, and changes to it. The caller is the first process of the new namespaces.
    /// - Parameter hasCgroup: true if its cgroup is delegated to the user.
    func enterRoot(hasCgroup: Bool) throws {
        // The directories that are copied below must not bring a copy of this one along.
        try self.mount("tmpfs", at: "", flags: .unbindable, data: "mode=755")
        try self.mount("tmpfs", at: "/run", data: "mode=755")
        try self.mount("proc", at: "/proc", flags: [.noSetUserID, .noDevices, .noExecution])
        try self.mount("sysfs", at: "/sys", flags: [.noSetUserID, .noDevices, .noExecution])
        try self.mount("cgroup2", at: "/sys/fs/cgroup", flags: hasCgroup ? [] : .readOnly)
        for path in Self.kept { try self.bind(self.data + path, at: path) }
        try self.bind(self.configuration, at: "/etc/martlet")
        try Files.write(Array("nameserver \(RootlessNetwork.nameServer)\n".utf8), to: self.root + "/etc/resolv.conf")
        try self.link("/var/run", to: "/run")
        for path in self.homeEntries { try self.link(path, to: "/var/" + Self.host + path) }
        for name in Self.sharedState { try self.share("/run/\(name)") }
        for path in try Files.names(in: "/").map({ "/" + $0 }) {
            if Self.mirrored.contains(path) { try self.mirror(path) } else { try self.share(path) }
        }
        try CurrentProcess.changeRoot(to: self.root)
        // A backup or a volume would otherwise be written to memory, and be lost without a word.
        try self.system.mount(Mount(source: "", target: "/", flags: [.remount, .readOnly]))
        try self.system.mount(Mount(source: "", target: "/", flags: [.recursive, .shared]))
    }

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
