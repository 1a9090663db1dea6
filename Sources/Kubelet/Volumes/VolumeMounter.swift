internal import Core
internal import Glibc
internal import KubernetesAPI
internal import Linux
internal import Wire

/// Makes and removes the volumes of one pod. Blocking; every function may be repeated.
struct VolumeMounter {
    let pod: CoreV1.Pod
    let paths: PodPaths
    let system: any SystemCalls
    /// The PersistentVolumes bound to the pod's claims, by the pod's volume names.
    var persistent: [String: CoreV1.PersistentVolume] = [:]
    /// The pod is new here: volumes that outlive it are still to be given to its group.
    var isFirst = false
    /// The paths of volumes that another mounter has mounted, by name.
    var mounted: [String: String] = [:]

    /// Makes all volumes, or brings those there are up to date.
    /// - Returns: where each one is on the host, by its name.
    func mount(_ payloads: PayloadBuilder) throws(OperationError) -> [String: String] {
        var places: [String: String] = [:]
        do throws(SyscallError) {
            try Files.makeDirectories(self.paths.root, mode: 0o750)
        } catch {
            throw OperationError("failed to create pod directory: \(error)")
        }
        // Images are the runtime's to mount.
        for volume in self.pod.spec.volumes where volume.volumeSource.image == nil {
            do {
                places[volume.name] = try self.mount(volume, payloads)
            } catch {
                throw OperationError("MountVolume.SetUp failed for volume \"\(volume.name)\" : \(error)")
            }
        }
        return places
    }

    private func mount(_ volume: CoreV1.Volume, _ payloads: PayloadBuilder) throws -> String {
        if let place = self.mounted[volume.name] { return place }
        let source = volume.volumeSource
        if let hostPath = source.hostPath {
            try HostPathCheck.prepare(hostPath.path, type: hostPath.type ?? "")
            return hostPath.path
        }
        if let payload = try payloads.payload(of: source) {
            return try self.mount(payload, named: volume.name, plugin: Self.plugin(source))
        }
        if let emptyDir = source.emptyDir { return try self.mount(emptyDir, named: volume.name) }
        if let persistent = self.persistent[volume.name] {
            let place = try Self.place(of: persistent)
            try self.giveToGroup(persistent, at: place, isReadOnly: source.persistentVolumeClaim?.readOnly ?? false)
            return place
        }
        // A volume without a source is an empty directory.
        if source.underlying.isEmpty { return try self.mount(CoreV1.EmptyDirVolumeSource(), named: volume.name) }
        throw OperationError("no volume plugin matched")
    }

    /// The path of a PersistentVolume on this node.
    private static func place(of volume: CoreV1.PersistentVolume) throws -> String {
        let source = volume.spec.persistentVolumeSource
        if let hostPath = source.hostPath {
            try HostPathCheck.prepare(hostPath.path, type: hostPath.type ?? "")
            return hostPath.path
        }
        if let local = source.local {
            // Nobody makes it here: an empty directory in its place would hide that the disk is missing.
            guard Files.exists(local.path) else { throw OperationError("path \"\(local.path)\" does not exist") }
            return local.path
        }
        throw OperationError("no volume plugin matched name: persistentvolume \"\(volume.metadata.name)\"")
    }

    /// Local volumes, as those of drivers, belong to the pod's group; a path of the host stays as it is.
    private func giveToGroup(_ volume: CoreV1.PersistentVolume, at place: String, isReadOnly: Bool) throws {
        guard let group = self.group, self.isFirst, !isReadOnly, volume.spec.volumeMode != "Block",
            volume.spec.persistentVolumeSource.local != nil
        else { return }
        let isPatient = self.pod.spec.securityContext?.fsGroupChangePolicy == "OnRootMismatch"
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
        try Files.makeDirectories(path)
        // Secrets never touch a disk.
        if plugin == "secret" || plugin == "projected" { try self.mountMemory(at: path, options: "mode=0755") }
        try Files.setMode(path, 0o755)
        try AtomicDirectory(path: path).write(payload, group: self.group)
        return path
    }

    private func mount(_ source: CoreV1.EmptyDirVolumeSource, named name: String) throws -> String {
        let path = self.paths.volume(name, plugin: "empty-dir")
        let isNew = !Files.exists(path)
        try Files.makeDirectories(path)
        if source.medium == "Memory" {
            let size = source.sizeLimit?.amount.value ?? 0
            try self.mountMemory(at: path, options: size > 0 ? "mode=0777,size=\(size)" : "mode=0777")
        } else if HugePagesMedium.isOne(source.medium) {
            try self.mountPages(at: path, try HugePagesMedium.mountOption(source.medium, of: self.pod.spec))
        } else if !source.medium.isEmpty {
            throw OperationError("unknown storage medium \"\(source.medium)\"")
        } else if isNew {
            try Files.setMode(path, 0o777)
        }
        if let group = self.group {
            try Files.setOwner(path, user: 0, group: group)
            try Files.setMode(path, 0o2777)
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

    /// Lets go of the parts of volumes that containers saw: whoever has mounted a volume can only then take it down.
    func unmountParts() throws(OperationError) {
        do throws(SyscallError) {
            try self.unmountAll(below: self.paths.subPaths)
        } catch {
            throw OperationError("failed to unmount subPaths: \(error)")
        }
    }

    private func unmountAll(below directory: String) throws(SyscallError) {
        // Most pods have no parts, and the list of all mounts is long.
        guard Files.exists(directory) else { return }
        for entry in try self.system.mountTable().entries.reversed() where entry.target.hasPrefix(directory + "/") {
            try self.system.unmount(entry.target)
        }
    }

    /// Takes everything of the pod off the host again, its volumes' content included.
    func unmount() throws(OperationError) {
        do throws(SyscallError) {
            try self.unmountAll(below: self.paths.root)
            try Files.removeTree(self.paths.root)
        } catch {
            throw OperationError("failed to tear down volumes: \(error)")
        }
    }
}
