internal import Linux

/// An image's parts according to its manifest and config; both are in the store.
struct ImageParts {
    let manifest: ImageDigest
    let config: ImageDigest
    let configuration: ImageConfiguration
    let layers: [LayerStore.Layer]

    /// Reads and compares the documents.
    init(manifest digest: ImageDigest, in content: ContentStore) throws {
        let bytes = try content.read(digest)
        let manifest = try JSONFile.decode(ImageManifest.self, from: bytes, "manifest \(digest)")
        guard let config = manifest.config, let layers = manifest.layers else {
            throw RuntimeError(.corrupt, "manifest \(digest) has no configuration or no layers")
        }
        let what = "configuration \(config.digest)"
        self.configuration = try JSONFile.decode(
            ImageConfiguration.self,
            from: try content.read(config.digest),
            what
        )
        let diffIDs = self.configuration.rootfs.diffIDs
        guard diffIDs.count == layers.count else {
            throw RuntimeError(.corrupt, "manifest \(digest) has \(layers.count) layers, its image \(diffIDs.count)")
        }
        self.manifest = digest
        self.config = config.digest
        self.layers = LayerStore.chain(zip(layers, diffIDs).map { (blob: $0.digest, diffID: $1) })
    }

    /// Digests of all content.
    var blobs: [ImageDigest] { [self.manifest, self.config] + self.layers.map(\.blob) }
}
