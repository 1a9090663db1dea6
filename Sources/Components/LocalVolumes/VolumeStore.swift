internal import Core
internal import Linux
internal import RPC
internal import VolumeCopies

/// The volumes and snapshots of one node. Every function blocks, is idempotent, and may be interrupted at any point.
/// The caller must ensure that only one operation at a time works on an item.
struct VolumeStore: Sendable {
    /// The range of quota project IDs, far from those that administrators and Kubernetes' kubelet assign.
    private static let projects: ClosedRange<UInt32> = 1 << 30...(1 << 31) - 1
    private static let projectAttemptsMax = 100

    let root: String
    let system: any SystemCalls
    let clock: any WallClock
    /// Returns true if a copy in progress should be aborted.
    let isCancelled: @Sendable () -> Bool

    /// Makes an item, empty or as a copy.
    /// - Parameters:
    ///   - sizeBytes: nil for that of the source.
    ///   - owner: that of a volume; a snapshot has none.
    func create(
        _ item: VolumeStoreItem,
        sizeBytes: Int64?,
        from source: VolumeStoreItem?,
        owner: VolumeOwner = .init()
    ) throws
        -> VolumeRecord
    {
        if let found = try item.record() {
            guard found.source == source?.title ?? "" else {
                throw GRPCStatus(.alreadyExists, "\(item.title) exists, and has another source")
            }
            // The PVC's request may have been raised in the meantime.
            return try sizeBytes.map { try self.expand(item, toBytes: $0) } ?? found
        }
        let least = try source?.requiredRecord().sizeBytes ?? 0
        let record = VolumeRecord(
            sizeBytes: sizeBytes ?? least,
            source: source?.title ?? "",
            created: self.clock.now().nanosecondsSinceEpoch,
            owner: owner
        )
        guard record.sizeBytes >= least else {
            let text = "requested size \(record.sizeBytes) is less than the size \(least) of \(record.source)"
            throw GRPCStatus(.outOfRange, text)
        }
        // An interrupted attempt may have left partial data.
        try Files.removeTree(item.directory)
        try self.requireRoom(toCopy: source)
        do {
            return try self.fill(item, record, from: source)
        } catch {
            try? Files.removeTree(item.directory)
            throw error
        }
    }

    /// Throws if a volume is older than its PersistentVolume says, so that no clone or snapshot gets old rows.
    func checkIsCurrent(_ item: VolumeStoreItem, generation: Int64) throws {
        let own = try item.requiredRecord().generation
        if own < generation { throw Self.error(forOutdated: item, of: own, newest: generation) }
    }

    private static func error(forOutdated item: VolumeStoreItem, of own: Int64, newest: Int64) -> GRPCStatus {
        let text = "\(item.title) is of generation \(own) here, but \(newest) is the newest: see `martlet status`"
        return GRPCStatus(.failedPrecondition, text)
    }

    private func requireRoom(toCopy source: VolumeStoreItem?) throws {
        try Files.makeRestricted(self.root)
        let needed = source.map { DirectoryUsage.of($0.data).bytes } ?? 0
        guard try self.usage(afterAdding: needed).isFull else { return }
        let free = try self.usage(afterAdding: 0).availableBytes
        let copy = source == nil ? "" : ", and the copy takes \(needed)"
        throw GRPCStatus(.resourceExhausted, "no space left in \(self.root): \(free) bytes are free\(copy)")
    }

    /// Returns the usage that the disk will have once so many bytes more are written.
    func usage(afterAdding bytes: Int64) throws -> FileSystemUsage {
        var disk = try self.system.usage(ofFileSystemAt: self.root)
        disk.availableBytes -= min(disk.availableBytes, UInt64(clamping: bytes))
        return disk
    }

