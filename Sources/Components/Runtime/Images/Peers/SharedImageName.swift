/// An image name that every pod of the cluster may use, because no credentials were needed to get the image.
struct SharedImageName: Codable, Hashable, Sendable {
    /// The digest of the manifest or index that the name means.
    var digest: ImageDigest
    /// True if the node has the name from an import or a registry, and false if it has it from another node.
    var isOriginal: Bool
}
