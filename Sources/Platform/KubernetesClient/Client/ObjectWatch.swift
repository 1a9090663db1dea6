/// The changes to a collection, from a watch that resumes and lists again by itself.
///
/// Each existing object is reported as added, and then each change follows. If the server has forgotten the changes
/// during an interruption, the watch lists the objects again and reports only the differences. It keeps the last state
/// of each object for that. A version of an object that does not fit its type is logged and skipped.
///
/// The sequence ends when its task is cancelled. It throws only if it is refused at its start, as for a missing
/// permission or a wrong selector. All other failures are logged, and retried with backoff.
public struct ObjectWatch<Object: APIObject>: AsyncSequence, Sendable {
    /// A change to one object.
    public struct Event: Sendable {
        /// The kind of change.
        public let type: ChangeType
        /// The object after the change, or its last known state if it was deleted.
        public let object: Object
    }

    /// The kinds of change.
    public enum ChangeType: Sendable {
        /// The object is new to this watch.
        case added
        /// The object has changed.
        case modified
        /// The object is gone, or no longer matches the selectors.
        case deleted
    }

    let client: KubernetesClient
    let scope: InformerScope
    /// The list that the reader already has.
    let start: ObjectList<Object>?

    /// Begins a new watch.
    public func makeAsyncIterator() -> AsyncIterator { AsyncIterator(self) }

    /// An iterator over the changes. The watch is closed when the iterator is gone.
    public struct AsyncIterator: AsyncIteratorProtocol {
        private let cursor: ObjectFeed<Message>.Cursor
        private let logger: Logger
        private var known: [ObjectKey: Object] = [:]
        /// The events to hand out, the next one last.
        private var pending: [Event] = []

        init(_ watch: ObjectWatch) {
            let feed = ObjectFeed(watch.scope, pageSize: ObjectFeed<Message>.smallPageSize, client: watch.client) { $0 }
            let version = watch.start.flatMap { $0.continueToken.isEmpty ? $0.resourceVersion : nil }
            self.logger = watch.client.logger
            self.cursor = .init(
                feed,
                from: version,
                clock: SystemWallClock(),
                seed: .random(in: 0 ... .max),
                logger: self.logger
            )
            for object in watch.start?.items ?? [] { self.known[ObjectKey(object.metadata)] = object }
        }

        /// Waits for the next change; nil when the task is cancelled.
        /// - Throws: Only before the first watch request has succeeded: `StatusError` with a code from 400 to 406, and
        ///   ``ClientError`` for an invalid configuration or a failed credential plugin.
        public mutating func next() async throws -> Event? {
            while self.pending.isEmpty, let report = try? await self.cursor.next() {
                switch report {
                case .listed(let list): self.pending = self.replace(with: list.items).reversed()
                case .changed(.upsert(let message)): self.pending = self.upsert(message).reversed()
                case .changed(.remove(let message)):
                    guard let last = self.known.removeValue(forKey: ObjectKey(ObjectMetadata.of(message))) else {
                        break
                    }
                    return Event(type: .deleted, object: (try? Object(decoding: message)) ?? last)
                case .failed(let error, _) where !self.cursor.hasWatched && Self.isRejection(error): throw error
                case .failed, .watchEnded, .changed(.replace): break
                }
            }
            return self.pending.popLast()
        }

        private static func isRejection(_ error: any Error) -> Bool {
            if let status = error as? StatusError { return (400...406).contains(status.code) }
            return [.invalidConfiguration, .credentialPlugin].contains((error as? ClientError)?.code)
        }

        private mutating func replace(with messages: [Message]) -> [Event] {
            let gone = Set(self.known.keys).subtracting(messages.map { ObjectKey(ObjectMetadata.of($0)) }).sorted()
            let deletions = gone.compactMap { self.known.removeValue(forKey: $0) }.map {
                Event(type: .deleted, object: $0)
            }
            return deletions + messages.flatMap { self.upsert($0) }
        }

        private mutating func upsert(_ message: Message) -> [Event] {
            let metadata = ObjectMetadata.of(message)
            let key = ObjectKey(metadata)
            var events: [Event] = []
            if let old = self.known[key] {
                if old.metadata.resourceVersion == metadata.resourceVersion { return [] }
                if old.metadata.uid != metadata.uid {
                    events = [Event(type: .deleted, object: old)]
                    self.known[key] = nil
                }
            }
            do {
                let object: Object = try UnreadableObject.decode(message)
                events.append(
                    Event(type: self.known.updateValue(object, forKey: key) == nil ? .added : .modified, object: object)
                )
            } catch {
                self.logger.skipped(error)
            }
            return events
        }
    }
}
