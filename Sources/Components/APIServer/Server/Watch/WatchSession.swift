internal import APIRules
internal import Core
internal import KubernetesAPI
internal import NIOCore
internal import Store
internal import Synchronization

/// One client's watch: sends the current state if requested, then every change, until the client leaves or it times
/// out. State: `Mutex`.
///
/// A task keeps its deepest stack until it ends, and a frame has room for all that was inlined into it. So this is a
/// class, and whatever handles large values is not inlined into the functions that wait for changes.
final class WatchSession: Sendable {
    /// The objects that are first sent as `ADDED` events: those that have been read, and the reader of the others.
    private typealias Initial = (values: [StoredValue], reader: ObjectReader)

    /// The initial state of a watch session once the request is accepted.
    struct Start: Sendable {
        /// Changes after this revision follow.
        var cursor: Int64
        /// True if a bookmark marks the end of the initial objects.
        var marksInitialEnd: Bool
    }

    /// Events that are written together, which saves system calls and lets them compress well.
    private struct Gathered {
        /// The size from which they are written, so that a slow client holds up the encoding of more.
        private static let bytesMax = 64 * 1024

        private var frames: [ByteBuffer] = []
        private var bytes = 0

        var isEmpty: Bool { self.frames.isEmpty }

        /// Returns true if it is time to write.
        mutating func add(_ frame: ByteBuffer) -> Bool {
            self.frames.append(frame)
            self.bytes += frame.readableBytes
            return self.bytes >= Self.bytesMax
        }

        mutating func take() -> [ByteBuffer] {
            defer { self = Gathered() }
            return self.frames
        }
    }

    private static let bookmarkInterval = Duration.seconds(55)
    /// The time before its timeout at which a watch gets a last bookmark, as from kube-apiserver.
    private static let lastBookmarkLead = Duration.seconds(2)

    private let watchCache: WatchCache
    private let objects: ResourceStorage
    private let call: ResourceCall
    private let selector: ObjectSelector
    /// The requirements of `selector` on fields.
    private let conditions: [FieldCondition]
    private let options: WatchQuery
    private let clock: any WallClock
    /// The start of the keys in the watched namespace, made once and not for each event; nil for all namespaces.
    private let namespacePrefix: [UInt8]?
    private let representation: Mutex<Representation>
    /// Nil once they are being sent, so that the session does not keep them for as long as it lasts.
    private let initial = Mutex<Initial?>(nil)

    /// - Throws: for a selector that is not valid.
    @inline(never) init(
        _ encoder: ObjectEncoder,
        of objects: ResourceStorage,
        in caches: WatchCaches,
        options: WatchQuery
    ) throws {
        let selector = try ObjectSelector(encoder.call)
        let keys = encoder.call.codec.keys
        let isInNamespace = keys.isNamespaced && !selector.namespace.isEmpty
        self.watchCache = caches.watchCache(for: objects)
        self.objects = objects
        self.call = encoder.call
        self.selector = selector
        self.conditions = FieldCondition.all(of: selector.fields, in: encoder.call)
        self.options = options
        self.clock = encoder.clock
        self.namespacePrefix = isInNamespace ? keys.range(namespace: selector.namespace).start : nil
        self.representation = Mutex(encoder.representation)
    }

    private var encoder: ObjectEncoder {
        ObjectEncoder(call: self.call, representation: self.representation.withLock { $0 }, clock: self.clock)
    }
    @inline(never) private var hasInitial: Bool { self.initial.withLock { $0 != nil } }
    @inline(never) private var interest: WatchInterest {
        WatchInterest(self.selector, conditions: self.conditions, of: self.call)
    }
    private var range: WatchCache.KeyRange { self.selector.range(in: self.call.codec.keys) }
    private var encoding: Representation.Encoding { self.representation.withLock { $0.encoding } }

