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
    }

    /// Registers an image whose content is all in the store: unpacks its layers, then adds it to the index. Blocks.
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
        let record = ImageRecord(
            id: parts.config,
            manifest: parts.manifest,
            tags: tags,
            digests: digests,
            size: try parts.blobs.reduce(0) { $0 + (try self.content.size(of: $1)) },
            layers: parts.layers.map(\.name),
            blobs: parts.blobs + (indexDigest.map { [$0] } ?? []),
            user: parts.configuration.config?.user ?? "",
            isPinned: origin == .archive,
            sharedNames: origin == .privateRegistry ? nil : names
        )
        try self.change { index in
            // The removal of another image may have collected parts that no index entry referred to yet.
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
}
