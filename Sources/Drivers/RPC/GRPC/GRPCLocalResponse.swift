internal import NIOCore
internal import Synchronization
internal import Transport

/// Hands the answer's messages to the caller in this process, and keeps the status for it.
final class GRPCLocalResponse: GRPCResponse {
    private let deliver: @Sendable ([UInt8]) async throws -> Void
    private let trailers = Mutex<HTTPHeaders?>(nil)

    init(deliver: @escaping @Sendable ([UInt8]) async throws -> Void) {
        self.deliver = deliver
    }

    /// Always false: the deadline of an in-process call is that of the caller's task.
    var isExpired: Bool { false }
    var isOver: Bool { self.trailers.withLock { $0 != nil } }

    /// The call's final status; nil for OK.
    var status: GRPCStatus? {
        GRPCStatus(trailers: self.trailers.withLock { $0 } ?? [:])
    }

    func sendHead(status: Int, headers: HTTPHeaders) async throws {}

    func write(_ message: ByteBuffer) async throws {
        var deframer = GRPCDeframer(messageBytesMax: .max)
        deframer.append(message)
        while let message = try deframer.next() { try await self.deliver(message) }
    }

    func offer(_ message: ByteBuffer) -> Bool { false }

    func finish(trailers: HTTPHeaders?) async throws {
        self.trailers.withLock { $0 = trailers ?? [:] }
    }

    func respond(status: Int, headers: HTTPHeaders, body: ByteBuffer?, trailers: HTTPHeaders?) async throws {
        if let body { try await self.write(body) }
        try await self.finish(trailers: trailers ?? headers)
    }
}
