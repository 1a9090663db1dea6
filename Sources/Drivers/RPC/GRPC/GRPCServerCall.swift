internal import Core
internal import NIOCore
internal import Synchronization
internal import Transport

/// One call on a server: reads its messages, sends the answer's messages and, in the end, its status.
final class GRPCServerCall: MessageSink {
    let context: RPCContext
    let reader: GRPCMessageReader
    private let response: any GRPCResponse
    private let counts: GRPCMethodCounts?
    private let isStarted = Mutex(false)
    private let isCounted = Mutex(false)

    init(
        _ requests: HTTPBody,
        _ response: any GRPCResponse,
        context: RPCContext,
        messageBytesMax: Int,
        counts: GRPCMethodCounts?
    ) {
        self.context = context
        self.reader = GRPCMessageReader(requests, messageBytesMax: messageBytesMax, counts: counts)
        self.response = response
        self.counts = counts
    }

    /// Counts the call's status code in the metrics. Only the first report counts.
    func didEnd(_ code: GRPCCode) {
        let isFirst = self.isCounted.withLock { isCounted in
            defer { isCounted = true }
            return !isCounted
        }
        if isFirst { self.counts?.didEnd(code) }
    }

    func send(_ message: [UInt8]) async throws {
        try await self.start()
        try await self.response.write(GRPCDeframer.frame(message))
        self.counts?.didSend()
    }

    /// Sends a framed message without waiting. The first message must go through `send`, which sends the head.
    func offer(framed message: ByteBuffer) -> Bool {
        guard self.isStarted.withLock({ $0 }), self.response.offer(message) else { return false }
        self.counts?.didSend()
        return true
    }

    /// Does nothing: the server's side ends when its handler returns, with a status; see `finish(_:)`.
    func finish() async throws {}

    /// Sends the head, message and status of a unary response in one step.
    func finish(with message: [UInt8]) async throws {
        try await self.finish(withFramed: GRPCDeframer.frame(message))
    }

    /// Sends a unary response whose message already has its length prefix.
    ///
    /// After the deadline it sends `deadlineExceeded` instead, even if the handler ignored its cancellation. Otherwise
    /// chance would decide whether the client sees a success or its deadline.
    func finish(withFramed message: ByteBuffer) async throws {
        guard !self.response.isExpired else { return try await self.finish(.deadlineExceeded) }
        try await self.response.respond(
            status: 200,
            headers: self.head(),
            body: message,
            trailers: Self.trailers(nil)
        )
        self.counts?.didSend()
        self.didEnd(.ok)
    }

    /// Sends the status; nil means OK. If no message was sent before, the status is the whole response.
    func finish(_ status: GRPCStatus?) async throws {
        let status = status == nil && self.response.isExpired ? .deadlineExceeded : status
        let trailers = Self.trailers(status)
        self.didEnd(status?.code ?? .ok)
        if self.isStarted.withLock({ $0 }) {
            return try await self.response.finish(trailers: trailers)
        }
        var head = self.head()
        for (name, value) in trailers {
            head.append(name, value)
        }
        try await self.response.respond(status: 200, headers: head, body: nil, trailers: nil)
    }

    private func start() async throws {
        let isFirst = self.isStarted.withLock { isStarted in
            defer { isStarted = true }
            return !isStarted
        }
        if isFirst {
            try await self.response.sendHead(status: 200, headers: self.head())
        }
    }

    private func head() -> HTTPHeaders {
        var head: HTTPHeaders = ["content-type": "application/grpc"]
        for (key, value) in self.context.initialMetadata {
            head.append(key, value)
        }
        return head
    }

    static func trailers(_ status: GRPCStatus?) -> HTTPHeaders {
        var trailers: HTTPHeaders = ["grpc-status": String((status?.code ?? .ok).rawValue)]
        if let status {
            if !status.message.isEmpty {
                trailers.append("grpc-message", GRPCPercentEncoding.encode(status.message))
            }
            if let details = status.details {
                trailers.append("grpc-status-details-bin", Base64.encodeUnpadded(details))
            }
        }
        return trailers
    }
}
