internal import Linux
internal import Synchronization

/// Several stores can keep their blobs and layers in one other store, their cache. Each has its own records, so that a
/// tag which moves in one cluster does not move in the others. A new store begins with the cache's public images.
extension ImageStore {
    /// The name of the link in a store's directory that leads to its cache.
    package static let cacheLink = "cache"
    /// The name of an optional link to another store of that cache, with whose images this one begins instead.
    package static let modelLink = "cache-model"

    /// Copies the cache's records, unless this store has had its own. A power loss costs only their names.
    func takeImagesOfCache() throws {
        guard let cache = self.paths.cache, !Files.exists(self.paths.records) else { return }
        let model = ImagePaths(root: Files.linkTarget("\(self.paths.root)/\(Self.modelLink)") ?? cache)
        let atWork = try self.beginIngest()
        defer { withExtendedLifetime(atWork) {} }
        // A kubelet lets any pod use an image that it has not pulled itself, even one that needs a pull Secret.
        let images = try ImageRecordFiles(paths: model).scan().index.records.filter { $0.sharedNames != nil }
        for directory in [self.paths.spares, self.paths.records] {
            try Files.makeDirectories(directory)
            for image in images {
                try JSONFile.write(image, to: "\(directory)/\(ImagePaths.recordName(image))", durable: false)
            }
        }
        try Files.remove(self.paths.stamp)
    }

    /// Lets later stores of the same cache begin with an image.
    func rememberInCache(_ record: ImageRecord) throws {
        guard let directory = self.paths.cache else { return }
        let opened = self.openedCache.withLock { $0 }
        let cache = try opened ?? ImageStore(directory: directory, clock: self.clock, logger: self.logger)
        self.openedCache.withLock { $0 = cache }
        try cache.change { $0.insert(record) }
    }

    /// Waits for the pulls and pushes in progress, whose content no record names yet, and holds up new ones during
    /// `body`.
    package func withoutIngests(_ body: () throws -> Void) throws {
        let lock = try Descriptor(path: self.paths.ingestLock, [.readWrite, .create])
        try lock.lockWaiting()
        try withExtendedLifetime(lock, body)
    }

    /// Keeps the cache of the store in a directory from being pruned during `body`, which may move its records.
    package static func withoutPruning(in directory: String, _ body: () throws -> Void) throws {
        try withExtendedLifetime(ImageStore(directory: directory).beginIngest(), body)
    }

    /// Removes from a cache all that none of its stores and none of their containers needs. Call it `withoutIngests`.
    /// - Parameter stores: the directories of all those stores.
    package func pruneCache(of stores: [String]) throws {
        let paths = stores.map(ImagePaths.init)
        let images = try paths.flatMap { try ImageRecordFiles(paths: $0).scan().index.images }
        let layers = try paths.flatMap { try Self.containers(beside: $0) }.flatMap(\.layers)
        let needed = Set(images.map(\.id))
        try self.change { index in
            for image in index.images where !needed.contains(image.id) { index.remove(image.id.description) }
        }
        try self.collectGarbage(layersInUse: Set(layers), keeping: images)
    }
}
