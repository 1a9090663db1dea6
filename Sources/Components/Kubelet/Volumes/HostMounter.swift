internal import Core
internal import Glibc
internal import KubernetesAPI
internal import Linux

/// Mounts one pod's `nfs`, `local` and `iscsi` volumes with the host's programs. Every function is idempotent.
///
/// A disk is mounted once for the node, and bound from there into each pod's directory. A pod's mount point is made
/// before the disk is mounted and removed last, so these directories tell any kubelet which disks are in use.
struct HostMounter: Sendable {
    private static let localPlugin = "local-volume"

    let pod: CoreV1.Pod
    let context: KubeletContext
    /// Serializes the work of all pods on each volume and disk.
    let lock: KeyedLock
    var programs: MountPrograms
    /// True if none of the pod's containers has run yet, so that its `fsGroup` must still be applied.
    var isFirst = false

    init(pod: CoreV1.Pod, context: KubeletContext, lock: KeyedLock) {
        self.pod = pod
        self.context = context
        self.lock = lock
        self.programs = MountPrograms(pod: BlockingWork.Pod(pod), clock: context.clock)
    }

    var paths: PodPaths { PodPaths(self.context.configuration, self.pod.metadata) }
    var root: String { self.context.configuration.rootDirectory }

    func isMounted(_ path: String) async throws -> Bool {
        try await FileThreads.run { try self.context.system.mountTable().entry(at: path) != nil }
    }

    func makeMountPoint(_ path: String) async throws {
        _ = try await FileThreads.run { try self.paths.openRoot().makeDirectory(path, mode: 0o750) }
    }

    // MARK: NFS

    /// Mounts an export. As in Kubernetes, `fsGroup` does not apply to it.
    func mount(_ share: CoreV1.NFSVolumeSource, _ volume: HostVolume) async throws -> MountedVolume {
        let target = self.paths.volume(volume.name, plugin: "nfs")
        let source = "\(share.server.asURLHost):\(share.path)"
        try await self.lock.with(target) {
            guard try await !self.isMounted(target) else { return }
            try await self.makeMountPoint(target)
            try await self.programs.mount(source, at: target, type: "nfs", options: volume.options)
            // With the option `bg`, the pod would write to the node's disk until the server answers.
            guard try await self.isMounted(target) else {
                throw OperationError("mount has succeeded, but \(source) is not mounted; remove the option bg")
            }
        }
        return MountedVolume(path: target, isMountPoint: true)
    }

    // MARK: Local volumes

    /// Mounts a directory or a disk of the node. Symbolic links in its path are followed.
    func mount(_ local: CoreV1.LocalVolumeSource, _ volume: HostVolume) async throws
        -> (MountedVolume, VolumeOwnership.Outcome)
    {
        guard !volume.isBlock else {
            guard try await FileThreads.run({ DeviceNode(path: local.path)?.isBlock == true }) else {
                throw MountStepError(.map, "path \"\(local.path)\" is not a block device")
            }
            return (MountedVolume(path: local.path), .done)
        }
        let target = self.paths.volume(volume.name, plugin: Self.localPlugin)
        return try await self.lock.with(self.diskPath(of: volume.name)) {
            if try await !self.isMounted(target) {
                let disk = try await FileThreads.run { try Self.disk(at: local.path) }
                try await self.makeMountPoint(target)
                if let disk { try await self.mount(disk, type: local.fsType ?? "", volume) }
                try await self.bind(disk == nil ? local.path : self.diskPath(of: volume.name), at: target, volume)
            }
            return (MountedVolume(path: target, isMountPoint: true), try await self.giveToGroup(target, volume))
        }
    }

    /// True if a pod's volume at this path is the file system of a `local` volume.
    static func isLocalVolume(at place: String) -> Bool { Files.parent(place).hasSuffix("~\(Self.localPlugin)") }

    /// Returns the block device at a path; nil for a directory. Blocking.
    private static func disk(at path: String) throws -> DeviceNode? {
        // The path is not created, because an empty directory in its place would hide that the disk is missing.
        guard Files.exists(path) else { throw MountStepError(.initialization, "path \"\(path)\" does not exist") }
        if let device = DeviceNode(path: path), device.isBlock { return device }
        guard Files.exists(path + "/.") else {
            throw MountStepError(.initialization, "only directory and block device are supported")
        }
        return nil
    }

    /// The place at which a volume's disk is mounted for all pods.
    private func diskPath(of name: String) -> String {
        "\(self.root)/plugins/kubernetes.io/local-volume/mounts/\(name)"
    }

