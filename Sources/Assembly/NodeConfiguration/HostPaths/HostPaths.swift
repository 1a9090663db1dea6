package import Kubelet
internal import Linux
internal import NodeState
internal import Runtime
internal import Settings
internal import Supervision

/// The paths at which DaemonSets and tools expect a node's files. Only the machine's own cluster uses them, and only
/// as far as they are free. Its calls block.
///
/// The machine itself tells which of them are in use, so that every process and command comes to the same result.
package struct HostPaths: Sendable {
    let options: ClusterOptions
    /// The beginning of all these paths; empty outside of tests.
    let root: String

    var layout: ClusterLayout { ClusterLayout(self.options) }
    var record: HostPathRecord { HostPathRecord(self.layout) }

    var kubelet: String { self.root + "/var/lib/kubelet" }
    package var logs: SharedPodLogs { SharedPodLogs(below: self.root + "/var/log") }
    var networkNamespaces: String { self.root + "/run/netns" }
    var networkConfiguration: String { self.root + "/etc/cni/net.d" }
    var networkList: String { "\(self.networkConfiguration)/\(ClusterLayout.networkListName)" }
    var plugins: String { self.root + "/opt/cni/bin" }
    var crictlConfiguration: String { self.root + "/etc/crictl.yaml" }

    /// True if the kubelet's directory is mounted at its usual path.
    package var hasKubelet: Bool { Files.kind(of: self.kubelet) == .directory && self.leadsToKubelet }
    /// True if the pods' logs are at their usual path. Their former directory is then a link to it.
    package var hasLogs: Bool { Files.linkTarget(self.layout.podLogs) == self.logs.pods }
    /// True if new pods get their network namespaces at the usual path.
    var hasNetworkNamespaces: Bool { Files.exists(self.networkNamespaces) }
    /// True if the built-in network's configuration is at its usual path.
    package var hasNetworkConfiguration: Bool { self.record.has(.network, self.networkConfiguration) }

    /// True if the usual path of the kubelet's directory holds something else.
    package var isKubeletTaken: Bool {
        guard Files.kind(of: self.kubelet) != nil, !self.leadsToKubelet else { return false }
        if let target = Files.linkTarget(self.kubelet) {
            // The link of `takeKubelet` dangles once the data directory has been moved.
            return target != "\(NodeSettings.defaults.dataDirectory)/kubelet" || Files.exists(self.kubelet)
        }
        return (try? Files.names(in: self.kubelet))?.isEmpty != true
    }

    /// The CNI configurations that keep the built-in network from using their directory, because they would count
    /// instead of its own.
    var earlierNetworks: [String] {
        guard !self.hasNetworkConfiguration else { return [] }
        return NetworkConfigurations(directory: self.networkConfiguration).summaries.map(\.path)
            .filter { $0 < self.networkList }
    }

    private var leadsToKubelet: Bool {
        guard let usual = Files.identity(of: self.kubelet), let own = Files.identity(of: self.layout.kubelet) else {
            return false
        }
        return usual == own
    }

    // MARK: Taking

    /// True if pods run, whose mounts and open logs cannot move.
    package func hasRunningPods() throws -> Bool {
        let mounts = try LinuxSystemCalls().mountTable().entries
        let places = ["\(self.layout.kubelet)/pods", self.layout.containerBundles].compactMap(Files.realPath)
        return mounts.contains { mount in places.contains { mount.target.hasPrefix($0 + "/") } }
    }

    /// Mounts the kubelet's directory at its usual path. The files stay on the disk of the data directory.
    /// - Parameter hasRunningPods: true to make only a link, by which CSI drivers reach the present mounts.
    package func takeKubelet(hasRunningPods: Bool) throws {
        let system = LinuxSystemCalls()
        if self.mounts(at: self.kubelet).contains(where: { $0.root.hasSuffix("/kubelet//deleted") }) {
            // Somebody has deleted the data directory of an earlier cluster by hand.
            try system.unmount(self.kubelet)
        }
        guard !self.hasKubelet, !self.isKubeletTaken, self.mounts(at: self.kubelet).isEmpty else { return }
        try Files.makeRestricted(self.layout.kubelet, mode: 0o750)
        if hasRunningPods {
            if !Files.exists(self.kubelet) { try Files.replaceLink(self.kubelet, with: self.layout.kubelet) }
            return
        }
        if Files.kind(of: self.kubelet) == .link { try Files.remove(self.kubelet) }
        try self.record.makeDirectory(self.kubelet)
        try self.record.add(.mount, self.kubelet)
        // In a peer group of its own, volumes propagate to and from containers, but not into the data directory.
        try system.mount(
            Mount(source: self.layout.kubelet, target: self.kubelet, flags: [.bind, .recursive, .private])
        )
        try system.mount(Mount(source: "", target: self.kubelet, flags: [.recursive, .shared]))
    }

    /// Moves the pods' logs to their usual path, unless somebody has chosen another place for them.
    package func takeLogs(hasRunningPods: Bool) async throws {
        let former = self.layout.podLogs
        let isChosen = self.options.kubelet.podLogsDir.map { $0 != self.logs.pods } ?? false
        let pods = (try? Files.subdirectories(of: former)) ?? []
        let isPlain = Files.kind(of: former) != .link && self.mounts(at: former).isEmpty
        let canMove = !hasRunningPods && isPlain && pods == (try? Files.names(in: former)) ?? []
        guard !isChosen, self.hasLogs || canMove else { return }
        // `/var/log` may be in memory, and then loses these at each boot.
        try self.record.makeDirectory(self.logs.pods, mode: 0o750)
        try self.record.makeDirectory(self.logs.links)
        guard !self.hasLogs else { return }
        for name in pods {
            let source = "\(former)/\(name)"
            let target = "\(self.logs.pods)/\(name)"
            try SharedPodLogs.mark(source)
            guard (try? Files.rename(source, to: target)) == nil else { continue }
            try await BlockingWork.run {
                // An interrupted move may have left a part of the copy.
                try Files.removeTree(target)
                try Files.makeDirectories(target, mode: 0o700)
                try TreeCopy.copy(source, to: target) { false }
            }
            try Files.removeTree(source)
        }
        try Files.removeDirectory(former)
        try Files.replaceLink(former, with: self.logs.pods)
    }

    /// Makes the directory of network namespaces a shared mount, as `ip netns add` does. Namespaces then reach the
    /// containers that have mounted it, and a later `ip netns add` does not cover them with copies.
    package func takeNetworkNamespaces() throws {
        guard self.options.externalRuntime == nil else { return }
        let path = self.networkNamespaces
        let system = LinuxSystemCalls()
        try self.record.makeDirectory(path)
        if self.mounts(at: path).isEmpty {
            try self.record.add(.mount, path)
            try system.mount(Mount(source: path, target: path, flags: [.bind, .recursive]))
        }
        try system.mount(Mount(source: "", target: path, flags: [.recursive, .shared]))
    }

    /// Decides that the built-in network is configured at the usual path, unless another network is there already.
    package func takeNetworkConfiguration() throws {
        guard !self.options.hasExternalNetwork, !self.hasNetworkConfiguration, self.earlierNetworks.isEmpty else {
            return
        }
        try self.record.makeDirectory(self.networkConfiguration)
        // A directory that cannot be written to must not leave the pods without a network.
        if !Files.exists(self.networkList) {
            try Files.replace(self.networkList, with: (try? Files.read(self.layout.networkList)) ?? [])
        }
        try self.record.add(.network, self.networkConfiguration)
    }

    /// Tells crictl of the runtime, and copies the CNI plugins to where Multus looks for them. Links would lead nowhere
    /// inside its container.
    package func installFiles() throws {
        let endpoint = "unix://" + (self.options.externalRuntime?.socket ?? self.layout.runtimeSocket)
        // The /etc of a node in a `PrivateNetwork` is read-only, and no crictl would see it.
        if !PrivateNetwork.isInUse {
            try self.record.install(self.crictlConfiguration, from: endpoint.replacing(" ", with: "%20"), mode: 0o644) {
                Array("runtime-endpoint: \(endpoint)\nimage-endpoint: \(endpoint)\n".utf8)
            }
        }
        try self.record.makeDirectory(self.plugins)
        // The copies would make a named cluster many times larger, and only a CNI provider needs them.
        guard NamedClusterRecord.current == nil || self.options.hasExternalNetwork else { return }
        // Copies that cannot be run would hide the packaged plugins from the runtime.
        guard Files.allowsPrograms(at: self.plugins) else { return }
        // The bundled ones come last, since their copies run only where the bundle is.
        let packaged = RuntimeConfiguration.packagedPluginDirectories
        let directories = (packaged.filter { !BundledFiles.contains($0) } + packaged).map { self.root + $0 }
        let names = directories.flatMap { (try? Files.names(in: $0)) ?? [] }.distinct
        for name in names where !name.contains(where: \.isWhitespace) {
            guard let source = directories.map({ "\($0)/\(name)" }).first(where: Files.exists),
                let version = HostPathRecord.version(of: source)
            else { continue }
            try self.record.install("\(self.plugins)/\(name)", from: version, mode: 0o755) { try Files.read(source) }
        }
    }

    // MARK: Giving back

    /// Removes the built-in network's configuration, with the plugins that others have chained to it.
    package func releaseNetworkConfiguration() throws {
        guard self.hasNetworkConfiguration else { return }
        try Files.remove(self.networkList)
        self.record.forget(.network, self.networkConfiguration)
    }

    /// Removes what only a node with running pods needs.
    package func release() throws {
        let system = LinuxSystemCalls()
        if self.hasKubelet, let place = Files.realPath(self.kubelet) {
            try system.unmount(below: place, includingIt: self.record.has(.mount, self.kubelet))
        }
        let namespaces = (try? Files.names(in: self.networkNamespaces)) ?? []
        let own = namespaces.filter(Self.isPodNamespace)
        for name in own {
            try system.unmount("\(self.networkNamespaces)/\(name)")
            try Files.remove("\(self.networkNamespaces)/\(name)")
        }
        if own == namespaces, self.record.has(.mount, self.networkNamespaces) {
            try system.unmount(self.networkNamespaces)
            self.record.forget(.mount, self.networkNamespaces)
        }
        self.record.forget(.mount, self.kubelet)
        if Files.linkTarget(self.kubelet) == self.layout.kubelet { try Files.remove(self.kubelet) }
        try self.record.removeFilesAndDirectories()
    }

    /// Removes all that the node has put at the usual paths.
    package func remove() throws {
        try self.releaseNetworkConfiguration()
        if self.hasLogs {
            try self.logs.removeAll()
            try Files.remove(self.layout.podLogs)
        }
        try self.release()
    }

    /// True for the prefix and a sandbox's ID.
    private static func isPodNamespace(_ name: String) -> Bool {
        let id = name.trimmingPrefix(RuntimeConfiguration.namespacePrefix)
        return id != name && id.utf8.count == 64 && id.allSatisfy(\.isHexDigit)
    }

    /// Returns none if a later mount above the path hides them, although the kernel still lists those.
    private func mounts(at path: String) -> [MountTable.Entry] {
        if let mount = Self.mountID(of: path), mount == Self.mountID(of: Files.parent(path)) { return [] }
        // The path of a deleted directory cannot be asked for, so only its parent is resolved.
        guard let parent = Files.realPath(Files.parent(path)) else { return [] }
        let place = parent + path.dropFirst(Files.parent(path).count)
        return (try? LinuxSystemCalls().mountTable())?.entries.filter { $0.target == place } ?? []
    }

    /// Returns the kernel's line with the number of the mount that a directory lies on.
    private static func mountID(of directory: String) -> String? {
        guard let handle = try? Descriptor(path: directory, [.readOnly, .directory]) else { return nil }
        defer { withExtendedLifetime(handle) {} }
        let facts = (try? Files.read("/proc/self/fdinfo/\(handle.number)")) ?? []
        return String(decoding: facts, as: UTF8.self).parts("\n").first { $0.hasPrefix("mnt_id:") }
    }
}

