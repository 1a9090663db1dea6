internal import Documents
internal import Linux
package import Logging
internal import NIOCore
package import Transport

/// A registry that keeps its images in the node's store, so that a pushed image needs no pull. It implements the pull
/// and push workflows of the OCI distribution specification, without TLS and without authentication.
///
/// All its images have names below `localhost:PORT`, so that no push can replace an image of another registry.
package struct LocalRegistry: HTTPHandler {
    private static let ownHosts = ["localhost", "127.0.0.1"]

    private let store: ImageStore
    private let uploads: BlobUploads
    private let port: Int
    private let isAllowed: @Sendable (_ client: String) -> Bool
    private let logger: Logger

    /// - Parameter isAllowed: says whether the client at an IP address may use the registry.
    package init(_ store: ImageStore, port: Int, logger: Logger, isAllowed: @escaping @Sendable (String) -> Bool) {
        self.store = store
        self.uploads = BlobUploads(store)
        self.port = port
        self.isAllowed = isAllowed
        self.logger = logger
    }

    /// Returns the host and port in the names of the images of such a registry.
    package static func name(port: Int) -> String { "localhost:\(port)" }

    /// Serves at an IP address until the task is cancelled.
    package func run(at host: String) async throws {
        let server = try HTTPServer(addresses: [.tcp(host: host, port: self.port)], logger: self.logger, handler: self)
        try await race {
            try await server.run()
        } against: {
            while true {
                try await self.store.clock.tick(every: .seconds(60))
                self.uploads.discardIdle()
            }
        }
    }

    package func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
        response.limitStalls()
        do {
            try await self.answer(request, to: response)
        } catch {
            guard !(error is TransportError), !Task.isCancelled else { return }
            let code = (error as? RuntimeError)?.code ?? .internal
            // Clients ask for every blob before they push it.
            if code != .notFound {
                let metadata: Logger.Metadata = [LogKey.path: "\(request.head.path)", LogKey.error: "\(error)"]
                self.logger.warning("refused a request", metadata: metadata)
            }
            try? await Self.refuse(code, message: "\(error)", to: response)
        }
    }

    private func answer(_ request: HTTPServerRequest, to response: HTTPResponseWriter) async throws {
        // A web page can reach the loopback under a name of its own.
        guard Self.ownHosts.contains(request.head.authority.cut(at: ":").head),
            request.peer.remoteAddress.map(self.isAllowed) == true
        else { throw RuntimeError(.failedPrecondition, "this registry serves only its own machine, at localhost") }
        guard !["/v2", "/v2/"].contains(request.head.path) else {
            return try await response.respond(status: 200, headers: ["docker-distribution-api-version": "registry/2.0"])
        }
        guard let asked = RegistryRequest(path: request.head.path, registry: Self.name(port: self.port)) else {
            throw RuntimeError(.notFound, "no such endpoint, or an invalid name")
        }
        switch (request.head.method, asked.subject) {
        case ("HEAD", .blob(let digest)):
            try await self.uploads.continuePush(to: asked.reference.name)
            let headers: HTTPHeaders = ["content-length": "\(try self.reuse(digest))"]
            try await Self.describe(digest, status: 200, headers: headers, to: response)
        case ("GET", .blob(let digest)):
            try self.checkWasPushed(digest)
            try await ImageServer.send(try self.store.content.open(digest), to: response)
        case ("POST", .upload(nil)): try await self.beginUpload(asked, body: request.body, to: response)
        case ("PATCH", .upload(let id?)), ("PUT", .upload(let id?)):
            try await self.add(request.body, to: try self.uploads.resume(id), asked: asked, response: response)
        case ("DELETE", .upload(let id?)):
            self.uploads.discard(try self.uploads.resume(id))
            try await response.respond(status: 204)
        case ("HEAD", .manifest), ("GET", .manifest):
            try await self.sendManifest(asked.reference, withBody: request.head.method == "GET", to: response)
        case ("PUT", .manifest):
            let body = try await request.collectBody(upTo: ImageLimits.documentBytesMax)
            let digest = try await self.put(Array(body.readableBytesView), as: asked.reference)
            if asked.reference.digest == nil { self.uploads.endPush(to: asked.reference.name) }
            let headers: HTTPHeaders = ["location": asked.location(of: "manifests/\(digest)")]
            try await Self.describe(digest, status: 201, headers: headers, to: response)
        default: throw RuntimeError(.unimplemented, "this registry does not support \(request.head.method) here")
        }
    }

    /// Throws unless a client has sent a blob, lately or as part of an image. The store's other blobs may be those of
    /// private images, whose digests are no secret.
    private func checkWasPushed(_ digest: ImageDigest) throws {
        if self.uploads.hasReceived(digest) { return }
        guard try self.store.index().records.contains(where: { $0.pushedBlobs?.contains(digest) == true }) else {
            throw RuntimeError(.notFound, "\(digest) has not been pushed")
        }
    }

    // MARK: Blobs

    /// Lets a push leave out a blob of an earlier one, even if that image is removed meanwhile. Returns its size.
    private func reuse(_ digest: ImageDigest) throws -> Int64 {
        try self.checkWasPushed(digest)
        self.uploads.didReceive(digest)
        return try self.store.content.size(of: digest)
    }

    private func beginUpload(_ asked: RegistryRequest, body: HTTPBody, to response: HTTPResponseWriter) async throws {
        try await self.uploads.continuePush(to: asked.reference.name)
        // All repositories have the same blobs.
        if let digest = asked.digest(in: "mount"), (try? self.reuse(digest)) != nil {
            return try await Self.confirm(digest, asked: asked, to: response)
        }
        try await self.add(body, to: try await self.uploads.begin(), asked: asked, response: response)
    }

    /// Adds a body to an upload, which is complete if the request names its digest.
    private func add(
        _ body: HTTPBody,
        to upload: BlobUploads.Upload,
        asked: RegistryRequest,
        response: HTTPResponseWriter
    ) async throws {
        var upload = upload
        do {
            try await self.uploads.append(body, to: &upload)
            try await self.uploads.continuePush(to: asked.reference.name)
        } catch {
            self.uploads.discard(upload)
            throw error
        }
        if let digest = asked.digest(in: "digest") {
            try await self.uploads.finish(upload, as: digest)
            return try await Self.confirm(digest, asked: asked, to: response)
        }
        self.uploads.suspend(upload)
        let headers: HTTPHeaders = [
            "location": asked.location(of: "blobs/uploads/\(upload.id)"), "range": "0-\(max(0, upload.size - 1))",
            "docker-upload-uuid": upload.id,
        ]
        try await response.respond(status: 202, headers: headers)
    }

    // MARK: Manifests

    /// Stores a manifest or an index. With a tag, it becomes an image of the node.
    private func put(_ document: [UInt8], as reference: ImageReference) async throws -> ImageDigest {
        try reference.digest?.verify(ImageDigest(of: document))
        return try await self.store.ingest { [store = self.store] in
            try await BlockingWork.run {
                let outer = try store.content.store(document)
                self.uploads.didReceive(outer)
                // The manifests of an index are pushed by their digests, and most are for other machines.
                guard reference.digest == nil, let tag = reference.tagged else { return outer }
                let inspector = ImageInspector(store.workers)
                let inner = try store.resolve(outer, inspector: inspector) { part in
                    try self.checkWasPushed(part)
                    _ = try store.content.open(part)
                }
                let manifest = try inspector.manifest(inner, in: store.content)
                try manifest.checkIsImage(tag)
                _ = try store.register(
                    ImageParts(manifest: inner, known: manifest, in: store.content, inspector: inspector),
                    tags: [tag],
                    digests: ["\(reference.name)@\(outer)"],
                    indexDigest: outer == inner ? nil : outer,
                    origin: .push
                )
                return outer
            }
        }
    }

    private func sendManifest(_ reference: ImageReference, withBody: Bool, to response: HTTPResponseWriter) async throws
    {
        let name = reference.description
        guard let digest = try reference.digest ?? self.store.find(name)?.sharedNames?[name]?.digest else {
            throw RuntimeError(.notFound, "\(name) has not been pushed")
        }
        try self.checkWasPushed(digest)
        let (bytes, manifest) = try await BlockingWork.run { [store = self.store] in
            let bytes = try store.content.read(digest)
            return (bytes, try ImageInspector(store.workers).read(ImageManifest.self, from: bytes, name))
        }
        let usual = "application/vnd.oci.image.\(manifest.manifests == nil ? "manifest" : "index").v1+json"
        let headers: HTTPHeaders = [
            "content-type": manifest.mediaType ?? usual, "content-length": "\(bytes.count)",
            "docker-content-digest": digest.description,
        ]
        try await response.respond(status: 200, headers: headers, body: withBody ? ByteBuffer(bytes: bytes) : nil)
    }

    // MARK: Answers

    private static func confirm(_ blob: ImageDigest, asked: RegistryRequest, to response: HTTPResponseWriter)
        async throws
    {
        let headers: HTTPHeaders = ["location": asked.location(of: "blobs/\(blob)")]
        try await Self.describe(blob, status: 201, headers: headers, to: response)
    }

    private static func describe(
        _ digest: ImageDigest,
        status: Int,
        headers: HTTPHeaders,
        to response: HTTPResponseWriter
    ) async throws {
        var headers = headers
        headers.set("docker-content-digest", digest.description)
        try await response.respond(status: status, headers: headers)
    }

    /// Answers with one of the specification's "Error Codes".
    private static func refuse(_ code: RuntimeError.Code, message: String, to response: HTTPResponseWriter) async throws
    {
        let (status, name) =
            switch code {
            case .notFound: (404, "MANIFEST_UNKNOWN")
            case .corrupt, .invalidArgument: (400, "DIGEST_INVALID")
            case .failedPrecondition, .exhausted: (403, "DENIED")
            case .unimplemented: (405, "UNSUPPORTED")
            case .unavailable: (429, "TOOMANYREQUESTS")
            case .aborted, .alreadyExists, .deadlineExceeded, .internal: (500, "UNKNOWN")
            }
        let body: JSONValue = ["errors": [["code": .string(name), "message": .string(message)]]]
        let headers: HTTPHeaders = ["content-type": "application/json"]
        try await response.respond(status: status, headers: headers, body: ByteBuffer(bytes: body.encoded))
    }
}
