internal import Core
internal import KubernetesAPI
internal import NIOCore
internal import Streams
internal import Transport

/// A stream of an answer that goes out over WebSocket, as browsers and Java's clients ask for it: each piece is a
/// message. What the client sends is ignored, but for its close.
struct WebSocketStream: ResponseStream {
    private static let base64 = "base64.binary.k8s.io"
    /// The subprotocols for byte streams; "" is for clients that offer none.
    private static let ofBytes = ["", "binary.k8s.io", Self.base64]

    private let socket: WebSocketConnection
    private let response: HTTPResponseWriter
    private let content: ServerResponse.StreamContent
    private let subprotocol: String

    /// Agrees on WebSocket and writes the stream until it ends or the client closes.
    /// - Throws: only before anything was answered.
    static func answer(
        _ request: HTTPServerRequest,
        to response: HTTPResponseWriter,
        content: ServerResponse.StreamContent,
        write: @escaping @Sendable (any ResponseStream) async throws -> Void
    ) async throws {
        var headers = request.head.headers
        WebSocketToken.remove(from: &headers)
        let subprotocol = try Self.choose(WebSocketUpgrade.offered(headers), for: content)
        let socket: WebSocketConnection
        do {
            socket = try await WebSocketUpgrade.accept(request, response, subprotocol: subprotocol)
        } catch let error as WebSocketUpgrade.HandshakeError {
            throw StatusError.badRequest(error.message)
        }
        let stream = Self(socket: socket, response: response, content: content, subprotocol: subprotocol)
        await race {
            while (try? await socket.next()) != nil {}
        } against: {
            // As in Kubernetes, logs begin with an empty message: so their clients know that they are served.
            if content == .bytes { try? await stream.write(ByteBuffer()) }
            try? await write(stream)
        }
        await socket.close()
    }

    /// Chooses the subprotocol. Event streams accept any; byte streams need a known one.
    private static func choose(_ offered: [String], for content: ServerResponse.StreamContent) throws -> String {
        guard content == .bytes, !offered.isEmpty else { return offered.first ?? "" }
        guard let chosen = offered.first(where: Self.ofBytes.contains) else {
            let names = offered.joined(separator: " ")
            throw StatusError(.forbidden, "requested protocol(s) are not supported: [\(names)]")
        }
        return chosen
    }

    func write(_ bytes: ByteBuffer) async throws {
        try await self.socket.send(self.frame(bytes))
    }

    func cancel(after timeout: Duration) {
        self.response.cancelHandler(after: timeout)
    }

    private func frame(_ bytes: ByteBuffer) -> ByteBuffer {
        switch self.content {
        case .textEvents: return WebSocketFrame.encode(.text, bytes)
        case .binaryEvents:
            // A WebSocket message carries its own length, so the length prefix is dropped.
            var event = bytes
            event.moveReaderIndex(forwardBy: min(WatchFrames.lengthBytes, event.readableBytes))
            return WebSocketFrame.encode(.binary, event)
        case .bytes:
            guard self.subprotocol == Self.base64 else { return WebSocketFrame.encode(.binary, bytes) }
            return WebSocketFrame.encode(.text, ByteBuffer(string: Base64.encode(Array(bytes.readableBytesView))))
        }
    }
}

extension ServerResponse {
    /// Returns the response, with a stream sent over WebSocket if the client asks for that.
    func carried(for request: ServerRequest) -> ServerResponse {
        guard case .stream(let content, let write) = self.body, WebSocketUpgrade.isAsked(request.headers) else {
            return self
        }
        var response = self
        response.status = 101
        response.body = .forwarded {
            try await WebSocketStream.answer($0, to: $1, content: content, write: write)
            return 101
        }
        return response
    }
}
