internal import Linux

extension ImageStore {
    /// The way in which a node has got an image, which decides what it tells other nodes.
    enum Origin {
        /// An import. The image is pinned, because no registry may have it.
        case archive
        /// A push to the node's own registry. The image is pinned, too.
        case push
        /// A pull without credentials.
        case registry
        /// A pull with credentials. Its names are not shared, so that each pod has to satisfy the registry.
        case privateRegistry
        case node
        /// A repair. The image keeps its names.
        case store
    }

    /// Registers an image whose content is all in the store: unpacks its layers, then writes its record. Blocks.
    func register(
        _ parts: ImageParts,
        tags: [String],
        digests: [String],
        indexDigest: ImageDigest? = nil,
        origin: Origin
    ) throws -> ImageRecord {
        for layer in parts.layers { try self.layers.unpack(layer) }
        let name = SharedImageName(digest: indexDigest ?? parts.manifest, isOriginal: origin != .node)
        var names = Dictionary((tags + digests).map { ($0, name) }) { first, _ in first }
        // For a twin's tags, other nodes get the manifest whose layers this one can give them.
        if let first = parts.firstManifest {
            for tag in tags { names[tag]?.digest = first }
        }
        var record = try self.makeRecord(of: parts)
        record.tags = tags.distinct
        record.digests = digests
        record.blobs += indexDigest.map { [$0] } ?? []
        record.isPinned = origin == .archive || origin == .push
        record.sharedNames = origin == .privateRegistry || origin == .store ? nil : names
        record.pushedBlobs = origin == .push ? record.blobs : nil
        try self.insert(record)
        self.layers.forget(record.layers)
        // The names of pushed images have the port of one cluster's registry.
        if origin != .push, origin != .store { try self.rememberInCache(record) }
        return try self.find(parts.config.description) ?? record
    }

    /// Gives an image a further name, and pins it as an import does. It may be the image of another store with the same
    /// cache. Blocks.
    /// - Parameter former: a tag that the image loses.
    package func tag(_ image: ImageRecord, as name: String, insteadOf former: String? = nil) throws {
        guard let reference = ImageReference(name), reference.digest == nil, let tag = reference.tagged else {
            throw RuntimeError(.invalidArgument, "\(name) is not an image's name with at most a tag")
        }
        var record = image
        record.tags = [tag]
        record.digests = ["\(reference.name)@\(image.manifest)"]
        record.isPinned = true
        let shared = SharedImageName(digest: image.manifest, isOriginal: true)
        // An image that needed credentials stays private under any name.
        if image.sharedNames != nil {
            record.sharedNames = Dictionary(uniqueKeysWithValues: (record.tags + record.digests).map { ($0, shared) })
        }
        try self.insert(record)
        try self.rememberInCache(record)
        guard let former = former.flatMap({ ImageReference($0) }), former.digest == nil, former != reference else {
            return
        }
        try self.change { index in
            guard index[image.id]?.tags.contains(former.description) == true else { return }
            index.remove(former.description)
        }
    }

    /// True if the store has all blobs and layers of an image.
    package func hasContent(of image: ImageRecord) -> Bool {
        image.blobs.allSatisfy(self.content.contains) && self.layerDirectories(image).allSatisfy(Files.exists)
    }

    private func insert(_ record: ImageRecord) throws {
        try self.change { index in
            // The removal of another image may have collected parts that no record referred to yet.
            guard self.hasContent(of: record) else {
                throw RuntimeError(.aborted, "blobs or layers of \(record.manifest) were removed concurrently")
            }
            index.insert(record)
        }
    }

    /// Returns the record of an image without names.
    func makeRecord(of parts: ImageParts) throws -> ImageRecord {
        ImageRecord(
            id: parts.config,
            manifest: parts.manifest,
            tags: [],
            digests: [],
            size: try parts.blobs.reduce(0) { $0 + (try self.content.size(of: $1)) },
            layers: parts.layers.map(\.name),
            blobs: parts.blobs,
            user: parts.user,
            isPinned: false
        )
    }
}
