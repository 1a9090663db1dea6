package import Documents
internal import KubernetesAPI
internal import NIOCore

/// JSON calls, for kinds that only the server knows and for responses without a protobuf form, such as tables.
extension KubernetesClient {
    private static let json = "application/json"

    /// Sends the request and returns the JSON response.
    package func json(_ request: APIRequest) async throws -> JSONValue {
        let response = try await self.transport.send(Self.speakingJSON(request))
        let bytes = try await ResponseReader.bytes(response)
        guard (200..<300).contains(response.status) else { throw ResponseReader.refusal(response, bytes) }
        return try Self.value(bytes)
    }

    /// The events of a watch: objects with `type` and `object`.
    package func jsonEvents(_ request: APIRequest) async throws -> JSONEvents {
        JSONEvents(try await self.stream(Self.speakingJSON(request)))
    }

    private static func speakingJSON(_ request: APIRequest) -> APIRequest {
        var request = request
        request.accept = request.accept ?? Self.json
        request.contentType = request.contentType ?? Self.json
        return request
    }

    static func value(_ bytes: [UInt8]) throws -> JSONValue {
        do {
            return try JSONParser.parse(bytes)
        } catch {
            throw ClientError(.malformedResponse, "read JSON", cause: error)
        }
    }
}

extension APIRequest {
    /// Gives a request for `KubernetesClient.json` its body.
    package mutating func setBody(json value: JSONValue) { self.body = ByteBuffer(bytes: value.encoded) }
}

/// The events of a watch in JSON, one a line; ends when the server ends the watch. One task iterates over it, once.
package struct JSONEvents: AsyncSequence, Sendable {
    private let body: APIBody

    init(_ body: APIBody) {
        self.body = body
    }

    /// Hands out one event after the other.
    package struct AsyncIterator: AsyncIteratorProtocol {
        /// The maximum size of an event's line, which is larger than any object.
        private static let lineBytesMax = 64 << 20

        private let body: APIBody
        private var lines = ByteBuffer()
        /// The number of bytes in `lines` that were already searched for a newline.
        private var seen = 0

        init(_ body: APIBody) {
            self.body = body
        }

        /// The next event; nil when the watch has ended.
        /// - Throws: `StatusError` if the server ended the watch with an error.
        package mutating func next() async throws -> JSONValue? {
            while true {
                if let event = try self.event() { return event }
                guard self.lines.readableBytes <= Self.lineBytesMax else {
                    throw ClientError(.malformedResponse, "read a watch event of \(self.lines.readableBytes) bytes")
                }
                guard var chunk = try await self.body.next() else { return nil }
                self.lines.discardReadBytes()
                self.lines.writeBuffer(&chunk)
            }
        }

        private mutating func event() throws -> JSONValue? {
            let rest = self.lines.readableBytesView.dropFirst(self.seen)
            guard let end = rest.firstIndex(of: UInt8(ascii: "\n")) else {
                self.seen = self.lines.readableBytes
                return nil
            }
            let length = end - self.lines.readerIndex
            let line = self.lines.readBytes(length: length) ?? []
            self.lines.moveReaderIndex(forwardBy: 1)
            self.seen = 0
            let event = try KubernetesClient.value(line)
            guard event["type"] == "ERROR", let object = event["object"] else { return event }
            throw StatusError(try MetaV1.Status(json: Array(object.text.utf8)))
        }
    }

    /// Starts reading.
    package func makeAsyncIterator() -> AsyncIterator {
        AsyncIterator(self.body)
    }
}
