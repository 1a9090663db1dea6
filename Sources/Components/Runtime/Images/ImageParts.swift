/// An image's parts according to its manifest and config; both are in the store.
struct ImageParts {
    let manifest: ImageDigest
    let config: ImageDigest
    /// The configuration's `User`.
    let user: String
    let layers: [LayerStore.Layer]
    /// For a pulled twin, its image's first manifest, whose unpacked layers it uses instead of blobs of its own.
    var firstManifest: ImageDigest?

    /// Has the documents inspected, and compares them. Blocks.
    /// - Parameter manifest: the manifest with that digest, if it has been inspected already.
    init(
        manifest digest: ImageDigest,
        known manifest: ImageManifest? = nil,
        in content: ContentStore,
        inspector: ImageInspector
    ) throws {
        let manifest = try manifest ?? inspector.manifest(digest, in: content)
        guard let config = manifest.config, let layers = manifest.layers else {
            throw RuntimeError(.corrupt, "manifest \(digest) has no configuration or no layers")
        }
        let bytes = try content.read(config.digest)
        let configuration = try inspector.read(ImageConfiguration.self, from: bytes, "configuration \(config.digest)")
        let diffIDs = configuration.rootfs.diffIDs
        guard diffIDs.count == layers.count else {
            throw RuntimeError(.corrupt, "manifest \(digest) has \(layers.count) layers, its image \(diffIDs.count)")
        }
        self.manifest = digest
        self.config = config.digest
        self.user = configuration.config?.user ?? ""
        self.layers = LayerStore.chain(zip(layers, diffIDs).map { (blob: $0.digest, diffID: $1) })
    }

    /// Digests of all content.
    var blobs: [ImageDigest] {
        [self.manifest, self.config] + (self.firstManifest == nil ? self.layers.map(\.blob) : [])
    }
}
