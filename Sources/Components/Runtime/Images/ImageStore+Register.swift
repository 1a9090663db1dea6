internal import Linux

extension ImageStore {
    /// Registers an image whose content is all in the store: unpacks its layers, then adds it to the index. Blocks.
    func register(
        _ parts: ImageParts,
        tags: [String],
        digests: [String],
        indexDigest: ImageDigest? = nil,
        isPinned: Bool = false
    ) throws -> ImageRecord {
        for layer in parts.layers { try self.layers.unpack(layer) }
        let record = ImageRecord(
            id: parts.config,
            manifest: parts.manifest,
            tags: tags,
            digests: digests,
            size: try parts.blobs.reduce(0) { $0 + (try self.content.size(of: $1)) },
            layers: parts.layers.map(\.name),
            blobs: parts.blobs + (indexDigest.map { [$0] } ?? []),
            user: parts.configuration.config?.user ?? "",
            isPinned: isPinned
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
