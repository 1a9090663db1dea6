internal import Archives
internal import Linux
internal import Synchronization

/// Unpacked layers, one directory each, named by chain id (OCI image specification, "Layer ChainID"). They never
/// change, so each is measured once. State: `Mutex`.
final class LayerStore: Sendable {
    /// A layer of an image, on those below it.
    struct Layer: Sendable {
        var blob: ImageDigest
        /// The digest of the uncompressed content.
        var diffID: ImageDigest
        /// The digest that identifies this layer together with all layers below it.
        var chainID: ImageDigest
        /// The names of the layers below, topmost first.
        var below: [String]

        var name: String { ImagePaths.name(self.chainID) }
    }

    private let paths: ImagePaths
    private let usages = Mutex<[String: DirectoryUsage]>([:])
    private let unclaimedNames = Mutex<Set<String>>([])

    init(paths: ImagePaths) { self.paths = paths }

    /// The layers of an image, lowest first, with the names that follow from their order.
    static func chain(_ layers: [(blob: ImageDigest, diffID: ImageDigest)]) -> [Layer] {
        var last: Layer?
        return layers.map { layer in
            let chainID = last.map { ImageDigest(of: Array("\($0.chainID) \(layer.diffID)".utf8)) } ?? layer.diffID
            let below = last.map { [$0.name] + $0.below } ?? []
            let next = Layer(blob: layer.blob, diffID: layer.diffID, chainID: chainID, below: below)
            last = next
            return next
        }
    }

    /// The directory overlayfs stacks.
    func directory(_ name: String) -> String { "\(self.paths.layers)/\(name)" }

    /// The layers that this process has unpacked for images that are not registered yet.
    var unclaimed: Set<String> { self.unclaimedNames.withLock { $0 } }

    /// Removes layers from `unclaimed`, because an image now refers to them or they were deleted.
    func forget(_ names: [String]) { self.unclaimedNames.withLock { $0.subtract(names) } }

    func contains(_ layer: Layer) -> Bool { Files.exists(self.directory(layer.name)) }

    /// Unpacks a layer unless it is already unpacked. The layers below must be in place. Blocks.
    func unpack(_ layer: Layer) throws {
        if self.contains(layer) { return }
        try self.place(try self.extract(layer) { try ArchiveReader(path: self.paths.blob(layer.blob)) }, as: layer)
    }

    /// A layer's content that is not in its place yet.
    struct Unpacked: Sendable {
        fileprivate var directory: String
        fileprivate var undescribed: TextSet
    }

    /// Unpacks a layer into a temporary directory. The caller must `place` or `discard` the result. Blocks.
    func extract(_ layer: Layer, _ open: () throws -> ArchiveReader) throws -> Unpacked {
        let temporary = "\(self.paths.ingest)/layer-\(RandomID.make())"
        try Files.makeDirectories(temporary)
        do {
            try Files.setMode(temporary, 0o755)
            let content = try LayerExtractor.extract(try open(), to: temporary)
            guard content.diffID == layer.diffID else {
                throw RuntimeError(
                    .corrupt,
                    "layer \(layer.blob) has the diff ID \(content.diffID) instead of \(layer.diffID)"
                )
            }
            return Unpacked(directory: temporary, undescribed: content.undescribed)
        } catch {
            try? Files.removeTree(temporary)
            throw error
        }
    }

    /// Moves an unpacked layer into place. The layers below must be in place already. Blocks.
    func place(_ unpacked: Unpacked, as layer: Layer) throws {
        do {
            let below = layer.below.map(self.directory)
            try TreeWriter.inherit(unpacked.undescribed, in: unpacked.directory, from: below)
            try Files.rename(unpacked.directory, to: self.directory(layer.name))
            self.unclaimedNames.withLock { _ = $0.insert(layer.name) }
        } catch {
            self.discard(unpacked)
            // Somebody else may have unpacked the same layer meanwhile.
            if self.contains(layer) { return }
            throw error
        }
    }

    func discard(_ unpacked: Unpacked) { try? Files.removeTree(unpacked.directory) }

    /// The disk usage of all unpacked layers. Blocks, for long only on the first call.
    func usage() throws -> DirectoryUsage {
        let names = try Files.names(in: self.paths.layers)
        let known = self.usages.withLock { $0 }
        let usages = Dictionary(
            uniqueKeysWithValues: names.map { name in
                (name, known[name] ?? DirectoryUsage.of(self.directory(name)))
            }
        )
        self.usages.withLock { $0 = usages }
        return usages.values.reduce(into: DirectoryUsage()) {
            $0.bytes += $1.bytes
            $0.inodes += $1.inodes
        }
    }
}
