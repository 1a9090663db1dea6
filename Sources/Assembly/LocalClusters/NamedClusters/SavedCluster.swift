internal import Core
internal import Linux
internal import Machines
internal import NodeState
package import Reporting
internal import StateFiles
internal import Supervision

/// The copy of a stopped cluster's directory, from which any number of clusters can start (`martlet cluster save`). It
/// has the objects, keys, settings and volumes, and the records that keep its images in the cache.
package struct SavedCluster {
    /// The entries of a cluster's directory that have its nodes' files.
    private static let parts = ["/etc", "/opt", "/var"]
    private static let versionFile = "/version"

    let name: String
    private let home: ClusterHome

    private var directory: String { "\(self.home.saved)/\(self.name)" }
    private var version: String { Files.line(self.directory + Self.versionFile) ?? "unknown" }

    /// Refers to a saved cluster, which need not exist. Throws if it could not have that name.
    package init(named name: String, in home: ClusterHome) throws {
        try ClusterHome.check(name: name)
        self.name = name
        self.home = home
    }

    static func all(in home: ClusterHome) throws -> [SavedCluster] {
        try Files.names(inOptional: home.saved).compactMap { try? SavedCluster(named: $0, in: home) }
    }

    var row: [String] {
        let time = (try? FileStatus(self.directory + Self.versionFile).modifiedSeconds) ?? 0
        let age = SystemWallClock().now().secondsSinceEpoch - Int64(time)
        return [self.name, TextColumns.age(max(0, age)), self.version]
    }

    /// Saves a cluster. One that runs is stopped meanwhile, so that its volumes are consistent, and started again.
    /// - Parameters:
    ///   - replacing: true to replace a saved cluster of this name, which stays if saving fails.
    ///   - podTimeout: the longest wait for the pods after that start.
    package func save(_ cluster: NamedCluster, replacing: Bool, podTimeout: Duration, console: Console) throws {
        try cluster.withLock {
            try self.checkIsFree(orReplacing: replacing)
            try self.home.checkHasRoom(or: "nothing was saved")
            let wasRunning = cluster.isRunning
            try cluster.stop()
            let outcome = Result { try self.copyStopped(cluster, replacing: replacing) }
            if case .success = outcome { console.line("Saved \(cluster.name) as \(self.name).") }
            let restart = Result { if wasRunning { try cluster.boot([], podTimeout: podTimeout, console: console) } }
            try outcome.get()
            try restart.get()
        }
    }

    private func checkIsFree(orReplacing replacing: Bool) throws {
        guard !replacing, Files.exists(self.directory) else { return }
        throw BootstrapError(.badOption, "a saved cluster \(self.name) exists: choose another name, or add --replace")
    }

    private func copyStopped(_ cluster: NamedCluster, replacing: Bool) throws {
        let lock = try cluster.files.takeLock()
        defer { withExtendedLifetime(lock) {} }
        guard try cluster.files.machine.holder() == nil else {
            throw BootstrapError(.notReady, "another command has started \(cluster.name) again, so nothing was saved")
        }
        try self.home.withUnfinishedDirectory { copy in
            try Self.copy(cluster.files.data, to: copy, failure: "nothing was saved") {
                for node in try NamedCluster.layouts(below: copy) {
                    let transient = node.runtimeRecords + [node.userKubeconfigs.path, node.crashes]
                    for path in transient { try Files.removeTree(path) }
                }
                try Files.write(Array(ProgramVersion.release.utf8), to: copy + Self.versionFile)
            }
            try self.checkIsFree(orReplacing: replacing)
            try self.putInPlace(copy)
        }
    }

    /// Moves a copy to its place, and only then removes the files of a former one.
    private func putInPlace(_ copy: String) throws {
        let former = Files.exists(self.directory) ? try self.lock(shared: false) : nil
        defer { withExtendedLifetime(former) {} }
        try self.home.withUnfinishedDirectory { place in
            try self.home.withLock {
                if former != nil { try Files.rename(self.directory, to: place + "/old") }
                try Files.rename(copy, to: self.directory)
            }
        }
    }

    /// Copies the saved files into the directory of a new cluster.
    func restore(into directory: String) throws {
        let lock = try self.lock(shared: true)
        defer { withExtendedLifetime(lock) {} }
        guard self.version == ProgramVersion.release else {
            throw BootstrapError(
                .badOption,
                "\(self.name) was saved by Martlet \(self.version), and this is \(ProgramVersion.release): prepare and "
                    + "save it again, or create the cluster with that version and run \(command: .upgrade()) on it"
            )
        }
        try Self.copy(self.directory, to: directory, failure: "no cluster was created") {}
    }

    /// Removes it. Clusters that have started from it are not affected.
    package func delete() throws {
        try withExtendedLifetime(self.lock(shared: false)) { try self.home.discard(self.directory) }
    }

    private func lock(shared: Bool) throws -> Descriptor {
        guard let lock = try? Descriptor(path: self.directory, [.readOnly, .directory]) else {
            let names = try Self.all(in: self.home).map(\.name)
            let others = names.isEmpty ? "" : ", only \(names.abridged)"
            throw BootstrapError(.badOption, "you have no saved cluster \(self.name)\(others)")
        }
        try lock.lockWaiting(shared: shared)
        return lock.isStill(at: self.directory) ? lock : try self.lock(shared: shared)
    }

    /// Copies the nodes' files, lets `finish` change the copy, and makes it durable.
    private static func copy(_ source: String, to target: String, failure: String, finish: () throws -> Void) throws {
        try SubordinateIDs.runAsOwner {
            do {
                for part in Self.parts {
                    try Files.makeDirectories(target + part)
                    try TreeCopy.copy(source + part, to: target + part) { false }
                }
                try finish()
                try Descriptor(path: target, [.readOnly, .directory]).syncFileSystem()
            } catch let error as SyscallError where error.isForLackOfSpace {
                throw ClusterHome.fullDisk(at: Files.parent(Files.parent(target)), failure: failure)
            }
        }
    }
}
