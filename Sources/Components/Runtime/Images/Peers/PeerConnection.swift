internal import Logging
internal import NIOCore
internal import Transport

/// Fetches from the `ImageServer` of one other node.
final class PeerConnection: BlobSource {
    /// The average rate below which a download is given up, so that a node cannot hold up a pull by trickling bytes.
    private static let bytesPerSecondMin: Int64 = 128 << 10
    private static let manifestBytesMax = 4 << 20

    let node: ImagePeer
    private let settings: ImagePeers
    private let client: HTTPClient

    init(to node: ImagePeer, settings: ImagePeers, logger: Logger) throws {
        var tls = settings.tls
        tls.serverName = node.name
        var options = HTTPClientOptions()
        // A connection for each layer is faster than streams that share one.
        options.version = .http1
        options.connectTimeout = settings.searchTimeout
        self.node = node
        self.settings = settings
        self.client = try HTTPClient(endpoint: node.endpoint, tls: tls, options: options, logger: logger)
    }

    /// Asks the node for a name or for blobs. A node that does not share images has nothing.
    func search(_ search: ImageSearch) async throws -> ImageSearch.Answer {
        let response = try await self.client.execute(
            HTTPRequestHead(method: "POST", path: ImageSearch.path),
            body: ByteBuffer(bytes: try JSONFile.encode(search)),
            timeout: self.settings.searchTimeout
        )
        if response.status == 403 || response.status == 404 { return ImageSearch.Answer() }
        let body = try await Self.body(of: response).collect(upTo: ImageSearch.bytesMax)
        return try JSONFile.decode(ImageSearch.Answer.self, from: Array(body.readableBytesView), "search result")
    }

    /// Fetches a manifest or an index, and verifies it.
    func manifest(_ digest: ImageDigest) async throws -> [UInt8] {
        let body = try await self.get(digest, timeout: self.settings.idleTimeout)
        let bytes = Array(try await body.collect(upTo: Self.manifestBytesMax).readableBytesView)
        try digest.verify(ImageDigest(of: bytes))
        return bytes
    }

    /// Requests the whole blob, since a download from a node is never resumed.
    func blob(_ digest: ImageDigest, size: Int64, from offset: Int64) async throws -> (body: HTTPBody, isPart: Bool) {
        let seconds = min(max(0, size) / Self.bytesPerSecondMin, 3600)
        return (try await self.get(digest, timeout: self.settings.idleTimeout * 2 + .seconds(seconds)), false)
    }

    func shutdown() async { await self.client.shutdown() }

    private func get(_ digest: ImageDigest, timeout: Duration) async throws -> HTTPBody {
        let path = ImageSearch.blobsPath + ImageSearch.key(of: digest, for: self.settings.nodeName)
        let head = HTTPRequestHead(method: "GET", path: path)
        return try Self.body(of: try await self.client.execute(head, timeout: timeout))
    }

    private static func body(of response: HTTPClientResponse) throws -> HTTPBody {
        guard response.status == 200 else {
            throw RuntimeError(.unavailable, "the node returned status \(response.status)")
        }
        return response.body
    }
}
