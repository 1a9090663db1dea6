internal import Linux
package import Logging
internal import NIOCore
package import Transport

/// Serves a store's images to the other nodes of the cluster. The kubelet's server authenticates them.
package struct ImageServer: Sendable {
    private static let chunkBytes = 256 << 10

    private let store: ImageStore
    private let logger: Logger

    package init(_ store: ImageStore, logger: Logger) {
        self.store = store
        self.logger = logger
    }

    /// Answers a request below `/images` from the node that has the given name.
    package func answer(_ request: HTTPServerRequest, from node: String, to response: HTTPResponseWriter) async throws {
        response.limitStalls()
        let method = request.head.method
        let path = request.head.path
        do {
            if method == "POST", path == ImageSearch.path {
                let body = try await request.collectBody(upTo: ImageSearch.bytesMax)
                let search = try JSONFile.decode(ImageSearch.self, from: Array(body.readableBytesView), "image search")
                let answer = try JSONFile.encode(try self.answer(search, from: node))
                return try await response.respond(status: 200, body: ByteBuffer(bytes: answer))
            }
            guard method == "GET", path.hasPrefix(ImageSearch.blobsPath),
                let digest = try self.blobs(for: node)[String(path.dropFirst(ImageSearch.blobsPath.count))]
            else { return try await response.respond(status: 404) }
            try await Self.send(try Descriptor(path: self.store.paths.blob(digest), .readOnly), to: response)
        } catch  where !(error is TransportError) && !Task.isCancelled {
            self.logger.warning(
                "failed to serve an image",
                metadata: [LogKey.node: "\(node)", LogKey.error: "\(error)"]
            )
            throw error
        }
    }

    private func answer(_ search: ImageSearch, from node: String) throws -> ImageSearch.Answer {
        var answer = ImageSearch.Answer()
        if let name = search.name, search.platform.runs(on: .current) {
            answer.name = try self.store.index().records.lazy.compactMap { $0.sharedNames?[name] }.first
        }
        guard !search.keys.isEmpty else { return answer }
        let blobs = try self.blobs(for: node)
        answer.keys = search.keys.filter { blobs[$0] != nil }
        return answer
    }

    /// The blobs that other nodes may fetch, by their keys for one node.
    private func blobs(for node: String) throws -> [String: ImageDigest] {
        let records = try self.store.index().records
        // Any manifest can list any blob of the store as a layer, so another record does not make a blob public. The
        // exception is a twin that is shared: whoever has brought it had the configuration.
        let withheld = Set(records.flatMap(\.privateBlobs))
            .subtracting(records.filter { $0.sharedNames != nil }.map(\.id))
        let digests = Set(records.flatMap(\.blobs)).subtracting(withheld)
        return Dictionary(digests.map { (ImageSearch.key(of: $0, for: node), $0) }) { first, _ in first }
    }

    /// Answers with a whole file.
    static func send(_ file: Descriptor, to response: HTTPResponseWriter) async throws {
        try await response.sendHead(status: 200, headers: ["content-length": "\(try file.size())"])
        while true {
            let chunk = try await BlockingWork.run {
                var chunk = ByteBuffer()
                try chunk.writeWithUnsafeMutableBytes(minimumWritableBytes: Self.chunkBytes) { try file.read(into: $0) }
                return chunk
            }
            guard chunk.readableBytes > 0 else { return try await response.finish() }
            try await response.write(chunk)
        }
    }
}
