/// One manifest of an image that is complete: content, unpacked layers and names.
package struct ImageRecord: Codable, Sendable, Hashable {
    /// The digest of the configuration, which CRI calls the image's id.
    package var id: ImageDigest
    /// The digest of the manifest.
    package var manifest: ImageDigest
    /// `docker.io/library/nginx:latest`
    package var tags: [String]
    /// `docker.io/library/nginx@sha256:…`
    package var digests: [String]
    /// Bytes of configuration and compressed layers.
    package var size: Int64
    /// The names of the unpacked layers, lowest first.
    package var layers: [String]
    /// Digests of everything the image needs.
    package var blobs: [ImageDigest]
    /// The user that the image names, if it names one.
    package var user: String
    /// True if garbage collection keeps the image. It can still be removed explicitly.
    package var isPinned: Bool
    /// The tags and digests that other nodes may resolve; nil if the image has never had any.
    var sharedNames: [String: SharedImageName]?
    /// The blobs that were pushed to the local registry, which gives out no others; nil if there never were any.
    var pushedBlobs: [ImageDigest]?
    /// Its place among the manifests with this ID, by their arrival; nil for the first.
    var twinNumber: Int?

    /// The blobs that no other node may fetch: a private image's documents, whose digests the API shows, and which
    /// lead to all the rest.
    var privateBlobs: [ImageDigest] {
        guard self.sharedNames == nil else { return [] }
        return [self.id, self.manifest] + self.digests.compactMap { ImageReference($0)?.digest }
    }

    /// True if the record was rebuilt from the image's content, which does not tell its names.
    package var hasLostItsNames: Bool { self.tags.isEmpty && self.digests.isEmpty && !self.isPinned }

    /// The number of blobs that are kept for a manifest, to which any number of indexes can lead.
    private static let blobsMax = 4 * ImageLimits.layersMax

    /// Throws unless the record is small and well-formed.
    func check() throws {
        try ImageLimits.check(line: self.user, in: "User")
        try ImageLimits.check(self.layers.count, atMost: ImageLimits.layersMax, of: "layers")
        try ImageLimits.check(self.blobs.count, atMost: Self.blobsMax, of: "blobs")
        try ImageLimits.check(max(self.tags.count, self.digests.count), atMost: ImageLimits.namesMax, of: "names")
        for name in self.tags + self.digests { try ImageLimits.check(line: name, in: "a name") }
        guard self.layers.allSatisfy(ImagePaths.isLayerName) else {
            throw RuntimeError(.corrupt, "an invalid name of a layer")
        }
    }

    /// Adds the names and blobs of another record of the same image.
    mutating func absorb(_ other: ImageRecord) {
        self.tags = (self.tags + other.tags).distinct
        self.digests = (self.digests + other.digests).distinct
        self.blobs += other.blobs.filter { !self.blobs.contains($0) }
        self.isPinned = self.isPinned || other.isPinned
        if let shared = other.sharedNames { self.sharedNames = (self.sharedNames ?? [:]).merging(shared) { $1 } }
        let pushed = Set((self.pushedBlobs ?? []) + (other.pushedBlobs ?? []))
        self.pushedBlobs = pushed.isEmpty ? nil : self.blobs.filter(pushed.contains)
    }

    /// Keeps the oldest and the newest names and blobs. Whoever pulls an image under ever new names can then neither
    /// displace those of an import, nor keep others from pulling it.
    mutating func dropExcessNames() {
        let tags = self.tags.excess(over: ImageLimits.namesMax)
        let digests = self.digests.excess(over: ImageLimits.namesMax)
        self.untag(Array(self.tags[tags]))
        for name in self.digests[digests] { self.sharedNames?[name] = nil }
        // Without its name, a private image's manifest would no longer be withheld from other nodes.
        let unnamed = Set(self.digests[digests].compactMap { ImageReference($0)?.digest })
        self.digests.removeSubrange(digests)
        if !unnamed.isEmpty {
            let named = [self.manifest] + self.digests.compactMap { ImageReference($0)?.digest }
            self.blobs.removeAll(where: unnamed.subtracting(named).contains)
        }
        self.blobs.removeSubrange(self.blobs.excess(over: Self.blobsMax))
        self.pushedBlobs = self.pushedBlobs?.filter(self.blobs.contains)
    }

    /// Removes tags from the image.
    mutating func untag(_ tags: [String]) {
        self.tags.removeAll(where: tags.contains)
        for tag in tags { self.sharedNames?[tag] = nil }
    }
}

extension Array {
    /// The places of the elements in the middle that are beyond a limit.
    func excess(over limit: Int) -> Range<Int> { self.count > limit ? (limit / 2)..<(self.count - limit / 2) : 0..<0 }
}
