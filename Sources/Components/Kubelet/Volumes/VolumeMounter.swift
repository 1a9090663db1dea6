internal import Core
internal import Glibc
internal import KubernetesAPI
internal import Linux

/// Sets up and tears down the volumes of one pod. Blocking; every function is idempotent.
struct VolumeMounter {
    let pod: CoreV1.Pod
    let paths: PodPaths
    let system: any SystemCalls
    /// The PersistentVolumes bound to the pod's claims, by the pod's volume names.
    var persistent: [String: CoreV1.PersistentVolume] = [:]
    /// True if the pod is new on this node, so that its `fsGroup` must still be applied to persistent volumes.
    var isFirst = false
    /// The paths of volumes that another mounter has mounted, by name.
    var mounted: [String: String] = [:]

    /// Sets up all volumes, or updates those that exist.
    /// - Returns: the host path of each volume, by name.
    func mount(_ payloads: PayloadBuilder) throws(OperationError) -> [String: String] {
        var places: [String: String] = [:]
        do throws(SyscallError) {
            try self.paths.openRoot()
        } catch {
            throw OperationError("failed to create pod directory: \(error)")
        }
        var payloadBytes = 0
        // The runtime mounts image volumes.
        for volume in self.pod.spec.volumes where volume.volumeSource.image == nil {
            do {
                places[volume.name] = try self.mount(volume, payloads, payloadBytes: &payloadBytes)
            } catch {
                throw OperationError("MountVolume.SetUp failed for volume \"\(volume.name)\" : \(error)")
            }
        }
        return places
    }

    private func mount(_ volume: CoreV1.Volume, _ payloads: PayloadBuilder, payloadBytes: inout Int) throws -> String {
        if let place = self.mounted[volume.name] { return place }
        let source = volume.volumeSource
        if let hostPath = source.hostPath {
            try HostPathCheck.prepare(hostPath.path, type: hostPath.type ?? .unset)
            return hostPath.path
        }
        if let payload = try payloads.payload(of: source) {
            payloadBytes += payload.sizeBytes
            try PayloadBuilder.check(sizeBytes: payloadBytes)
            return try self.mount(payload, named: volume.name, plugin: Self.plugin(source))
        }
        if let emptyDir = source.emptyDir { return try self.mount(emptyDir, named: volume.name) }
        if let persistent = self.persistent[volume.name] {
            let place = try Self.place(of: persistent)
            try self.giveToGroup(persistent, at: place, isReadOnly: source.persistentVolumeClaim?.readOnly ?? false)
            return place
        }
        if source.gitRepo != nil {
            throw OperationError(
                "git-repo volume plugin has been disabled; clone into an emptyDir with an init container"
            )
        }
        // A volume without a source is an empty directory.
        if source.underlying.isEmpty { return try self.mount(CoreV1.EmptyDirVolumeSource(), named: volume.name) }
        throw OperationError("no volume plugin matched")
    }

    /// The path of a PersistentVolume on this node.
    private static func place(of volume: CoreV1.PersistentVolume) throws -> String {
        let source = volume.spec.persistentVolumeSource
        if let hostPath = source.hostPath {
            try HostPathCheck.prepare(hostPath.path, type: hostPath.type ?? .unset)
            return hostPath.path
        }
        if let local = source.local {
            // The path is not created, because an empty directory in its place would hide that the disk is missing.
            guard Files.exists(local.path) else { throw OperationError("path \"\(local.path)\" does not exist") }
            return local.path
        }
        throw OperationError("no volume plugin matched name: persistentvolume \"\(volume.metadata.name)\"")
    }

    /// Applies the pod's `fsGroup` to a local volume, as is done for CSI volumes. A hostPath is left unchanged.
    private func giveToGroup(_ volume: CoreV1.PersistentVolume, at place: String, isReadOnly: Bool) throws {
        guard let group = self.group, self.isFirst, !isReadOnly, volume.spec.volumeMode != .block,
            volume.spec.persistentVolumeSource.local != nil
        else { return }
        let isPatient = self.pod.spec.securityContext?.fsGroupChangePolicy == .onRootMismatch
        try VolumeOwnership(group: group, isReadOnly: false, onlyOnMismatch: isPatient).apply(to: place)
    }

    private static func plugin(_ source: CoreV1.VolumeSource) -> String {
        if source.configMap != nil { return "configmap" }
        if source.secret != nil { return "secret" }
        return source.downwardAPI != nil ? "downward-api" : "projected"
    }

    private var group: UInt32? { self.pod.spec.securityContext?.fsGroup.map { UInt32(clamping: $0) } }

    private func mount(_ payload: VolumePayload, named name: String, plugin: String) throws -> String {
        let path = self.paths.volume(name, plugin: plugin)
        let root = try self.paths.openRoot()
        try root.makeDirectory(path)
        // Secrets never touch a disk.
        if plugin == "secret" || plugin == "projected" { try self.mountMemory(at: path, options: "mode=0755") }
        let volume = try root.makeDirectory(path)
        try volume.setAccess(mode: AtomicDirectory.directoryMode(group: self.group), group: self.group)
        try AtomicDirectory(volume: volume).write(payload, group: self.group)
        return path
    }

    private func mount(_ source: CoreV1.EmptyDirVolumeSource, named name: String) throws -> String {
        let path = self.paths.volume(name, plugin: "empty-dir")
        let isNew = !Files.exists(path)
        let root = try self.paths.openRoot()
        let directory = try root.makeDirectory(path)
        if source.medium == .memory {
            let size = source.sizeLimit?.amount.value ?? 0
            try self.mountMemory(at: path, options: size > 0 ? "mode=1777,size=\(size)" : "mode=1777")
        } else if HugePagesMedium.isOne(source.medium) {
            try self.mountPages(at: path, try HugePagesMedium.mountOption(source.medium, of: self.pod.spec))
        } else if !source.medium.isEmpty {
            throw OperationError("unknown storage medium \"\(source.medium)\"")
        } else if isNew {
            try directory.setAccess(mode: 0o777)
        }
        // The directory is opened again, because a file system may have been mounted on it.
        if let group = self.group {
            try root.makeDirectory(path).setAccess(mode: source.medium == .memory ? 0o3777 : 0o2777, group: group)
        }
        return path
    }

    private func mountMemory(at path: String, options: String) throws(SyscallError) {
        guard !Self.isMountPoint(path) else { return }
        let flags: MountFlags = [.noSetUserID, .noDevices]
        try self.system.mount(Mount(source: "tmpfs", target: path, type: "tmpfs", flags: flags, data: options))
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
        guard Files.exists(directory) else { return }
        for entry in try self.system.mountTable().entries.reversed() where entry.target.hasPrefix(directory + "/") {
            try self.system.unmount(entry.target)
        }
    }

    /// Unmounts everything below the pod's directory and removes the directory, including its volumes' content.
    func unmount() throws(OperationError) {
        do throws(SyscallError) {
            // Most pods have no other mounts than these. The removal stops at any other, and never enters it.
            for volume in self.pod.spec.volumes
            where volume.volumeSource.projected != nil || volume.volumeSource.secret != nil {
                try? self.system.unmount(self.paths.volume(volume.name, plugin: Self.plugin(volume.volumeSource)))
            }
            if (try? Files.removeTree(self.paths.root)) != nil { return }
            try self.unmountAll(below: self.paths.root)
            try Files.removeTree(self.paths.root)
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
