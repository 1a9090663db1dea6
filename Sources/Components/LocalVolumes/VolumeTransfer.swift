internal import Archives
internal import Blocking
internal import Core
internal import Linux
internal import Logging
internal import NIOCore
internal import RPC
internal import Synchronization
internal import Transport

/// The node's part of `martlet volume move`, which the driver serves beside CSI. The README lists its requests.
struct VolumeTransfer: HTTPHandler {
    /// A pipe between a task and the thread that packs or unpacks. An end closes when its taker is done with it.
    private final class Pipe: Sendable {
        private let ends: Mutex<(reading: Descriptor?, writing: Descriptor?)>

        init() throws {
            let (reading, writing) = try Descriptor.pipe()
            self.ends = Mutex((reading, writing))
        }

        @discardableResult func takeReading() -> Descriptor? { self.ends.withLock { $0.reading.take() } }
        @discardableResult func takeWriting() -> Descriptor? { self.ends.withLock { $0.writing.take() } }
    }

    private static let chunkBytes = 256 << 10
    /// An arriving volume leaves so much of the disk free, or a twentieth if that is less.
    private static let reserveBytes: UInt64 = 1 << 30
    private static let parts = ["data", "record"]

    private let driver: LocalVolumeDriver
    private let others: GRPCRouter

    init(_ driver: LocalVolumeDriver, others: GRPCRouter) {
        self.driver = driver
        self.others = others
    }

    func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
        let words = request.head.path.parts("/")
        guard words.count > 1, words[0] == "volumes" else { return await self.others.handle(request, response) }
        do {
            let item = try self.driver.item(.volume, words[1])
            switch (request.head.method, words.dropFirst(2).joined(separator: "/")) {
            case ("GET", ""): return try await self.send(item, to: response)
            case ("GET", "presence"):
                let isPresent = try await BlockingWork.run { Files.exists(item.recordPath) }
                return try await response.respond(status: 200, body: ByteBuffer(string: "\(isPresent)"))
            case ("PUT", ""): try await self.receive(item, from: request.body)
            case ("DELETE", ""): try await self.deleteIfSealed(item)
            case ("PUT", "seal"): try await self.seal(item)
            case ("DELETE", "seal"):
                try await self.driver.operations.run(writing: item) { _ = try Files.remove(item.sealPath) }
            default: throw GRPCStatus(.unimplemented, "the driver does not know this request")
            }
            try await response.respond(status: 200)
        } catch {
            let text = (error as? GRPCStatus)?.message ?? "\(error)"
            self.driver.logger.warning("failed to move a volume", metadata: [LogKey.error: "\(text)"])
            try? await response.respond(status: 409, body: ByteBuffer(string: text))
        }
    }

    private func seal(_ item: VolumeStoreItem) async throws {
        try await self.driver.operations.run(writing: item) { [store = self.driver.store] in
            _ = try item.requiredRecord()
            try store.checkIsUnused(item)
            try Files.replace(item.sealPath, with: [])
        }
    }

    private func deleteIfSealed(_ item: VolumeStoreItem) async throws {
        try await self.driver.operations.run(writing: item, isLengthy: true) { [store = self.driver.store] in
            // Without its record, it is what an interrupted deletion has left.
            guard Files.exists(item.sealPath) || !Files.exists(item.recordPath), Files.exists(store.root) else {
                return
            }
            try store.delete(item)
            // Once the move has ended, nobody would delete a copy that a power cut brings back.
            try Descriptor(path: store.root, [.readOnly, .directory]).syncFileSystem()
        }
    }

    /// Sends a tar archive. The record comes last, so that only a whole archive becomes a volume.
    private func send(_ item: VolumeStoreItem, to response: HTTPResponseWriter) async throws {
        guard Files.exists(item.sealPath) else { throw GRPCStatus(.failedPrecondition, "\(item.title) is not sealed") }
        let pipe = try Pipe()
        try await response.sendHead(status: 200)
        async let packed: Void = self.pack(item, into: pipe)
        try await Self.drain(pipe, into: response)
        try await packed
        try await response.finish()
    }

    private func pack(_ item: VolumeStoreItem, into pipe: Pipe) async throws {
        defer { pipe.takeWriting() }
        try await self.driver.operations.run(reading: item, isLengthy: true) {
            let output = pipe.takeWriting()
            let packer = try TreePacker { try output?.writeAll($0) }
            for part in Self.parts {
                let remarks = try packer.add("\(item.directory)/\(part)", as: part)
                guard remarks?.isEmpty == true else {
                    throw GRPCStatus(.dataLoss, "the copy of \(item.title) would lack something: \(remarks ?? [])")
                }
            }
            try packer.finish()
        }
    }

    private static func drain(_ pipe: Pipe, into response: HTTPResponseWriter) async throws {
        let input = pipe.takeReading()
        while true {
            let bytes = try await BlockingWork.run { try input?.read(upTo: Self.chunkBytes) ?? [] }
            if bytes.isEmpty { return }
            try await response.write(ByteBuffer(bytes: bytes))
        }
    }

    private func receive(_ item: VolumeStoreItem, from body: HTTPBody) async throws {
        let pipe = try Pipe()
        async let unpacked: Void = self.unpack(item, from: pipe)
        // If unpacking has failed, its error says more than that of the pipe.
        try? await Self.fill(pipe, from: body)
        try await unpacked
    }

    private static func fill(_ pipe: Pipe, from body: HTTPBody) async throws {
        let output = pipe.takeWriting()
        for try await bytes in body {
            try await BlockingWork.run { try bytes.withUnsafeReadableBytes { try output?.writeAll($0) } }
        }
    }

    private func unpack(_ item: VolumeStoreItem, from pipe: Pipe) async throws {
        defer { pipe.takeReading() }
        let store = self.driver.store
        // All volumes that arrive share one staging directory.
        let staging = try self.driver.item(.snapshot, "arrival")
        try await self.driver.operations.run(writing: staging, reading: item, isLengthy: true) {
            let input = pipe.takeReading()
            let directory = VolumeDirectory(forArrivalsAt: store.root)
            defer { try? directory.discardStaged() }
            try store.checkIsUnused(item)
            try directory.stage([item.id]) { place in
                let trees = Dictionary(uniqueKeysWithValues: Self.parts.map { ($0, "\(item.id)/\($0)") })
                let unpacker = try TreeUnpacker(into: place, trees: trees)
                let archive = try ArchiveReader(item.title) { buffer in
                    // The disk may also hold the store.
                    let usage = try store.system.usage(ofFileSystemAt: store.root)
                    guard !usage.isFull, usage.availableBytes > min(Self.reserveBytes, usage.capacityBytes / 20) else {
                        throw GRPCStatus(.resourceExhausted, "too little space is left in \(store.root)")
                    }
                    return try input?.read(into: buffer) ?? 0
                }
                try unpacker.unpack(archive)
                if let refusal = unpacker.refusedAttribute { throw refusal }
                let kinds = Self.parts.map { Files.kind(of: "\(place)/\(item.id)/\($0)") }
                guard kinds == [.directory, .file] else {
                    throw GRPCStatus(.dataLoss, "\(item.title) arrived incomplete")
                }
            }
            let aside = "\(store.root)/.replaced-\(store.clock.now().nanosecondsSinceEpoch)"
            try directory.adopt([item.id], movingAsideTo: aside)
        }
    }
}
