internal import Transport

/// A server from which blobs are downloaded: a registry's host, or another node.
protocol BlobSource: Sendable {
    /// Requests a blob of `size` bytes from `offset` on. `isPart` is false if the server sends the whole blob instead.
    /// The caller must enforce an idle timeout.
    func blob(_ digest: ImageDigest, size: Int64, from offset: Int64) async throws -> (body: HTTPBody, isPart: Bool)
}