    /// Reads the session's starting state. A thrown error becomes the response instead of a stream.
    func begin() async throws -> Start {
        // The cache must follow the store before the state is read, or changes could fall between the two.
        let known = try await self.watchCache.currentRevision()
        let version = self.options.resourceVersion.flatMap { Int64($0) } ?? 0
        let wantsState = self.options.sendsInitialEvents ?? (version == 0)
        guard wantsState else {
            return Start(cursor: version == 0 ? known : version, marksInitialEnd: false)
        }
        return Start(cursor: try await self.readInitial(), marksInitialEnd: self.options.allowsBookmarks)
    }

    /// Reads the first of the initial objects, and returns their revision.
    @inline(never) private func readInitial() async throws -> Int64 {
        var reader = ObjectReader(call: self.call, selector: self.selector, objects: self.objects)
        let values = try await reader.next()
        self.initial.withLock { $0 = (values, reader) }
        return reader.revision
    }

    /// Writes the stream; returns when the client's time is over, throws when the client is gone.
    func run(from start: Start, _ stream: any ResponseStream) async throws {
        let lastBookmark = self.clock.steady() + (self.options.timeout - Self.lastBookmarkLead)
        do {
            if self.hasInitial { try await self.tellInitial(stream) }
            if start.marksInitialEnd { try await self.bookmark(start.cursor, stream, endsInitial: true) }
            try await self.follow(from: start.cursor, lastBookmark: lastBookmark, stream)
        } catch is WatchCache.Ended {
            // The events sent so far are the complete response.
        } catch is WatchCache.Expired {
            try await self.expire(start.cursor, stream)
        } catch let error as StatusError where error.reason == .expired {
            try await self.expire(start.cursor, stream)
        }
    }

    /// Sends the initial objects as `ADDED` events.
    @inline(never) private func tellInitial(_ stream: any ResponseStream) async throws {
        guard var (values, reader) = self.initial.withLock({ $0.take() }) else { return }
        var slice = TimeSlice()
        while !values.isEmpty {
            var gathered = Gathered()
            for value in values {
                let frame = self.frame(.added, object: try self.encoder.encode(value))
                self.omitColumns()
                if gathered.add(frame) { try await stream.write(contentsOf: gathered.take()) }
                try await slice.yieldIfUsedUp()
            }
            if !gathered.isEmpty { try await stream.write(contentsOf: gathered.take()) }
            values = try await reader.next()
        }
    }

    private func follow(from start: Int64, lastBookmark: Instant, _ stream: any ResponseStream) async throws {
        try await self.requireReachable(start)
        var cursor = start
        var bookmarked = self.clock.steady()
        let interest = self.interest
        let range = self.range
        async let _ = self.wake(interest, at: lastBookmark)
        while true {
            let batch = try await self.watchCache.next(after: cursor, interest, in: range, isForClient: true)
            try await self.tell(batch.events, stream)
            cursor = batch.revision
            let now = self.clock.steady()
            let isDue = now - bookmarked > Self.bookmarkInterval || (bookmarked < lastBookmark && lastBookmark <= now)
            guard self.options.allowsBookmarks, isDue else { continue }
            bookmarked = now
            try await self.bookmark(cursor, stream, endsInitial: false)
        }
    }

    /// Wakes a watcher that most changes pass by, for its last bookmark. Without that, its next watch would have to
    /// read up to a minute of changes that do not concern it.
    private func wake(_ interest: WatchInterest, at time: Instant) async throws {
        guard self.options.allowsBookmarks, interest != .everything else { return }
        try await self.clock.sleep(for: max(time - self.clock.steady(), .zero))
        self.watchCache.wake(interest)
    }

    /// Throws `Expired` for a revision that this store will never have.
    @inline(never) private func requireReachable(_ start: Int64) async throws {
        let target = try await self.watchCache.currentRevision()
        // A former store serves again if its successor was lost, and would never reach the awaited revision. The cache
        // of a quiet resource may be far behind the store, so it only spares the question.
        if SuccessorRevision.isOfSuccessor(start, current: target),
            SuccessorRevision.isOfSuccessor(start, current: try await self.objects.store.currentRevision())
        {
            throw WatchCache.Expired()
        }
    }

    private func tell(_ events: [WatchCacheEvent], _ stream: any ResponseStream) async throws {
        var gathered = Gathered()
        for event in events {
            guard let frame = try self.frame(of: event) else { continue }
            self.omitColumns()
            if gathered.add(frame) { try await stream.write(contentsOf: gathered.take()) }
        }
        if !gathered.isEmpty { try await stream.write(contentsOf: gathered.take()) }
    }