    private func fill(_ item: VolumeStoreItem, _ record: VolumeRecord, from source: VolumeStoreItem?) throws
        -> VolumeRecord
    {
        var record = record
        try Files.makeDirectories(item.data, mode: 0o700)
        // Pods may run as any user. The parent directories keep the node's own users out.
        try Files.setMode(item.data, 0o777)
        let quota = item.kind == .volume ? ProjectQuota(directory: self.root) : nil
        if let quota {
            record.project = try Self.freeProject(quota)
            try quota.assign(item.data, to: record.project)
        }
        if let source {
            try TreeCopy.copy(source.data, to: item.data, isCancelled: self.isCancelled)
            try Descriptor(path: item.data, [.readOnly, .directory]).syncFileSystem()
        }
        try quota?.limit(record.project, toBytes: UInt64(clamping: record.sizeBytes))
        try item.save(record)
        try Descriptor(path: Files.parent(item.directory), [.readOnly, .directory]).sync()
        return record
    }

    static func freeProject(_ quota: ProjectQuota) throws -> UInt32 {
        for _ in 0..<Self.projectAttemptsMax {
            let project = UInt32.random(in: Self.projects)
            if try quota.usage(of: project) == (0, 0) { return project }
        }
        throw GRPCStatus(.resourceExhausted, "no project ID is free for a quota")
    }

    /// Raises a volume's size; one that is larger stays so.
    func expand(_ item: VolumeStoreItem, toBytes size: Int64) throws -> VolumeRecord {
        var record = try item.requiredRecord()
        guard size > record.sizeBytes else { return record }
        record.sizeBytes = size
        try self.limit(record.project, toBytes: size)
        try item.save(record)
        return record
    }

    /// Removes an item with its data, which needs no free space. One that is gone is no error.
    func delete(_ item: VolumeStoreItem) throws {
        if item.kind == .volume { try self.checkIsUnused(item) }
        if let record = try? item.record() { try self.limit(record.project, toBytes: 0) }
        // The record is removed first, so that partly deleted data never counts as a volume.
        try Files.remove(item.recordPath)
        try Files.removeTree(item.directory)
    }

    /// Throws if a pod has a volume mounted.
    func checkIsUnused(_ item: VolumeStoreItem) throws {
        guard let target = try self.mountedVolumes()[item.id] else { return }
        throw GRPCStatus(.failedPrecondition, "\(item.title) is still mounted at \(target)")
    }

    /// Returns a mount point for the ID of each volume of which any part is mounted.
    func mountedVolumes() throws -> [String: String] {
        var targets: [String: String] = [:]
        for mount in try self.system.mountTable().entries {
            let names = mount.root.parts("/")
            for (id, next) in zip(names, names.dropFirst()) where next == "data" { targets[id] = mount.target }
        }
        return targets
    }

    func limit(_ project: UInt32, toBytes size: Int64) throws {
        guard project != 0 else { return }
        try ProjectQuota(directory: self.root)?.limit(project, toBytes: UInt64(clamping: size))
    }

    // MARK: Mounting

    /// Bind-mounts a volume into a pod's directory. A missing volume is never recreated here, or a database would start
    /// empty just because its disk is not mounted.
    /// - Parameter generation: that of its PersistentVolume. An older copy is refused.
    func publish(_ item: VolumeStoreItem, generation: Int64, at target: String, flags: MountFlags) throws {
        let own = try item.requiredRecord().generation
        guard try !self.isMounted(target) else { return }
        var copy = VolumeCopy(volume: item.id, place: .live, generation: own)
        copy.isSealed = Files.exists(item.sealPath)
        guard VolumeBinding.mayMount(copy, generation: generation) else {
            guard copy.isSealed else { throw Self.error(forOutdated: item, of: own, newest: generation) }
            throw GRPCStatus(.failedPrecondition, "\(item.title) is being moved to another node")
        }
        try Files.makeDirectories(target, mode: 0o750)
        // A mount's own flags replace those that it would inherit from the disk, so those are repeated.
        let kept = Mount(source: "", target: "", type: "", options: try MountFlags.lockedOptions(of: item.data))
        try self.system.mount(Mount(source: item.data, target: target, flags: [flags, kept.flags, .bind]))
    }

    func unpublish(at target: String) throws {
        if try self.isMounted(target) { try self.system.unmount(target) }
        try Files.removeDirectory(target)
    }

    private func isMounted(_ target: String) throws -> Bool {
        // The mount table lists paths with symlinks resolved.
        guard let path = (try? Descriptor(path: target, [.pathOnly, .noFollow]))?.path else { return false }
        return try self.system.mountTable().entries.contains { $0.target == path }
    }
}
