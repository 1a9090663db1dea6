/// The layout of the image store below its root directory.
struct ImagePaths: Sendable {
    let root: String

    /// Content by its digest, as the OCI image layout has it.
    func blob(_ digest: ImageDigest) -> String { "\(self.root)/blobs/sha256/\(digest.hex)" }
    var blobs: String { self.root + "/blobs/sha256" }
    /// Unpacked layers. Overlayfs takes all their paths in one page of options, so they are short.
    var layers: String { self.root + "/layers" }
    static func name(_ chainID: ImageDigest) -> String { String(chainID.hex.prefix(24)) }
    /// The ingest directory for content being downloaded or unpacked; empty when idle.
    var ingest: String { self.root + "/ingest" }
    /// Shared by all who are at work there.
    var ingestLock: String { self.root + "/ingest.lock" }
    /// The names of images.
    var index: String { self.root + "/images.json" }
    /// Room for a new index when the disk is full.
    var reserve: String { self.root + "/reserve" }
    /// Held while the index changes, by whichever process.
    var lock: String { self.root + "/lock" }
}