    private func mount(_ disk: DeviceNode, type: String, _ volume: HostVolume) async throws {
        let target = self.diskPath(of: volume.name)
        do {
            try await self.mount(disk, at: target, type: type, volume)
        } catch {
            let subject = "\(disk.path) at \(target) (fstype: \(type.isEmpty ? "ext4" : type))"
            throw MountStepError(.device, "local: failed to mount device \(subject), error \(error)")
        }
    }

    // MARK: Disks

    /// Mounts a disk for all pods.
    func mount(_ disk: DeviceNode, at target: String, type: String, _ volume: HostVolume) async throws {
        guard try await !self.isMounted(target) else { return }
        _ = try await FileThreads.run { try ConfinedDirectory(creating: self.root).makeDirectory(target, mode: 0o750) }
        // Two volumes may name one disk, which must not be formatted twice.
        try await self.lock.with("device \(disk.major):\(disk.minor)") {
            try await self.programs.mount(disk: disk.path, at: target, type: type, options: volume.options)
        }
    }

    func bind(_ source: String, at target: String, _ volume: HostVolume) async throws {
        // A bind mount's own options replace those that it would inherit, so the restrictions among those are repeated.
        let inherited = try await FileThreads.run { () throws -> [String] in
            var status = statvfs()
            let isReadOnly = statvfs(source, &status) == 0 && status.f_flag & UInt(ST_RDONLY) != 0
            return try MountFlags.lockedOptions(of: source) + (isReadOnly ? ["ro"] : [])
        }
        try await self.programs.mount(source, at: target, type: "", options: ["bind"] + volume.options + inherited)
        guard !self.pod.spec.hasBidirectionalMounts else { return }
        try await FileThreads.run { try self.context.system.shieldOrigin(ofBindAt: target) }
    }

    func giveToGroup(_ target: String, _ volume: HostVolume) async throws -> VolumeOwnership.Outcome {
        guard self.isFirst, !volume.isReadOnly, let ownership = VolumeOwnership(of: self.pod) else { return .done }
        return try await FileThreads.run { try ownership.apply(to: target, isInUse: self.isBoundElsewhere(target)) }
    }

    /// True if another pod has the same directory, also by way of another PersistentVolume. Blocking.
    private func isBoundElsewhere(_ target: String) throws -> Bool {
        let table = try self.context.system.mountTable()
        guard let own = table.entry(at: target), let identity = Files.identity(of: target) else { return false }
        // The kubelet's directory may be mounted at a second path, where the pod's own volume shows again.
        let others = table.entries.filter { !$0.target.contains("/\(self.pod.metadata.uid)/") }
        return others.contains { other in
            // Other file systems are not touched, because they may not answer.
            other.source == own.source && other.root == own.root
                && Files.parent(other.target).hasSuffix("~\(Self.localPlugin)")
                && Files.identity(of: other.target).map { $0 == identity } ?? false
        }
    }

    // MARK: Unmounting

    /// Unmounts the pod's local volumes, and the disks that no other pod uses.
    func unmountLocal() async throws {
        let directory = self.paths.volumes(of: Self.localPlugin)
        let names = try await FileThreads.run { try Files.names(inOptional: directory) }
        try await names.tryEach { name in
            let target = "\(directory)/\(name)"
            let disk = self.diskPath(of: name)
            try await self.lock.with(disk) {
                let isShared = try await FileThreads.run { () throws -> Bool in
                    try self.unbind(target)
                    return try self.otherPods().contains {
                        try Files.names(inOptional: $0.volumes(of: Self.localPlugin)).contains(name)
                    }
                }
                if !isShared { try await self.unmount(disk: disk) }
                try await FileThreads.run { try Files.removeDirectory(target) }
            }
        }
    }

    /// Unmounts a directory of the node from the pod's. Blocking.
    private func unbind(_ target: String) throws {
        guard let place = Files.mountPoint(target) else { return }
        try self.context.system.unmount(below: place, includingIt: true)
    }

    /// Unmounts a disk from the place that it has for all pods, and removes that.
    func unmount(disk path: String) async throws {
        if try await self.isMounted(path) { try await self.programs.unmount(path) }
        try await FileThreads.run { try Files.removeDirectory(path) }
    }

    /// The directories of the node's other pods. Blocking.
    func otherPods() throws -> [PodPaths] {
        try Files.names(inOptional: "\(self.root)/pods").filter { $0 != self.pod.metadata.uid }.map { uid in
            PodPaths(self.context.configuration, MetaV1.ObjectMeta { $0.uid = uid })
        }
    }
}
