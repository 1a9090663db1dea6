internal import Core
internal import Glibc
internal import KubernetesAPI
internal import Linux

/// Sets up the volumes of one pod that need no driver or helper, and tears down the pod's directory. Blocking; every
/// function is idempotent.
struct VolumeMounter {
    let pod: CoreV1.Pod
    let paths: PodPaths
    let system: any SystemCalls
    /// True if none of the pod's containers has run yet.
    var isFirst = false

    /// Sets up a hostPath or emptyDir volume.
    func mount(_ volume: CoreV1.Volume) throws -> MountedVolume {
        let source = volume.volumeSource
        if let hostPath = source.hostPath {
            try HostPathCheck.prepare(hostPath.path, type: hostPath.type ?? .unset)
            return MountedVolume(path: hostPath.path)
        }
        if let emptyDir = source.emptyDir { return try self.mount(emptyDir, named: volume.name) }
        if source.gitRepo != nil {
            throw OperationError(
                "git-repo volume plugin has been disabled; clone into an emptyDir with an init container"
            )
        }
        // A volume without a source is an empty directory.
        if source.underlying.isEmpty { return try self.mount(CoreV1.EmptyDirVolumeSource(), named: volume.name) }
        throw OperationError("no volume plugin matched")
    }

    /// Sets up or updates a volume that is made of API objects.
    /// - Parameter takenBytes: the size of the pod's other such volumes.
    func mount(_ volume: CoreV1.Volume, _ payloads: PayloadBuilder, takenBytes: Int = 0) throws -> MountedVolume {
        let payload = try payloads.payload(of: volume.volumeSource) ?? VolumePayload()
        try PayloadBuilder.check(sizeBytes: takenBytes + payload.sizeBytes)
        let plugin = Self.plugin(volume.volumeSource)
        let path = self.paths.volume(volume.name, plugin: plugin)
        let root = try self.paths.openRoot()
        try root.makeDirectory(path)
        // Secrets never touch a disk.
        let isInMemory = plugin == "secret" || plugin == "projected"
        if isInMemory { try self.mountMemory(at: path, options: "mode=0755") }
        let directory = try root.makeDirectory(path)
        try directory.setAccess(mode: AtomicDirectory.directoryMode(group: self.group), group: self.group)
        try AtomicDirectory(volume: directory).write(payload, group: self.group)
        return MountedVolume(path: path, isMountPoint: isInMemory, payloadBytes: payload.sizeBytes)
    }

    private static func plugin(_ source: CoreV1.VolumeSource) -> String {
        if source.configMap != nil { return "configmap" }
        if source.secret != nil { return "secret" }
        return source.downwardAPI != nil ? "downward-api" : "projected"
    }

    private var group: UInt32? { self.pod.spec.securityContext?.fsGroup.map { UInt32(clamping: $0) } }

    private func mount(_ source: CoreV1.EmptyDirVolumeSource, named name: String) throws -> MountedVolume {
        let path = self.paths.volume(name, plugin: "empty-dir")
        let volume = MountedVolume(path: path, isMountPoint: !source.medium.isEmpty)
        // The mode and group are set once. Afterwards they are the pod's to change.
        guard self.isFirst || !(volume.isMountPoint ? Self.isMountPoint(path) : Files.exists(path)) else {
            return volume
        }
        let root = try self.paths.openRoot()
        let directory = try root.makeDirectory(path)
        if source.medium == .memory {
            let size = source.sizeLimit?.amount.value ?? 0
            try self.mountMemory(at: path, options: size > 0 ? "mode=1777,size=\(size)" : "mode=1777")
        } else if HugePagesMedium.isOne(source.medium) {
            try self.mountPages(at: path, try HugePagesMedium.mountOption(source.medium, of: self.pod.spec))
        } else if !source.medium.isEmpty {
            throw OperationError("unknown storage medium \"\(source.medium)\"")
        } else {
            try directory.setAccess(mode: 0o777)
        }
        // The directory is opened again, because a file system may have been mounted on it.
        if let group = self.group {
            try root.makeDirectory(path).setAccess(mode: source.medium == .memory ? 0o3777 : 0o2777, group: group)
        }
        return volume
    }

    private func mountMemory(at path: String, options: String) throws(SyscallError) {
        guard !Self.isMountPoint(path) else { return }
        try self.system.mount(Mount(source: "tmpfs", target: path, type: "tmpfs", data: options))
    }

    private func mountPages(at path: String, _ option: String) throws(SyscallError) {
        guard !Self.isMountPoint(path) else { return }
        try self.system.mount(Mount(source: "nodev", target: path, type: "hugetlbfs", data: option))
    }

