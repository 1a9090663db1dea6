internal import ClusterPKI
internal import Core
internal import Glibc
internal import Identity
internal import KubernetesAPI
internal import Linux
internal import Machines
internal import NodeState
package import Reporting
internal import Runtime
internal import Settings
internal import Supervision

/// The directory that has a user's named clusters, the saved ones, and what they share. All calls block, and need a
/// process with a single thread.
///
/// Nothing is made or removed in its place. That is done in `unfinished`, in a directory that its maker keeps locked,
/// so that `sweep` can tell what a killed command has left.
package struct ClusterHome: Sendable {
    /// The path of this directory inside each cluster.
    static let pathInside = "/var/lib/martlet-shared"
    /// The variable that names the directory above this one.
    static let variable = "MARTLET_CLUSTERS_DIR"
    /// The name of the process that sweeps after a command.
    static let janitorName = "martlet-sweep"
    private static let nameBytesMax = 40

    /// Its path.
    package let directory: String

    var clusters: String { self.directory + "/clusters" }
    var saved: String { self.directory + "/saved" }
    /// The image store in which all clusters keep their blobs and layers.
    var imageCache: String { self.directory + "/images" }
    /// The `BundleStore` of all clusters.
    var bundle: String { self.directory + "/bundle" }
    private var unfinished: String { self.directory + "/unfinished" }

    init(directory: String) { self.directory = directory }

    /// Finds the directory of the calling user, which need not exist.
    package init() throws {
        if let given = CurrentProcess.environment(Self.variable)?.nonEmpty {
            let path = Files.absolute(given)
            self.init(directory: path + "/martlet-clusters")
        } else if getuid() == 0 {
            self.init(directory: "/var/lib/martlet-clusters")
        } else if let data = UserDirectories.data {
            self.init(directory: data + "/martlet-clusters")
        } else {
            throw BootstrapError(.badOption, "HOME is not set: name a directory for the clusters in \(Self.variable)")
        }
        try self.checkOwner()
    }

    /// Throws if the directory, or a link in its place, is another user's, who could exchange the programs in it.
    private func checkOwner() throws {
        let owners = [self.directory, self.directory + "/."].compactMap { try? FileStatus($0).user }
        guard let other = owners.first(where: { $0 != geteuid() }) else { return }
        let remedy = "run this as that user, or name a directory for your own clusters in \(Self.variable)"
        throw BootstrapError(.notPermitted, "\(self.directory) belongs to the user \(other): \(remedy)")
    }

    /// Throws if another user could put a directory of their own in this one's place. The caller of `sudo` is none.
    private func checkAncestors() throws {
        let parent = Files.parent(self.directory)
        for start in [parent, Files.realPath(parent) ?? parent] {
            for path in sequence(first: start, next: { $0 == "/" ? nil : Files.parent($0) }) {
                guard let status = try? FileStatus(path) else { continue }
                guard let who = Self.stranger(whoCanChange: path, status) else { continue }
                let remedy = "name another directory for your clusters in \(Self.variable)"
                throw BootstrapError(.notPermitted, "\(who) can exchange what is in \(path): \(remedy)")
            }
        }
    }

    private static func stranger(whoCanChange path: String, _ status: FileStatus) -> String? {
        func isTrusted(_ id: UInt32, orIn variable: String) -> Bool {
            id == 0 || CurrentProcess.environment(variable) == "\(id)"
        }
        guard isTrusted(status.user, orIn: "SUDO_UID") else { return "the user \(status.user)" }
        guard Files.kind(of: path) == .directory, status.permissions & S_ISVTX == 0 else { return nil }
        if status.permissions & S_IWOTH != 0 { return "any user" }
        let isOpenToGroup = status.permissions & S_IWGRP != 0 && !isTrusted(status.group, orIn: "SUDO_GID")
        return isOpenToGroup ? "the group \(status.group)" : nil
    }

    /// Makes the directories. The outer one is closed to other users, since images have set-user-ID programs.
    func make() throws {
        try Files.makeDirectories(Files.parent(self.directory))
        // Without root, the ancestors may be of users that the caller's user namespace does not know.
        if geteuid() == 0 { try self.checkAncestors() }
        try Files.makeDirectories(self.directory, mode: 0o700)
        // Somebody else may have made it meanwhile.
        try self.checkOwner()
        try Files.makeRestricted(self.directory)
        for path in [self.clusters, self.saved, self.unfinished, self.imageCache] { try Files.makeRestricted(path) }
        try Files.makeRestricted(self.bundle, mode: 0o755)
    }

    /// Throws unless a cluster or a saved one can have this name.
    static func check(name: String) throws {
        guard NameRules.dnsLabel(name).isEmpty, name.utf8.count <= Self.nameBytesMax else {
            let rule = "use at most \(Self.nameBytesMax) lowercase letters, digits and inner dashes"
            throw BootstrapError(.badOption, "\(GoSyntax.quoted(name)) cannot be a name: \(rule)")
        }
    }

    /// Returns all clusters, by name.
    package func all() throws -> [NamedCluster] {
        try Files.names(inOptional: self.clusters).map { NamedCluster(name: $0, home: self) }
    }

    /// The named cluster of kubectl's current context, which need not be one of this user's; nil inside a cluster.
    package static var clusterOfContext: String? {
        guard NamedClusterRecord.current == nil else { return nil }
        let context = UserKubeconfig.invoking.flatMap { try? Kubeconfig(path: $0.path) }?.currentContext ?? ""
        let name = String(context.trimmingPrefix(NamedClusterRecord.contextPrefix))
        return name == context || NamedCluster.reservedNames.contains(name) ? nil : name
    }

    /// Throws if the disk has no room for a store, whose start would then wait for some.
    /// - Parameter failure: the consequence, as in "nothing was saved".
    func checkHasRoom(or failure: String) throws {
        let usage = try LinuxSystemCalls().usage(ofFileSystemAt: self.directory)
        if usage.isFull { throw Self.fullDisk(at: self.directory, failure: failure) }
    }

    static func fullDisk(at directory: String, failure: String) -> BootstrapError {
        let remedy = "free some space there, for example with `martlet cluster prune`"
        return BootstrapError(.file, "the disk of \(directory) is full, so \(failure): \(remedy)")
    }

    /// Returns a cluster. Throws `BootstrapError` if there is none of that name.
    package func cluster(named name: String) throws -> NamedCluster {
        let all = try self.all()
        guard let cluster = all.first(where: { $0.name == name }) else {
            let others = all.isEmpty ? "" : ", only \(all.map(\.name).abridged)"
            let owner = getuid() == 0 ? "Those of other users need no sudo" : "Those of root need sudo"
            let isSaved = try SavedCluster.all(in: self).contains { $0.name == name }
            let hint = isSaved ? "The saved one is used with `create --from`, and removed with `delete --saved`" : owner
            throw BootstrapError(.badOption, "you have no cluster \(name)\(others). \(hint)")
        }
        return cluster
    }

    /// Runs `body` while no other command adds a directory, or chooses ports.
    func withLock<Result>(_ body: () throws -> Result) throws -> Result {
        try Descriptor(path: self.directory, [.readOnly, .directory]).whileLocked(body)
    }

    /// Runs `body` with a new directory, which it may move elsewhere. It stays locked for as long as `body` runs. If
    /// that ends without having moved it, or if this process is killed, it is removed.
    func withUnfinishedDirectory<Result>(_ body: (_ path: String) throws -> Result) throws -> Result {
        let path = "\(self.unfinished)/\(RandomText.token())"
        let lock = try self.withLock {
            try Files.makeRestricted(path)
            let lock = try Descriptor(path: path, [.readOnly, .directory])
            try lock.lockWaiting()
            return lock
        }
        defer { withExtendedLifetime(lock) {} }
        // An error of the removal has been printed, and the next sweep tries again.
        defer { try? Self.remove(path) }
        return try body(path)
    }

    /// Has a process of its own call `sweep` once this one lets go of a directory, however that happens.
    func sweep(afterUnlockOf path: String) throws {
        let janitor = try DetachedProcess { parent in
            CurrentProcess.setName(Self.janitorName)
            CurrentProcess.leaveSession()
            chdir("/")
            let directory = try Descriptor(path: path, [.readOnly, .directory])
            try parent.detach()
            try directory.lockWaiting()
            flock(directory.number, LOCK_UN)
            self.sweep()
        }
        try janitor.channel.waitForByte()
    }

    /// Takes a directory away at once, and then removes its files.
    func discard(_ path: String) throws {
        try self.withUnfinishedDirectory { try Files.rename(path, to: $0 + "/old") }
    }

    /// Removes what killed commands have left: unfinished directories, and provisional clusters. It warns of failures.
    package func sweep() {
        func attempt(_ path: String, _ remove: () throws -> Void) {
            do {
                guard let lock = try? Descriptor(path: path, [.readOnly, .directory]),
                    try self.withLock(lock.lock), lock.isStill(at: path)
                else { return }
                try withExtendedLifetime(lock, remove)
            } catch {
                Console(standardError: true).warning("\(path) is left of a killed command, and stays: \(error)")
            }
        }
        for cluster in (try? self.all()) ?? [] where cluster.isProvisional {
            attempt(cluster.files.data) {
                guard cluster.isProvisional else { return }
                ClusterRun.killProcesses(of: cluster)
                try cluster.delete()
            }
        }
        for name in (try? Files.names(in: self.unfinished)) ?? [] {
            let path = "\(self.unfinished)/\(name)"
            attempt(path) { try Self.remove(path) }
        }
    }

    private static func remove(_ path: String) throws {
        // Most directories have only files of the user's own ID, and a user may have no others.
        guard (try? Files.removeTree(path)) == nil else { return }
        try SubordinateIDs.runAsOwner { try Files.removeTree(path) }
    }

    /// Throws if there are clusters or saved ones, which nothing could stop or delete once Martlet is uninstalled.
    package func checkIsUnused() throws {
        let names = try self.all().map(\.name) + SavedCluster.all(in: self).map { "\($0.name) (saved)" }
        guard !names.isEmpty else { return }
        let remedy = "remove those that you no longer need with `martlet cluster delete`, or add --keep-cluster"
        throw BootstrapError(.badOption, "root has the named clusters \(names.abridged): \(remedy)")
    }

    // MARK: Images

    /// Removes the images that no cluster and no saved one has from the cache, and says how much space that has freed.
    package func pruneImageCache(console: Console) throws {
        guard Files.exists(self.imageCache) else { return console.line("The image cache is empty.") }
        try SubordinateIDs.runAsOwner { try self.pruneAsOwner(console: console) }
    }

    /// The same from inside a named cluster; elsewhere it does nothing.
    package static func pruneImageCacheFromInside(console: Console) throws {
        guard NamedClusterRecord.current != nil else { return }
        try ClusterHome(directory: Self.pathInside).pruneAsOwner(console: console)
    }

    private func pruneAsOwner(console: Console) throws {
        let cache = try ImageStore(directory: self.imageCache)
        let before = try cache.usage().bytes
        // No directory may move from one of the folders to another while they are read.
        try cache.withoutIngests { try self.withLock { try cache.pruneCache(of: self.imageStores()) } }
        let after = try cache.usage().bytes
        console.line("The image cache of your clusters has \(after >> 20) MiB, and had \(before >> 20) MiB.")
    }

    private func imageStores() throws -> [String] {
        func entries(of folder: String) throws -> [String] {
            try Files.names(inOptional: folder).map { "\(folder)/\($0)" }
        }
        let all = try [self.clusters, self.saved, self.unfinished].flatMap(entries)
        return try all.flatMap(NamedCluster.layouts).map(\.images)
    }
}
