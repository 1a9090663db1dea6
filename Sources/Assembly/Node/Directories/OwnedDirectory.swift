internal import Linux
package import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Settings

/// A directory that belongs to one cluster. Files are removed from it only if it has the cluster's marker, and only if
/// they have names that Martlet uses.
package struct OwnedDirectory: Sendable {
    /// The result of inspecting a directory.
    package enum Content: Equatable, Sendable {
        /// The directory does not exist, or holds only empty directories for separate disks, such as `store`.
        case nothing
        /// The directory belongs to a cluster. `foreign` lists the entries whose names Martlet does not use.
        case cluster(DirectoryMarker, foreign: [String])
        /// The directory does not belong to a cluster, and holds these entries.
        case foreign([String])
    }

    /// The flag that names it.
    package let flag: String
    package let path: String
    let mode: UInt32
    /// A human-readable summary of its contents.
    package let summary: String
    /// The names of the top-level entries that Martlet creates.
    let ownNames: Set<String>
    /// The paths that only Martlet creates. They identify a directory whose marker is lost.
    let signs: [String]
    /// The entries that users may create before the first start.
    let prepared: Set<String>

    /// The names of all entries that are Martlet's, with those of the components.
    private var names: Set<String> { self.ownNames.union(Self.componentNames) }
    private static let componentNames = NodeSettings.defaults.components.flatMap { $0.fileNames }

    /// The real path, with symlinks resolved.
    package var place: String { (try? Descriptor(path: self.path, [.readOnly, .directory]))?.path ?? self.path }

    /// Inspects the directory. Throws if the path exists and is not a directory.
    package func content() throws -> Content {
        guard let kind = Files.kind(of: self.path) else { return .nothing }
        guard kind == .directory || kind == .link else {
            throw BootstrapError(.badOption, "\(self.flag) \(self.path) is not a directory")
        }
        // An operation writes its journal before it knows whose directory this is.
        let names = try Files.names(in: self.path).filter {
            $0 != Files.lostAndFound && !$0.hasPrefix(OperationJournal.fileName)
        }
        if let marker = DirectoryMarker.read(in: self.path) {
            return .cluster(marker, foreign: names.filter { !self.isOwn($0) })
        }
        if self.signs.contains(where: { Files.exists("\(self.path)/\($0)") }) {
            let marker = DirectoryMarker(wasMade: kind == .directory, record: NodeRecord())
            return .cluster(marker, foreign: names.filter { !self.isOwn($0) })
        }
        return names.allSatisfy(self.isEmptyPlace) ? .nothing : .foreign(names)
    }

    /// `images` is a common name, and a reset would remove whatever is in it.
    private func isPrepared(_ name: String) -> Bool {
        guard self.prepared.contains(name) else { return false }
        return name != "images" || ImageArchives(directory: "\(self.path)/\(name)").otherNames == []
    }

    private func isEmptyPlace(_ name: String) -> Bool {
        guard self.names.contains(name) else { return false }
        let content = try? Files.names(in: "\(self.path)/\(name)")
        return content?.allSatisfy { $0 == Files.lostAndFound } ?? false
    }

    /// True for a name that Martlet uses, or for a rotated or temporary variant of it, such as `martlet.log.1`.
    package func isOwn(_ name: String) -> Bool {
        self.names.union([ClusterLayout.markerName]).contains { name == $0 || name.hasPrefix($0 + ".") }
    }

    /// Marks the directory as the cluster's, and restricts other users' access to it.
    package func claim(for record: NodeRecord) throws {
        try self.checkCanClaim()
        var marker = DirectoryMarker(wasMade: Files.kind(of: self.path) == nil, record: record)
        var mode = self.mode
        if case .cluster(let known, _) = try self.content() {
            marker.wasMade = known.wasMade
            // The API servers of local nodes may be running, and pass through by their group: see `ProcessJail`.
            if try FileStatus(self.path + "/.").permissions & 0o077 == 0o010 { mode |= 0o010 }
        }
        try Files.makeDirectories(Files.parent(self.path))
        try Files.makeRestricted(self.path, mode: mode)
        try marker.write(in: self.path)
    }

    /// Throws if the directory holds files of somebody else.
    package func checkCanClaim() throws {
        guard case .foreign(let names) = try self.content() else { return }
        if self.prepared.contains("images"), names.allSatisfy(self.prepared.contains),
            let other = ImageArchives(directory: self.path + "/images").otherNames?.first
        {
            throw BootstrapError(
                .badOption,
                "\(self.path)/images/\(other) is not Martlet's, nor an image archive: move it elsewhere"
            )
        }
        guard names.allSatisfy({ self.isPrepared($0) || self.isEmptyPlace($0) }) else {
            throw BootstrapError(
                .badOption,
                "\(self.flag) \(self.path) holds what is not Martlet's (\(names.abridged)): "
                    + "name a directory that is empty or does not exist"
            )
        }
    }
}

extension OwnedDirectory {
    /// Returns the cluster's data directory, which only root may list or change.
    package static func data(_ options: ClusterOptions) -> OwnedDirectory {
        OwnedDirectory(
            flag: "--data-dir",
            path: options.dataDirectory,
            mode: 0o700,
            summary: "the cluster's objects, keys, images and logs",
            ownNames: [
                "pki", "store", "images", "kubelet", "manifests", "cni", "logs", "audit", "shim", "node-flags",
                "api-servers", "pod-cidrs", "store-members", "before-upgrade", "nodes", "volumes", "crashes",
                "user-kubeconfigs", "journal-unit", "proxy", "last-backup", "host-paths", "host-names",
                "node-settings",
                // The runtime's records, with what containers have written.
                "sandboxes", "containers",
            ],
            signs: ["pki/ca.key", "store/identity", "images/blobs/sha256"],
            prepared: ["pki", "manifests", "images", "volumes"]
        )
    }

    /// Returns the cluster's state directory. All users may traverse it, because the processes of a pod with a user
    /// namespace reach their root directory through it. Its entries are closed to other users.
    package static func state(_ options: ClusterOptions) -> OwnedDirectory {
        OwnedDirectory(
            flag: "--state-dir",
            path: options.stateDirectory,
            mode: 0o711,
            summary: "the runtime state of its pods and its process",
            ownNames: [
                "martlet.pid", "martlet.log", "ready", "kernel-settings", "cni", "sample-image",
                "runtime.sock", "runtime.lock", "sandboxes", "containers", "netns", "s", "oci", "nodes", "log-level",
                "health", "published-ports", "stuck-pods", "shutdown",
            ],
            signs: ["martlet.pid", "runtime.lock"],
            prepared: []
        )
    }

    /// Returns both directories of a cluster. The state directory may be inside the data directory.
    package static func all(_ options: ClusterOptions) -> [OwnedDirectory] { [.data(options), .state(options)] }
}
