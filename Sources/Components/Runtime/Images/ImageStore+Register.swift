internal import Linux

extension ImageStore {
    /// The way in which a node has got an image, which decides what it tells other nodes.
    enum Origin {
        /// An import. The image is pinned, because no registry may have it.
        case archive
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
        let names = Dictionary((tags + digests).map { ($0, name) }) { first, _ in first }
        var record = try self.makeRecord(of: parts)
        record.tags = tags.distinct
        record.digests = digests
        record.blobs += indexDigest.map { [$0] } ?? []
        record.isPinned = origin == .archive
        record.sharedNames = origin == .privateRegistry || origin == .store ? nil : names
        try self.change { index in
            // The removal of another image may have collected parts that no record referred to yet.
            let isWhole =
                record.blobs.allSatisfy(self.content.contains)
                && self.layerDirectories(record).allSatisfy(Files.exists)
            guard isWhole else {
                throw RuntimeError(.aborted, "blobs or layers of \(parts.manifest) were removed concurrently")
            }
            index.insert(record)
        }
        self.layers.forget(record.layers)
        return try self.find(parts.config.description) ?? record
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
