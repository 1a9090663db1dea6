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
    private let workers: ImageWorkers
    private let usages = Mutex<[String: DirectoryUsage]>([:])
    private let unclaimedNames = Mutex<Set<String>>([])

    init(paths: ImagePaths, workers: ImageWorkers) {
        self.paths = paths
        self.workers = workers
    }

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
    func unpack(_ layer: Layer, cancellation: ImageWorkers.Cancellation? = nil) throws {
        if self.contains(layer) { return }
        let blob = try ContentStore(paths: self.paths).open(layer.blob)
        try self.place(try self.extract(layer, cancellation: cancellation) { try blob.read(into: $0) }, as: layer)
    }

    /// A layer's content that is not in its place yet.
    struct Unpacked: Sendable {
        fileprivate var directory: String
        fileprivate var undescribed: TextSet
    }

    /// Has a worker unpack a layer into a temporary directory. The caller must `place` or `discard` the result. Blocks.
    /// - Parameter read: fills a buffer with the layer's next bytes and returns their number, or 0 at the end.
    func extract(
        _ layer: Layer,
        cancellation: ImageWorkers.Cancellation?,
        read: (UnsafeMutableRawBufferPointer) throws -> Int
    ) throws -> Unpacked {
        let temporary = "\(self.paths.ingest)/layer-\(RandomID.make())"
        try Files.makeDirectories(temporary)
        do {
            try Files.setMode(temporary, 0o755)
            let content = try self.workers.unpack(
                WorkerJob.Unpacking(kind: .layer, name: "layer \(layer.blob)", directory: temporary),
                returning: LayerExtractor.Content.self,
                cancellation: cancellation,
                read: read
            )
            guard content.diffID == layer.diffID else {
                throw RuntimeError(
                    .corrupt,
                    "layer \(layer.blob) has the diff ID \(content.diffID) instead of \(layer.diffID)"
                )
            }
            return Unpacked(directory: temporary, undescribed: TextSet(content.undescribed))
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
