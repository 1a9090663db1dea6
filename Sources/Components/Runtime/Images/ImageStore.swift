package import Core
internal import Linux
package import Logging
internal import Synchronization

/// The images of a node, on disk. Several processes may use one store: changes happen under a file lock, and every
/// lookup rereads the records if they have changed.
///
/// An image is visible only when it is complete: its content is verified and its layers are unpacked before its names
/// are written. Its documents and layers are read by `ImageWorker`s.
package final class ImageStore: Sendable {
    let paths: ImagePaths
    let content: ContentStore
    let layers: LayerStore
    let records: ImageRecordFiles
    let workers: ImageWorkers
    let clock: any WallClock
    let logger: Logger
    var room: DiskRoom { DiskRoom(directory: self.paths.contentRoot) }
    /// Serializes the work that concurrent pulls share: on blobs by digest, and on layers by name.
    let turns = KeyedLock()

    private struct LoadedIndex {
        var index = ImageIndex()
        /// The stamp from before the reading. It is kept open, or a later one could get its inode and be taken for it.
        var stamp: Descriptor?
    }
    private let loaded = Mutex(LoadedIndex())
    /// The store in which this one keeps its content, once it has been opened.
    let openedCache = Mutex<ImageStore?>(nil)
    /// True if a failed pull or import left data behind.
    private let hasRemains = Atomic(false)

    /// Opens the store in a directory, creating it if missing. Only root may enter, as layers hold setuid programs.
    /// Damaged records are repaired. Blocks.
    /// - Parameter logger: is told of repairs; by default only warnings go to the process's log.
    package init(directory: String, clock: any WallClock = SystemWallClock(), logger: Logger? = nil) throws {
        self.logger = logger ?? Self.makeQuietLogger()
        self.paths = ImagePaths(root: directory)
        self.content = ContentStore(paths: self.paths)
        self.records = ImageRecordFiles(paths: self.paths)
        self.workers = ImageWorkers(logger: self.logger)
        self.layers = LayerStore(paths: self.paths, workers: self.workers)
        self.clock = clock
        try Files.makeRestricted(directory)
        for path in [self.paths.blobs, self.paths.layers, self.paths.ingest] { try Files.makeDirectories(path) }
        self.takeReserve()
        do {
            try self.takeImagesOfCache()
            try self.change { _ in }
        } catch {
            // The sound images can still be used, and the next change tries again.
            self.logger.warning("failed to repair the records of images", metadata: [LogKey.error: "\(error)"])
        }
    }

    private static func makeQuietLogger() -> Logger {
        var logger = Logger(label: "runtime")
        logger.logLevel = .warning
        return logger
    }

    /// The unpacked layers of an image, lowest first, as directories.
    package func layerDirectories(_ image: ImageRecord) -> [String] { image.layers.map { self.layers.directory($0) } }

    /// All images, by id.
    package func list() throws -> [ImageRecord] { try self.index().images.sorted { $0.id.hex < $1.id.hex } }

    /// The image that a name, a digest or an id means.
    package func find(_ text: String) throws -> ImageRecord? { try self.index().find(text) }

    /// The same image without the names and blobs of its twins, which may lack their layers' blobs.
    package func firstRecord(_ text: String) throws -> ImageRecord? { try self.index().firstRecord(text) }

    /// The image that a container mounts as a volume; nil where the mount is of something else.
    func find(volume mount: CRI.Mount) throws -> ImageRecord? {
        let name = mount.image.image
        guard !name.isEmpty else { return nil }
        guard let image = try self.find(name) else { throw RuntimeError(.notFound, "image \(name) not found") }
        return image
    }

    /// An image's configuration, which a worker has accepted when the image came.
    package func configuration(_ image: ImageRecord) throws -> ImageConfiguration {
        let bytes = try self.content.read(image.id)
        try image.id.verify(ImageDigest(of: bytes))
        return try ImageConfiguration(checking: bytes, "configuration \(image.id)")
    }

    /// Removes a name, and the content that no other image or container needs. An unknown name is not an error. Blocks.
    package func remove(_ text: String, layersInUse: Set<String>) throws {
        do {
            try self.change { $0.remove(text) }
        } catch let error as SyscallError where error.isForLackOfSpace {
            try Files.remove(self.paths.reserve)
            try self.change { $0.remove(text) }
        }
        // Space may be needed at once, so garbage is collected even during a pull, which then refetches what it lost.
        if try !self.sweep(layersInUse: layersInUse) { try self.collectGarbage(layersInUse: layersInUse) }
        self.takeReserve()
    }

    /// Reserves the disk space that is needed to rewrite a record when an image is removed from a full disk.
    private func takeReserve() {
        guard !Files.exists(self.paths.reserve) else { return }
        // If there is no space now, there will be after the next removal.
        try? Files.replace(self.paths.reserve, with: Array(repeating: 0xff, count: 1 << 20), durable: false)
    }

    /// Bytes and inodes that the store takes on disk, unpacked layers included. Blocks.
    package func usage() throws -> (bytes: UInt64, inodes: UInt64) {
        let content = DirectoryUsage.of(self.paths.blobs)
        let layers = try self.layers.usage()
        return (UInt64(clamping: content.bytes + layers.bytes), UInt64(clamping: content.inodes + layers.inodes))
    }

    // MARK: index

    func index() throws -> ImageIndex {
        try self.loaded.withLock { loaded in
            let known = loaded.stamp.flatMap(Files.identity(of:))
            let identity = Files.identity(of: self.paths.stamp)
            if let known, let identity, known == identity { return loaded.index }
            // On a disk that is too full for a stamp, every lookup reads the records.
            let stamp = try? Descriptor(path: self.paths.stamp, [.readOnly, .create])
            loaded = LoadedIndex(index: try self.records.scan().index, stamp: stamp)
            return loaded.index
        }
    }

    // MARK: ingest

    /// Runs a pull or an import, which stores parts before any image refers to them. The leftovers of a failed one are
    /// removed at once, or when the last pull or import in progress has ended.
    func ingest<Result: Sendable>(_ body: () async throws -> Result) async throws -> Result {
        do {
            let result = try await self.whileAtWork(body)
            if self.hasRemains.load(ordering: .relaxed) { await self.removeRemains() }
            return result
        } catch {
            let failure = self.room.explain(error)
            self.hasRemains.store(true, ordering: .relaxed)
            // After a network failure the parts are kept, because the kubelet retries soon and can reuse them. The task
            // is unstructured on purpose: a cancelled pull must still clean up.
            if (failure as? RuntimeError)?.code != .unavailable { await Task { await self.removeRemains() }.value }
            throw failure
        }
    }

    private func whileAtWork<Result>(_ body: () async throws -> Result) async throws -> Result {
        let atWork = try await BlockingWork.run { try self.beginIngest() }
        defer { withExtendedLifetime(atWork) {} }
        return try await body()
    }

    /// Takes the shared ingest lock, which must be held while anything is put into the store; no sweep runs until the
    /// result is released. If no other ingest is running, first removes what a killed process left. Blocks.
    func beginIngest() throws -> Descriptor {
        let file = try Descriptor(path: self.paths.ingestLock, [.readWrite, .create])
        if try file.lock() { try? self.emptyIngest() }
        try file.lockWaiting(shared: true)
        return file
    }

    private func emptyIngest() throws {
        for name in try Files.names(in: self.paths.ingest) { try Files.removeTree("\(self.paths.ingest)/\(name)") }
    }

    private func removeRemains() async {
        let isDone = try? await BlockingWork.run {
            // Only layers that this process unpacked are removed, because containers may be being created from others.
            try self.sweep(layersInUse: Set(try Files.names(in: self.paths.layers)).subtracting(self.layers.unclaimed))
        }
        // Whatever is not removed now is removed after the next pull, or when the runtime cleans up.
        if isDone == true { self.hasRemains.store(false, ordering: .relaxed) }
    }

    /// Removes the leftovers of failed or killed pulls and imports. Returns false without doing so if a pull or import
    /// is in progress. Blocks.
    @discardableResult
    func sweep(layersInUse: Set<String>) throws -> Bool {
        let file = try Descriptor(path: self.paths.ingestLock, [.readWrite, .create])
        guard try file.lock() else { return false }
        try self.emptyIngest()
        try self.collectGarbage(layersInUse: layersInUse)
        return true
    }

    /// Returns the layers that containers have mounted now, whichever process created those containers.
    private func mountedLayers() throws -> Set<String> {
        let prefix = self.paths.layers + "/"
        let entries = try LinuxSystemCalls().mountTable().entries
        let overlays = entries.filter { $0.type == "overlay" }
        let lower = overlays.flatMap(\.superOptions).filter { $0.hasPrefix("lowerdir=") }
        let directories = lower.flatMap { $0.dropFirst("lowerdir=".count).split(separator: ":") }
        let stacked = directories.filter { $0.hasPrefix(prefix) }.map { String($0.dropFirst(prefix.count)) }
        // Other layers are bind-mounted (`HostMounts`), and the mount table shows only their path on their disk.
        let bound = entries.map { $0.root.split(separator: "/").suffix(2) }.filter { $0.first == "layers" }
        return Set(stacked + bound.compactMap { $0.last.map(String.init) })
    }

    /// Removes content and layers that neither an image nor a container needs. Blocks.
    /// - Parameter others: the images of other stores that keep their content here.
    func collectGarbage(layersInUse: Set<String>, keeping others: [ImageRecord] = []) throws {
        // Only `pruneCache` knows what the other stores of a cache need.
        guard self.paths.cache == nil else { return }
        try self.change { index in
            let images = index.records + others
            let blobs = Set(images.flatMap(\.blobs).map(\.hex))
            let layers = Set(images.flatMap(\.layers)).union(layersInUse).union(try self.mountedLayers())
            for name in try Files.names(in: self.paths.blobs) where !blobs.contains(name) {
                try Files.remove("\(self.paths.blobs)/\(name)")
            }
            let unused = try Files.names(in: self.paths.layers).filter { !layers.contains($0) }
            for name in unused { try Files.removeTree(self.layers.directory(name)) }
            self.layers.forget(unused)
        }
    }
}
