internal import Linux

/// The layout of the image store below its root directory.
struct ImagePaths: Sendable {
    let root: String
    /// The root of another store, in which this one keeps its blobs and layers; nil if it keeps them itself.
    let cache: String?

    /// Reads the link that leads to the cache.
    init(root: String) {
        self.root = root
        self.cache = Files.linkTarget("\(root)/\(ImageStore.cacheLink)")
    }

    /// The directory that has the blobs and layers.
    var contentRoot: String { self.cache ?? self.root }
    /// Content by its digest, as the OCI image layout has it.
    func blob(_ digest: ImageDigest) -> String { "\(self.blobs)/\(digest.hex)" }
    var blobs: String { self.contentRoot + "/blobs/sha256" }
    /// The directory of unpacked layers. Their names are short, because overlayfs options must fit in one page.
    var layers: String { self.contentRoot + "/layers" }
    static func name(_ chainID: ImageDigest) -> String { String(chainID.hex.prefix(24)) }
    static func isLayerName(_ name: String) -> Bool {
        name.utf8.count == 24 && name.utf8.allSatisfy { (0x30...0x39).contains($0) || (0x61...0x66).contains($0) }
    }
    /// The ingest directory for content being downloaded or unpacked; empty when idle.
    var ingest: String { self.contentRoot + "/ingest" }
    /// The lock file on which every pull or import in progress holds a shared lock.
    var ingestLock: String { self.contentRoot + "/ingest.lock" }
    /// The directory of the images' records.
    var records: String { self.root + "/records" }
    /// The directory of their spare copies.
    var spares: String { self.root + "/spares" }
    /// `ID.json` for an image's first manifest, which is all that earlier versions read, and `ID.2.json` for a twin.
    static func recordName(_ record: ImageRecord) -> String {
        record.id.hex + (record.twinNumber.map { ".\($0)" } ?? "") + ".json"
    }
    static func id(ofRecord name: String) -> ImageDigest? {
        name.hasSuffix(".json") ? ImageDigest("sha256:\(name.prefix { $0 != "." })") : nil
    }
    /// An empty file that readers make and that every change of the records removes, which needs no space.
    var stamp: String { self.root + "/stamp" }
    /// A file that reserves space for rewriting a record when the disk is full.
    var reserve: String { self.root + "/reserve" }
    /// The lock file that any process holds while it changes the records.
    var lock: String { self.root + "/lock" }
}
