/// The events of a watch as they arrive; ends when the server ends the watch. One task iterates over it, once.
package struct WatchStream<Object: Hashable & Sendable>: AsyncSequence, Sendable {
    package typealias Element = WatchEvent<Object>

    private let body: APIBody
    private let client: KubernetesClient
    private let transform: @Sendable (Message) throws -> Object

    init(_ body: APIBody, client: KubernetesClient, transform: @escaping @Sendable (Message) throws -> Object) {
        self.body = body
        self.client = client
        self.transform = transform
    }

    /// Hands out one event after the other.
    package struct AsyncIterator: AsyncIteratorProtocol {
        private let stream: WatchStream
        private var reader = WatchFrameReader()
        private var jsonEvents: JSONEvents.AsyncIterator

        init(_ stream: WatchStream) {
            self.stream = stream
            self.reader.allowsStandIns = stream.client.allowsStandIns
            self.jsonEvents = JSONEvents.AsyncIterator(stream.body, objectDepth: 2)
        }

        /// The next event; nil when the watch has ended.
        /// - Throws: `StatusError` if the server ended the watch with an error, `TransportError` if the connection
        ///   broke.
        package mutating func next() async throws -> WatchEvent<Object>? {
            if self.stream.client.speaksJSON {
                guard let event = try await self.jsonEvents.next() else { return nil }
                let object = ResponseReader.object(json: event["object"] ?? .null)
                return try WatchFrameReader.event(event.text("type"), of: object).map(self.stream.transform)
            }
            while true {
                if let event = try self.reader.next() { return try event.map(self.stream.transform) }
                guard let chunk = try await self.stream.body.next() else { return nil }
                self.reader.append(chunk)
            }
        }
    }

    /// Starts reading.
    package func makeAsyncIterator() -> AsyncIterator {
        AsyncIterator(self)
    }
}