extension ClusterOptions {
    /// True if this is the cluster that a `martlet up` without flags starts.
    package var isMachinesOwn: Bool {
        self.dataDirectory == SettingsFile.dataDirectory && self.stateDirectory == SettingsFile.stateDirectory
    }

    /// The usual paths; nil unless this is the machine's own cluster.
    package var hostPaths: HostPaths? {
        self.isMachinesOwn && self.localShape == nil ? HostPaths(options: self, root: "") : nil
    }

    /// The path by which the kubelet and the drivers know the kubelet's root directory.
    package var kubeletDirectory: String {
        self.hostPaths.flatMap { $0.hasKubelet ? $0.kubelet : nil } ?? ClusterLayout(self).kubelet
    }

    /// The directory of the pods' logs, unless a setting names another.
    var podLogsDirectory: String {
        self.hostPaths.flatMap { $0.hasLogs ? $0.logs.pods : nil } ?? ClusterLayout(self).podLogs
    }

    /// The directory from which the runtime reads its CNI configuration.
    package var networkDirectory: String {
        guard !self.hasExternalNetwork else { return "/etc/cni/net.d" }
        let usual = self.hostPaths.flatMap { $0.hasNetworkConfiguration ? $0.networkConfiguration : nil }
        return usual ?? ClusterLayout(self).networkConfiguration
    }
}
