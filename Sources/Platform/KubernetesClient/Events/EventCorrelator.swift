package import Core
package import KubernetesAPI
internal import Wire

/// Turns what happens into Event objects: the same happening again raises the count of the event there is. A pure
/// machine; what it remembers is bounded, and forgotten the least recently seen first.
package struct EventCorrelator: Sendable {
    /// Events remembered.
    package static let entriesMax = 4096
    /// The API server's default time to live of an event after its last change. Older ones need not be remembered.
    private static let lifetime = Duration.seconds(3600)
    /// After so many observations the expired events are forgotten.
    private static let sweepInterval = 64

    /// The key by which events are deduplicated.
    private struct Identity: Hashable {
        var object: CoreV1.ObjectReference
        var type: EventType
        var reason: String
        var message: String
    }

    /// The part of an event that is not in its key, as thousands are cached.
    private struct Entry {
        var name: String
        /// Of the object when it happened first.
        var resourceVersion: String
        var first: Instant
        var last: Instant
        var count: Int32 = 1
        var lastSeen: Int
    }

    private let component: String
    private let host: String
    private var entries: [Identity: Entry] = [:]
    private var seen = 0

    /// - Parameters:
    ///   - component: who tells: `kubelet`, `deployment-controller`, …
    ///   - host: the node it tells of, if it is one node's.
    package init(component: String, host: String = "") {
        self.component = component
        self.host = host
    }

    /// The event to write; its count is 1 when it is to be made, and more when it is to be replaced.
    package mutating func observe(
        _ object: CoreV1.ObjectReference,
        _ type: EventType,
        reason: String,
        message: String,
        now: Instant
    ) -> CoreV1.Event {
        var subject = object
        subject.resourceVersion = ""
        let identity = Identity(object: subject, type: type, reason: reason, message: message)
        self.seen += 1
        if self.seen.isMultiple(of: Self.sweepInterval) { self.forgetExpired(now: now) }
        if var entry = self.entries[identity] {
            entry.count += 1
            (entry.last, entry.lastSeen) = (now, self.seen)
            self.entries[identity] = entry
            return self.makeEvent(identity, entry, now: now)
        }
        // The sequence number keeps events of one moment apart.
        let stamp = UInt64(bitPattern: now.nanosecondsSinceEpoch) &+ UInt64(self.seen % 1000)
        let entry = Entry(
            name: "\(object.name).\(String(stamp, radix: 16))",
            resourceVersion: object.resourceVersion,
            first: now,
            last: now,
            lastSeen: self.seen
        )
        self.entries[identity] = entry
        if self.entries.count > Self.entriesMax { self.forgetOldest() }
        return self.makeEvent(identity, entry, now: now)
    }

    /// The server does not have the event any more: it is made anew the next time.
    package mutating func forget(_ event: CoreV1.Event) {
        self.entries = self.entries.filter { $0.value.name != event.metadata.name }
    }

    private func makeEvent(_ identity: Identity, _ entry: Entry, now: Instant) -> CoreV1.Event {
        CoreV1.Event {
            $0.metadata.name = entry.name
            $0.metadata.namespace = identity.object.namespace.nonEmpty ?? "default"
            $0.involvedObject = identity.object
            $0.involvedObject.resourceVersion = entry.resourceVersion
            $0.reason = identity.reason
            $0.message = identity.message
            $0.source.component = self.component
            $0.source.host = self.host
            $0.reportingComponent = self.component
            $0.reportingInstance = self.host
            $0.firstTimestamp = MetaV1.Time(entry.first)
            $0.lastTimestamp = MetaV1.Time(now)
            $0.count = entry.count
            $0.type = identity.type.rawValue
        }
    }

    private mutating func forgetExpired(now: Instant) {
        let expired = self.entries.filter { now - $0.value.last > Self.lifetime }
        for identity in expired.keys { self.entries[identity] = nil }
    }

    private mutating func forgetOldest() {
        // A quarter at a time, so that the search is paid for rarely.
        let byAge = self.entries.values.map(\.lastSeen).sorted()
        let limit = byAge[byAge.count / 4]
        self.entries = self.entries.filter { $0.value.lastSeen > limit }
    }
}