    /// True if the path is a mount point: its device differs from its parent's.
    private static func isMountPoint(_ path: String) -> Bool {
        guard let here = Files.identity(of: path), let above = Files.identity(of: Files.parent(path)) else {
            return false
        }
        return here.device != above.device
    }

    /// Unmounts the `subPath` bind mounts. This must happen before the volumes themselves can be unmounted.
    func unmountParts() throws(OperationError) {
        do throws(SyscallError) {
            try self.unmountAll(below: self.paths.subPaths)
        } catch {
            throw OperationError("failed to unmount subPaths: \(error)")
        }
    }

    private func unmountAll(below directory: String) throws(SyscallError) {
        // Most pods have no subpaths, and reading the mount table is slow.
        guard let directory = (try? Descriptor(path: directory, [.pathOnly, .directory]))?.path else { return }
        try self.system.unmount(below: directory, includingIt: false)
    }

    /// Frees the disk space and memory of the pod's emptyDir volumes.
    func removeEmptyDirs() throws(SyscallError) { try self.remove(self.paths.volumes(of: "empty-dir")) }

    private func remove(_ directory: String) throws(SyscallError) {
        // The removal stops at a mount, and never enters it.
        if (try? Files.removeTree(directory)) != nil { return }
        try self.unmountAll(below: directory)
        try Files.removeTree(directory)
    }

    /// Unmounts everything below the pod's directory and removes the directory, including its volumes' content.
    func unmount() throws(OperationError) {
        do throws(SyscallError) {
            // Most pods have no other mounts than these.
            for volume in self.pod.spec.volumes
            where volume.volumeSource.projected != nil || volume.volumeSource.secret != nil {
                try? self.system.unmount(self.paths.volume(volume.name, plugin: Self.plugin(volume.volumeSource)))
            }
            try self.remove(self.paths.root)
        } catch {
            throw OperationError("failed to tear down volumes: \(error)")
        }
    }
}

/// Checks a hostPath volume against its `type`, and creates the path if the type says so.
enum HostPathCheck {
    static func prepare(_ path: String, type: CoreV1.HostPathType) throws(OperationError) {
        do throws(SyscallError) {
            if type == .directoryOrCreate, !Files.exists(path) {
                try Files.makeDirectories(path)
            }
            if type == .fileOrCreate, !Files.exists(path) { try Files.write([], to: path) }
        } catch {
            throw OperationError("failed to create hostPath \(path): \(error)")
        }
        let wanted: (mode: mode_t, words: String)
        switch type {
        case .directory, .directoryOrCreate: wanted = (S_IFDIR, "a directory")
        case .file, .fileOrCreate: wanted = (S_IFREG, "a file")
        case .socket: wanted = (S_IFSOCK, "a socket file")
        case .charDevice: wanted = (S_IFCHR, "a character device")
        case .blockDevice: wanted = (S_IFBLK, "a block device")
        default: return
        }
        var status = stat()
        guard stat(path, &status) == 0, status.st_mode & S_IFMT == wanted.mode else {
            throw OperationError("hostPath type check failed: \(path) is not \(wanted.words)")
        }
    }
}

/// The media `HugePages` and `HugePages-2Mi` of emptyDir volumes. Pure.
enum HugePagesMedium {
    private static let prefix = CoreV1.StorageMedium.hugePagesPrefix.rawValue

    static func isOne(_ medium: CoreV1.StorageMedium) -> Bool {
        medium == .hugePages || medium.rawValue.hasPrefix(Self.prefix)
    }

    /// Returns the hugetlbfs `pagesize` option for a pod. The size must be one that the pod requests.
    static func mountOption(_ medium: CoreV1.StorageMedium, of spec: CoreV1.PodSpec) throws(OperationError) -> String {
        let containers = spec.containers + spec.initContainers
        let sizes = Set(
            containers.flatMap(\.resources.requests.keys).filter { $0.hasPrefix("hugepages-") }
                .compactMap { try? Quantity(String($0.dropFirst("hugepages-".count))) }
        )
        if medium == .hugePages, sizes.count > 1 {
            throw OperationError("medium: \(medium) can't be used if container requests multiple huge page sizes")
        }
        let wanted = try? Quantity(String(medium.rawValue.dropFirst(Self.prefix.count)))
        guard let size = medium == .hugePages ? sizes.first : sizes.first(where: { $0 == wanted }) else {
            let text = "hugePages storage requested, but there is no resource request for huge pages"
            throw OperationError("medium \(medium): \(text)")
        }
        return "pagesize=\(size)"
    }
}
