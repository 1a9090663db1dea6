internal import Linux

/// A directory that a cluster has for itself. Only where the cluster's marker lies is anything removed, and only by the
/// names that Martlet gives.
struct OwnedDirectory: Sendable {
    /// The result of inspecting a directory.
    enum Content: Equatable, Sendable {
        /// It does not exist, or nothing is in it but places for disks of their own, such as an empty `store`.
        case nothing
        /// It is a cluster's. `foreign` lies there, too, by names that Martlet does not give.
        case cluster(DirectoryMarker, foreign: [String])
        /// It is not a cluster's, and holds this.
        case foreign([String])
    }

    /// The flag that names it.
    let flag: String
    let path: String
    let mode: UInt32
    /// A human-readable summary of its contents.
    let summary: String
    /// The names of the top-level entries that Martlet creates.
    let names: Set<String>
    /// By one of these the directory of a version that wrote no marker is known: nothing else makes them.
    let signs: [String]
    /// The entries that users may create before the first start.
    let prepared: Set<String>

    /// The real path, with symlinks resolved.
    var place: String { (try? Descriptor(path: self.path, [.readOnly, .directory]))?.path ?? self.path }

    /// Looks at the directory; throws where the path is something else.
    func content() throws -> Content {
        guard let kind = Files.kind(of: self.path) else { return .nothing }
        guard kind == .directory || kind == .link else {
            throw BootstrapError(.badOption, "\(self.flag) \(self.path) is not a directory")
        }
        let names = try Files.names(in: self.path).filter { $0 != TreeRemoval.lostAndFound }
        if let marker = DirectoryMarker.read(in: self.path) {
            return .cluster(marker, foreign: names.filter { !self.isOwn($0) })
        }
        if self.signs.contains(where: { Files.exists("\(self.path)/\($0)") }) {
            let marker = DirectoryMarker(wasMade: kind == .directory, flags: [:])
            return .cluster(marker, foreign: names.filter { !self.isOwn($0) })
        }
        return names.allSatisfy(self.isEmptyPlace) ? .nothing : .foreign(names)
    }

    private func isEmptyPlace(_ name: String) -> Bool {
        guard self.names.contains(name) else { return false }
        let content = try? Files.names(in: "\(self.path)/\(name)")
        return content?.allSatisfy { $0 == TreeRemoval.lostAndFound } ?? false
    }

    /// A name that Martlet gives, or one of its files set aside or on its way: `martlet.log.1`.
    func isOwn(_ name: String) -> Bool {
        self.names.union([DirectoryMarker.fileName]).contains { name == $0 || name.hasPrefix($0 + ".") }
    }

    /// Makes the directory the cluster's own, and closes it to other users.
    func claim(flags: [String: String]) throws {
        var marker = DirectoryMarker(wasMade: Files.kind(of: self.path) == nil, flags: flags)
        switch try self.content() {
        case .nothing: break
        case .cluster(let known, _): marker.wasMade = known.wasMade
        case .foreign(let names):
            guard names.allSatisfy({ self.prepared.contains($0) || self.isEmptyPlace($0) }) else {
                throw BootstrapError(
                    .badOption,
                    "\(self.flag) \(self.path) holds what is not Martlet's (\(Self.list(names))): "
                        + "name a directory that is empty or does not exist"
                )
            }
        }
        try Files.makeDirectories(Files.parent(self.path))
        try Files.makeRestricted(self.path, mode: self.mode)
        try marker.write(in: self.path)
    }

    /// The first few names, for a message.
    static func list(_ names: [String]) -> String {
        names.prefix(5).joined(separator: ", ") + (names.count > 5 ? ", …" : "")
    }
}

extension OwnedDirectory {
    /// The cluster's data, for root only.
    static func data(_ options: ClusterOptions) -> OwnedDirectory {
        OwnedDirectory(
            flag: "--data-dir",
            path: options.dataDirectory,
            mode: 0o700,
            summary: "the cluster's objects, keys, images and logs",
            names: [
                "pki", "store", "images", "kubelet", "manifests", "cni", "logs", "audit", "shim", "node-flags",
                "api-servers", "store-members", "before-upgrade", "nodes", "volumes", "crashes", "user-kubeconfigs",
                // The runtime's records, with what containers have written.
                "sandboxes", "containers",
            ],
            signs: ["pki/ca.key", "store/identity", "images/blobs/sha256"],
            prepared: ["pki", "manifests", "volumes"]
        )
    }

    /// The cluster's state. Processes of a pod with a user namespace go through it to their root directory, so that all
    /// may pass; what lies in it is closed.
    static func state(_ options: ClusterOptions) -> OwnedDirectory {
        OwnedDirectory(
            flag: "--state-dir",
            path: options.stateDirectory,
            mode: 0o711,
            summary: "the runtime state of its pods and its process",
            names: [
                "martlet.pid", "martlet.log", "ready", "kernel-settings", "cni", "sample-image", "ingress",
                "runtime.sock", "runtime.lock", "sandboxes", "containers", "netns", "s", "oci", "nodes",
            ],
            signs: ["martlet.pid", "runtime.lock"],
            prepared: []
        )
    }

    /// Both directories of a cluster. The one for state may lie in the one for data.
    static func all(_ options: ClusterOptions) -> [OwnedDirectory] { [.data(options), .state(options)] }
}
