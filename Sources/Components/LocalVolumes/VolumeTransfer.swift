internal import Archives
internal import Blocking
internal import Core
internal import Linux
internal import NIOCore
internal import RPC
internal import Synchronization
internal import Transport
internal import VolumeCopies

/// The node's part of `martlet volume move`, for one volume. The README lists its requests.
struct VolumeTransfer: Sendable {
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
    /// The time that a volume waits for another to arrive. It outlasts the connection of a sender that has lost power.
    private static let turnTimeout = Duration.seconds(90)
    private static let turnInterval = Duration.milliseconds(500)
    private static let parts = ["data", "record"]

    let driver: LocalVolumeDriver
    let item: VolumeStoreItem

    /// - Parameter path: the segments after the volume's ID.
    func answer(_ request: HTTPServerRequest, path: [String], to response: HTTPResponseWriter) async throws {
        switch (request.head.method, path.first, path.count) {
        case ("GET", nil, 0): return try await self.send(self.item, to: response)
        case ("PUT", nil, 0): try await self.receive(self.item, from: request.body)
        case ("PUT", "seal", 2):
            self.driver.moves.renew(self.item.id, now: self.driver.clock.steady())
            try await self.order(.seal, generation: path[1])
        case ("PUT", "lease", 1): self.driver.moves.renew(self.item.id, now: self.driver.clock.steady())
        case ("DELETE", "lease", 1): self.driver.moves.release(self.item.id)
        case ("PUT", "departure", 3): try await self.order(.depart(node: path[2]), generation: path[1])
        default: throw GRPCStatus(.unimplemented, "the driver does not know this request")
        }
        try await response.respond(status: 200)
    }

    private func order(_ action: CopyOrder.Action, generation: String) async throws {
        guard let number = Int64(generation) else { throw GRPCStatus(.invalidArgument, "the generation is no number") }
        let live = VolumeCopy(volume: self.item.id, place: .live, generation: number)
        try await self.driver.carryOut(CopyOrder(action, for: live))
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
                let warnings = try packer.add("\(item.directory)/\(part)", as: part)
                guard warnings?.isEmpty == true else {
                    throw GRPCStatus(.dataLoss, "the copy of \(item.title) would lack something: \(warnings ?? [])")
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
        async let unpacked: Void = {
            defer { pipe.takeReading() }
            try await self.retryingWhileAborted { try await self.unpack(item, from: pipe) }
        }()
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

    /// Repeats an operation for as long as others stand in its way.
    private func retryingWhileAborted(_ operation: () async throws -> Void) async throws {
        let clock = self.driver.clock
        let deadline = clock.steady() + Self.turnTimeout
        while clock.steady() < deadline {
            do {
                return try await operation()
            } catch let status as GRPCStatus where status.code == .aborted {
                try await clock.sleep(for: Self.turnInterval)
            }
        }
        throw GRPCStatus(
            .aborted,
            "it is still busy with other volumes; try again when their moves or copies have ended"
        )
    }

    private func unpack(_ item: VolumeStoreItem, from pipe: Pipe) async throws {
        let store = self.driver.store
        // All volumes that arrive share one staging directory.
        let staging = try self.driver.item(.snapshot, "arrival")
        try await self.driver.operations.run(writing: staging, reading: item, isLengthy: true) {
            let input = pipe.takeReading()
            let directory = VolumeDirectory(forArrivalsAt: store.root)
            defer { try? directory.discardStaged() }
            let failures = try directory.stage([item.id]) { place in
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
                if let error = unpacker.refusedAttribute { throw error }
                let kinds = Self.parts.map { Files.kind(of: "\(place)/\(item.id)/\($0)") }
                guard kinds == [.directory, .file] else {
                    throw GRPCStatus(.dataLoss, "\(item.title) arrived incomplete")
                }
                return [:]
            }
            if let failure = failures[item.id] { throw failure }
            try directory.adopt(arrived: item.id)
        }
    }
}
