internal import Core
internal import Crypto
internal import Linux
internal import NIOCore
internal import Synchronization
internal import Transport

/// The download of one blob into a file. An interrupted download is resumed where it stopped.
final class BlobDownload: Sendable {
    /// The maximum number of consecutive attempts that break off without any data.
    private static let fruitlessMax = 3
    private static let pause = Duration.milliseconds(200)
    /// The write batch size. The network delivers smaller chunks.
    private static let batchBytes = 256 << 10

    private let source: any BlobSource
    private let digest: ImageDigest
    private let size: Int64
    private let path: String
    private let idleTimeout: Duration
    private let resumes: Bool
    private let clock: any WallClock
    private let onWrite: @Sendable () -> Void
    /// The number of bytes received in all attempts.
    private let arrived = Atomic<Int64>(0)
    /// The number of bytes written to the file.
    private let received = Atomic<Int64>(0)
    /// The running hash of the file's content, so that the file need not be read again to verify it.
    private let hash = Mutex(SHA256())

    /// - Parameters:
    ///   - idleTimeout: how long the host may send nothing.
    ///   - resumes: false to give up at the first failure, because there are other sources.
    ///   - onWrite: called whenever more data has been written to the file.
    init(
        _ source: any BlobSource,
        _ digest: ImageDigest,
        size: Int64,
        path: String,
        idleTimeout: Duration = .seconds(60),
        resumes: Bool = true,
        clock: any WallClock,
        onWrite: @escaping @Sendable () -> Void = {}
    ) {
        self.source = source
        self.digest = digest
        self.size = size
        self.path = path
        self.idleTimeout = idleTimeout
        self.resumes = resumes
        self.clock = clock
        self.onWrite = onWrite
    }

    /// - Returns: the digest of the downloaded data, which may differ from the expected one.
    @discardableResult
    func run() async throws -> ImageDigest {
        var most: Int64 = 0
        var fruitless = 0
        while true {
            do {
                if try await self.attempt() { return ImageDigest(self.hash.withLock { $0.finalize() }) }
                throw RuntimeError(.unavailable, "\(self.digest): unexpected EOF from the server")
            } catch let error as RuntimeError where error.code != .unavailable {
                throw error
            } catch let error as SyscallError {
                // A disk error is not retried, because it is unknown how much of the last write reached the file.
                throw error
            } catch  where self.resumes && !Task.isCancelled {
                let now = self.received.load(ordering: .relaxed)
                fruitless = now > most ? 0 : fruitless + 1
                most = max(most, now)
                guard fruitless < Self.fruitlessMax else { throw error }
                try await self.clock.sleep(for: Self.pause * (fruitless + 1))
            }
        }
    }

    /// Makes one download attempt; returns true if the blob is complete.
    private func attempt() async throws -> Bool {
        try await race {
            try await self.receive()
        } against: {
            try await self.watch()
        }
        return self.received.load(ordering: .relaxed) == self.size
    }

    private func receive() async throws {
        let offset = self.received.load(ordering: .relaxed)
        let (body, isPart) = try await self.source.blob(self.digest, size: self.size, from: offset)
        if !isPart {
            self.received.store(0, ordering: .relaxed)
            self.hash.withLock { $0 = SHA256() }
        }
        let file = try Descriptor(path: self.path, [.writeOnly, .create, isPart ? .append : .truncate])
        var batch: [ByteBuffer] = []
        var batchBytes = 0
        do {
            for try await chunk in body {
                self.arrived.add(Int64(chunk.readableBytes), ordering: .relaxed)
                batch.append(chunk)
                batchBytes += chunk.readableBytes
                guard self.received.load(ordering: .relaxed) + Int64(batchBytes) <= self.size else {
                    throw RuntimeError(.corrupt, "content \(self.digest) exceeds its declared size")
                }
                guard batchBytes >= Self.batchBytes else { continue }
                let full = batch
                batch = []
                batchBytes = 0
                try await self.write(full, to: file)
            }
        } catch let error as TransportError {
            // The data received before the failure is written, so that it need not be downloaded again.
            try await self.write(batch, to: file)
            throw error
        }
        try await self.write(batch, to: file)
    }

    private func write(_ chunks: [ByteBuffer], to file: Descriptor) async throws {
        guard !chunks.isEmpty else { return }
        try await BlockingWork.run {
            for chunk in chunks {
                try chunk.withUnsafeReadableBytes { bytes in
                    try file.writeAll(bytes)
                    self.hash.withLock { $0.update(bufferPointer: bytes) }
                }
                self.received.add(Int64(chunk.readableBytes), ordering: .relaxed)
            }
            file.startWriteback()
        }
        self.onWrite()
    }

    /// Throws once no data has arrived for `idleTimeout`.
    private func watch() async throws -> Never {
        var seen: Int64 = -1
        while true {
            let now = self.arrived.load(ordering: .relaxed)
            guard now != seen else {
                throw RuntimeError(.unavailable, "\(self.digest): no download progress for \(self.idleTimeout)")
            }
            seen = now
            try await self.clock.sleep(for: self.idleTimeout)
        }
    }
}
