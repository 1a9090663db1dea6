package import NIOCore

/// Sends the messages of one call, in order. A write suspends on backpressure and throws `GRPCStatus` once the call is
/// over.
package struct RPCWriter<Message: Sendable>: Sendable {
    private let sink: any MessageSink
    private let encode: @Sendable (Message) -> [UInt8]

    init(_ sink: any MessageSink, encode: @escaping @Sendable (Message) -> [UInt8]) {
        self.sink = sink
        self.encode = encode
    }

    /// Sends one message.
    package func write(_ message: Message) async throws {
        do {
            try await self.sink.send(self.encode(message))
        } catch {
            throw GRPCStatus(mapping: error)
        }
    }

    /// Sends one message that is encoded already.
    package func write(encoded message: [UInt8]) async throws {
        do {
            try await self.sink.send(message)
        } catch {
            throw GRPCStatus(mapping: error)
        }
    }

    /// Sends a message that already has its length prefix (see `GRPCFrame`), if that needs no waiting. Otherwise it
    /// returns false, as it always does for the first message of a call.
    package func offer(framed message: ByteBuffer) -> Bool {
        self.sink.offer(framed: message)
    }

    /// Ends the stream of messages. Only clients call it: a server's stream ends when its handler returns.
    package func finish() async throws {
        do {
            try await self.sink.finish()
        } catch {
            throw GRPCStatus(mapping: error)
        }
    }
}