    /// An event as this watcher sees it: an object that starts to match is added, and one that stops is deleted.
    @inline(never) private func frame(of event: WatchCacheEvent) throws -> ByteBuffer? {
        guard let (type, isPrevious) = try self.transition(event) else { return nil }
        let key = WatchCacheEvent.EncodingKey(
            type: type,
            representation: self.representation.withLock { $0 },
            schema: self.call.definition.schema
        )
        return try event.encoding(key) {
            let value = isPrevious ? event.previousValue : event.currentValue
            guard let value else { return ByteBuffer() }
            let object = try self.encoder.encode(value, revision: event.revision)
            return self.frame(type, object: object)
        }
    }

    private func transition(_ event: WatchCacheEvent) throws -> (type: WatchEventType, isPrevious: Bool)? {
        if let prefix = self.namespacePrefix, !event.key.starts(with: prefix) { return nil }
        if self.selector.isEverything {
            guard event.currentValue != nil else { return event.previousValue == nil ? nil : (.deleted, true) }
            return (event.change.isCreation ? .added : .modified, false)
        }
        let isSelected = try event.currentValue.map { try self.selects($0, of: event) } ?? false
        let wasSelected =
            try event.previousValue.map { try self.selects($0, of: event) } ?? (!event.change.isCreation && isSelected)
        switch (wasSelected, isSelected) {
        case (false, true): return (.added, false)
        case (true, true): return (.modified, false)
        case (true, false): return (.deleted, true)
        case (false, false): return nil
        }
    }

    private func selects(_ value: StoredValue, of event: WatchCacheEvent) throws -> Bool {
        let labels = self.selector.labels
        guard try labels.isEverything || labels.matches(event.labels(of: value)) else { return false }
        return try self.conditions.allSatisfy {
            $0.matches(try event.text(of: $0.field, in: value, as: self.call.definition))
        }
    }

    private func bookmark(_ revision: Int64, _ stream: any ResponseStream, endsInitial: Bool) async throws {
        try await self.write(.bookmark, object: try self.bookmarkObject(revision, endsInitial: endsInitial), to: stream)
    }

    @inline(never) private func bookmarkObject(_ revision: Int64, endsInitial: Bool) throws -> [UInt8] {
        var object = self.call.codec.definition.emptyObject
        object.objectMeta.resourceVersion = String(revision)
        var encoder = self.encoder
        if endsInitial {
            object.objectMeta.annotations = ["k8s.io/initial-events-end": "true"]
            // The client of a Table waits for this annotation even if it wants no other metadata.
            if encoder.representation.form == .table(.none) { encoder.representation.form = .table(.metadata) }
        }
        return try encoder.encode(object)
    }

    @inline(never) private func expire(_ revision: Int64, _ stream: any ResponseStream) async throws {
        let current = try await self.objects.store.currentRevision()
        let error = StatusError.expired("too old resource version: \(revision) (\(current))")
        let plain = Representation(encoding: self.encoding)
        try await self.write(.error, object: MessageBytes.encode(error.status.underlying, plain), to: stream)
    }

    private func write(_ type: WatchEventType, object: [UInt8], to stream: any ResponseStream) async throws {
        try await stream.write(self.frame(type, object: object))
        self.omitColumns()
    }

    private func frame(_ type: WatchEventType, object: [UInt8]) -> ByteBuffer {
        WatchFrames.frame(type, object: self.trimmed(object), encoding: self.encoding)
    }

    /// In a watch, only the first Table carries the column definitions.
    private func omitColumns() {
        self.representation.withLock { if case .table = $0.form { $0.hasColumns = false } }
    }

    /// Removes the trailing newline of a JSON object, which does not belong inside a frame.
    private func trimmed(_ bytes: [UInt8]) -> [UInt8] {
        bytes.last == UInt8(ascii: "\n") && self.encoding != .protobuf ? Array(bytes.dropLast()) : bytes
    }
}
