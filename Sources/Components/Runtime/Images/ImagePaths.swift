/// The layout of the image store below its root directory.
struct ImagePaths: Sendable {
    let root: String

    /// Content by its digest, as the OCI image layout has it.
    func blob(_ digest: ImageDigest) -> String { "\(self.root)/blobs/sha256/\(digest.hex)" }
    var blobs: String { self.root + "/blobs/sha256" }
    /// The directory of unpacked layers. Their names are short, because overlayfs options must fit in one page.
    var layers: String { self.root + "/layers" }
    static func name(_ chainID: ImageDigest) -> String { String(chainID.hex.prefix(24)) }
    /// The ingest directory for content being downloaded or unpacked; empty when idle.
    var ingest: String { self.root + "/ingest" }
    /// The lock file on which every pull or import in progress holds a shared lock.
    var ingestLock: String { self.root + "/ingest.lock" }
    /// The index file, which lists the images and their names.
    var index: String { self.root + "/images.json" }
    /// A file that reserves space for rewriting the index when the disk is full.
    var reserve: String { self.root + "/reserve" }
    /// The lock file that any process holds while it changes the index.
    var lock: String { self.root + "/lock" }
}
