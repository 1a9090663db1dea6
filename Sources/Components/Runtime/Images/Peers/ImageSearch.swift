/// The body of `POST /images/search`, by which a node asks another for a name or for blobs.
struct ImageSearch: Codable, Sendable {
    /// The body of the response.
    struct Answer: Codable, Sendable {
        /// The image that the name means; nil if the node does not share it.
        var name: SharedImageName?
        /// The keys of the blobs that the node serves.
        var keys: [String] = []
    }

    static let path = "/images/search"
    /// The path below which blobs are served by their keys.
    static let blobsPath = "/images/blobs/"
    /// The limit on a request's and a response's body.
    static let bytesMax = 64 << 10
    /// The number of keys that fit into that limit with room to spare.
    static let keysMax = 512

    /// The platform of the asking node. A tag may mean another image on another platform.
    var platform = ImagePlatform.current
    /// A name with a tag or with a digest.
    var name: String?
    var keys: [String] = []

    /// Returns the key by which a node asks for a blob. Knowing a layer's digest is what entitles a node to a private
    /// layer, so the key does not reveal the digest, and is of no use to any other node.
    static func key(of digest: ImageDigest, for node: String) -> String {
        ImageDigest(of: Array("\(digest) \(node)".utf8)).hex
    }
}
