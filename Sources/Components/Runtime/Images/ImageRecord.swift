/// An image that is complete: content, unpacked layers and names.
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

    /// The blobs that no other node may fetch: a private image's documents, whose digests the API shows, and which
    /// lead to all the rest.
    var privateBlobs: [ImageDigest] {
        guard self.sharedNames == nil else { return [] }
        return [self.id, self.manifest] + self.digests.compactMap { ImageReference($0)?.digest }
    }

    /// Removes tags from the image.
    mutating func untag(_ tags: [String]) {
        self.tags.removeAll(where: tags.contains)
        for tag in tags { self.sharedNames?[tag] = nil }
    }
}
