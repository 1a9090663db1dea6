internal import Crypto
internal import Linux
internal import NIOCore
internal import Synchronization
internal import Transport

/// The blobs that clients are pushing, each in one or more requests. State: `Mutex`.
final class BlobUploads: Sendable {
    /// A blob that is not complete yet. One request at a time has it.
    struct Upload: Sendable {
        let id: String
        fileprivate let file: Descriptor
        /// The store's ingest lock, without which the file could be swept away between two requests.
        fileprivate let lock: Descriptor
        fileprivate var hash = SHA256()
        fileprivate(set) var size: Int64 = 0
        fileprivate var lastUse: Instant
    }

    private static let uploadsMax = 64
    private static let receivedMax = 4096
    private static let idleTimeout = Duration.seconds(60)

    private let store: ImageStore
    private let waiting = Mutex<[String: Upload]>([:])
    /// The ingest lock of each push in progress, by its repository.
    private let pushes = Mutex<[String: (lock: Descriptor, lastUse: Instant)]>([:])
    /// The latest blobs and manifests that clients have sent, with the oldest first.
    private let received = Mutex<[ImageDigest]>([])

    init(_ store: ImageStore) { self.store = store }

    private func path(_ id: String) -> String { "\(self.store.paths.ingest)/push-\(id)" }

    /// Keeps the store from being pruned until `endPush`, since no image has a push's blobs before its last request.
    func continuePush(to repository: String) async throws {
        let lock = try await BlockingWork.run { try self.store.beginIngest() }
        self.pushes.withLock { pushes in
            guard pushes.count < Self.uploadsMax || pushes[repository] != nil else { return }
            pushes[repository] = (lock, self.store.clock.steady())
        }
    }

    func endPush(to repository: String) { self.pushes.withLock { $0[repository] = nil } }

    /// Notes that a client has sent the content that has a digest.
    func didReceive(_ digest: ImageDigest) {
        self.received.withLock { $0 = $0.filter { $0 != digest }.suffix(Self.receivedMax - 1) + [digest] }
    }

    func hasReceived(_ digest: ImageDigest) -> Bool { self.received.withLock { $0.contains(digest) } }

    /// Begins an upload, which the caller must `finish`, `suspend` or `discard`.
    func begin() async throws -> Upload {
        guard self.waiting.withLock({ $0.count }) < Self.uploadsMax else {
            throw RuntimeError(.unavailable, "\(Self.uploadsMax) uploads are in progress: try again in a minute")
        }
        return try await BlockingWork.run {
            let id = RandomID.make()
            let lock = try self.store.beginIngest()
            let file = try Descriptor(path: self.path(id), [.writeOnly, .create, .exclusive])
            return Upload(id: id, file: file, lock: lock, lastUse: self.store.clock.steady())
        }
    }

    /// Returns a suspended upload, for which the same holds.
    func resume(_ id: String) throws -> Upload {
        guard let upload = self.waiting.withLock({ $0.removeValue(forKey: id) }) else {
            throw RuntimeError(.notFound, "there is no such upload")
        }
        return upload
    }

    /// Keeps an upload for the client's next request.
    func suspend(_ upload: Upload) {
        var upload = upload
        upload.lastUse = self.store.clock.steady()
        self.waiting.withLock { [upload] in $0[upload.id] = upload }
    }

    func discard(_ upload: Upload) { try? Files.remove(self.path(upload.id)) }

    /// Discards the uploads whose clients have gone.
    func discardIdle() {
        let limit = self.store.clock.steady() - Self.idleTimeout
        self.pushes.withLock { $0 = $0.filter { $0.value.lastUse >= limit } }
        let idle = self.waiting.withLock { waiting in
            waiting.values.filter { $0.lastUse < limit }.compactMap { waiting.removeValue(forKey: $0.id) }
        }
        for upload in idle { self.discard(upload) }
    }

    /// Adds a request's body to an upload.
    func append(_ body: HTTPBody, to upload: inout Upload) async throws {
        for try await chunk in body {
            upload.size += Int64(chunk.readableBytes)
            upload.hash = try await BlockingWork.run { [upload] in
                try self.store.room.check(bytes: Int64(chunk.readableBytes), for: "the blob")
                return try chunk.withUnsafeReadableBytes { bytes in
                    var hash = upload.hash
                    hash.update(bufferPointer: bytes)
                    try upload.file.writeAll(bytes)
                    return hash
                }
            }
        }
    }

    /// Moves the blob into the store. Throws `corrupt` if it has another digest.
    func finish(_ upload: Upload, as digest: ImageDigest) async throws {
        defer { self.discard(upload) }
        try digest.verify(ImageDigest(upload.hash.finalize()))
        try await BlockingWork.run {
            _ = try self.store.content.adopt(file: self.path(upload.id), of: digest, expecting: digest)
        }
        self.didReceive(digest)
    }
}
