internal import ClusterPKI
internal import Core
internal import Identity
internal import Linux
package import NodeConfiguration
package import NodeState
internal import Store

/// The directory of a control plane's store, whose content is replaced by a restore or a join and never deleted.
///
/// Its entries are moved one by one, because the directory itself may be a mount point. The file `identity` marks the
/// directory as a store, so it is moved out first and moved in last.
package struct StoreDirectory {
    private static let identity = "identity"
    private static let asidePrefix = "replaced-"
    private static let stagingName = "restoring"

    let path: String
    private let record: StoreRecord
    /// The path prefix of replaced and staged stores. They are beside the directory, or inside it if it is a mount
    /// point or a link, or if this is the API server's process, which can write nowhere else.
    private let prefix: String

    package init(_ layout: ClusterLayout) throws {
        let place = (try? Descriptor(path: layout.store, [.readOnly, .directory]))?.path
        let isMounted = try LinuxSystemCalls().mountTable().entries.contains { $0.target == place }
        self.path = layout.store
        self.record = StoreRecord(layout)
        let isInside = isMounted || Files.kind(of: layout.store) == .link || PrivilegedHelper.current != nil
        self.prefix = layout.store + (isInside ? "/" : ".")
    }

    /// The place where a new store is made before `adoptStaged` moves it in.
    package var staging: String { self.prefix + Self.stagingName }

    /// Makes a store in `staging` from a verified snapshot, with this node as its only member. It begins above
    /// all revisions that clients have seen, so that they list again.
    /// - Parameters:
    ///   - dropsAuthentication: true to leave out etcd's users and roles.
    ///   - seen: a revision that clients have seen in a store elsewhere.
    package func stage(
        _ snapshot: String,
        as options: ClusterOptions,
        dropsAuthentication: Bool = false,
        above seen: Int64 = 0
    ) throws {
        try Files.removeTree(self.staging)
        var restore = StoreRestore(path: snapshot, dataDirectory: self.staging)
        restore.replacedRevision = max(seen, try self.highestRevision())
        restore.dropsAuthentication = dropsAuthentication
        restore.identity.name = options.nodeName
        restore.identity.peerURLs = [options.storePeerURL]
        restore.identity.initialCluster = "\(options.nodeName)=\(options.storePeerURL)"
        restore.identity.clusterToken = BootstrapToken().text
        _ = try restore.run()
    }

    /// The highest revision of the store and of those that were moved aside; 0 if none can be read.
    private func highestRevision() throws -> Int64 {
        let replaced = try [".", "/"].map { self.path + $0 + Self.asidePrefix }.flatMap { prefix in
            let parent = Files.parent(prefix)
            return try Files.names(inOptional: parent).map { "\(parent)/\($0)" }.filter { $0.hasPrefix(prefix) }
        }
        return ([self.path] + replaced).compactMap(SuccessorRevision.known(in:)).max() ?? 0
    }

    /// Moves the store aside, if there is one, with copies of the node's keys and flags: it is of no use without the
    /// keys that its Secrets are encrypted with.
    /// - Returns: the directory that has them; nil if there was nothing to keep.
    @discardableResult
    package func retire(keys: String, record: NodeRecord, now: Instant) throws -> String? {
        let aside = self.aside(now: now)
        if Files.exists(keys) {
            try Self.copyKeys(from: keys, to: "\(aside)/pki")
            try SpareKeys(directory: keys).copy(besides: "\(aside)/pki")
            try SavedSettings(dataDirectory: aside).write(record)
            try Descriptor(path: aside, [.readOnly, .directory]).syncFileSystem()
        }
        try self.moveOut(to: aside)
        return Files.exists(aside) ? aside : nil
    }

    /// Moves the store aside, so that one with any cluster ID can be made in its place.
    func makeRoom(now: Instant) throws { try self.moveOut(to: self.aside(now: now)) }

    /// Returns an unused path to which the current store can be moved.
    private func aside(now: Instant) -> String {
        let names = (now.secondsSinceEpoch...).lazy.map { "\(self.prefix)\(Self.asidePrefix)\($0)" }
        return names.first { Files.kind(of: $0) == nil } ?? self.prefix + Self.asidePrefix
    }

    /// Moves the store, or what is left of it, into `aside`, which is made if there is anything to move.
    private func moveOut(to aside: String) throws {
        try self.record.expectAnotherStore()
        guard Files.exists(self.path) else { return }
        let names = try Files.names(in: self.path).filter { name in
            ![Files.lostAndFound, Self.stagingName].contains(name) && !name.hasPrefix(Self.asidePrefix)
        }
        try Self.move(names.filter { $0 == Self.identity }, from: self.path, to: aside)
        try Self.move(names.filter { $0 != Self.identity }, from: self.path, to: aside)
    }

    /// Moves the store in `staging` into the emptied directory.
    package func adoptStaged() throws {
        let names = try Files.names(in: self.staging)
        try Self.move(names.filter { $0 != Self.identity }, from: self.staging, to: self.path)
        try Self.move([Self.identity], from: self.staging, to: self.path)
        try Files.removeDirectory(self.staging)
    }

    /// Copies a directory of small files, following links. Unlike `TreeCopy`, it can write to another file system.
    private static func copyKeys(from source: String, to target: String) throws {
        try Files.makeDirectories(target, mode: 0o700)
        for name in try Files.names(in: source) {
            let path = "\(source)/\(name)"
            if Files.kind(of: "\(path)/.") == .directory {
                try Self.copyKeys(from: path, to: "\(target)/\(name)")
            } else if Files.exists(path) {
                try Files.write(Files.read(path), to: "\(target)/\(name)", mode: 0o600)
            }
        }
    }

    private static func move(_ names: [String], from source: String, to target: String) throws {
        guard !names.isEmpty else { return }
        try Files.makeDirectories(target, mode: 0o700)
        for name in names { try Files.rename("\(source)/\(name)", to: "\(target)/\(name)") }
        for path in [target, Files.parent(target), source] {
            try Descriptor(path: path, [.readOnly, .directory]).sync()
        }
    }
}
