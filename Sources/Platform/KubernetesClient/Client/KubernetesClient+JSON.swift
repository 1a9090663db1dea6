internal import NIOCore

/// JSON calls, for kinds that only the server knows and for responses without a protobuf form, such as tables.
extension KubernetesClient {
    private static let json = "application/json"

    /// Sends the request and returns the JSON response.
    package func json(_ request: APIRequest) async throws -> JSONValue { try Self.value(await self.jsonText(request)) }

    func jsonText(_ request: APIRequest) async throws -> [UInt8] {
        try await self.bytes(Self.speakingJSON(request))
    }

    /// The events of a watch: objects with `type` and `object`.
    package func jsonEvents(_ request: APIRequest) async throws -> JSONEvents {
        JSONEvents(try await self.stream(Self.speakingJSON(request)))
    }

    static func speakingJSON(_ request: APIRequest) -> APIRequest {
        var request = request
        request.accept = request.accept ?? Self.json
        request.contentType = request.contentType ?? Self.json
        return request
    }

    /// - Parameter objectDepth: see `DeepObjects`; nil to fail as a whole.
    static func value(_ bytes: [UInt8], objectDepth: Int? = nil) throws -> JSONValue {
        do {
            return try JSONParser.parse(bytes)
        } catch {
            if error.code == .tooDeep, let objectDepth {
                return try Self.value(DeepObjects.invalidated(in: bytes, objectDepth: objectDepth))
            }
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
        private var lines: BodyLines
        private let objectDepth: Int?

        init(_ body: APIBody, objectDepth: Int? = nil) {
            self.objectDepth = objectDepth
            self.lines = BodyLines(body)
        }

        /// The next event; nil when the watch has ended.
        /// - Throws: `StatusError` if the server ended the watch with an error.
        package mutating func next() async throws -> JSONValue? {
            guard let line = try await self.lines.next() else { return .none }
            let event = try KubernetesClient.value(line, objectDepth: self.objectDepth)
            guard event["type"] == "ERROR", let object = event["object"] else { return event }
            throw StatusError(try MetaV1.Status(json: Array(object.text.utf8)))
        }
    }

    /// Starts reading.
    package func makeAsyncIterator() -> AsyncIterator {
        AsyncIterator(self.body)
    }
}
