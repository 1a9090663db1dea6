/// A pure state machine that turns occurrences into Event objects. A repeat raises the count of the existing Event. Its
/// cache is bounded, and evicts the least recently seen events first.
package struct EventCorrelator: Sendable {
    /// The maximum number of cached events.
    package static let entriesMax = 4096
    /// The API server's default time to live of an event after its last change. Older ones need not be remembered.
    private static let lifetime = Duration.seconds(3600)
    /// The number of observations between sweeps for expired events.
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
        /// The object's resource version at the first occurrence.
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
    ///   - component: the reporting component: `kubelet`, `deployment-controller`, …
    ///   - host: the component's node, if it belongs to one.
    package init(component: String, host: String = "") {
        self.component = component
        self.host = host
    }

    /// Returns the Event to write. The caller creates it if its count is 1, and updates it otherwise.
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
            name: Self.name(about: object.name, stamp: stamp),
            resourceVersion: object.resourceVersion,
            first: now,
            last: now,
            lastSeen: self.seen
        )
        self.entries[identity] = entry
        if self.entries.count > Self.entriesMax { self.forgetOldest() }
        return self.makeEvent(identity, entry, now: now)
    }

    /// Forgets an event that the server no longer has, so that the next occurrence creates a new one.
    package mutating func forget(_ event: CoreV1.Event) {
        self.entries = self.entries.filter { $0.value.name != event.metadata.name }
    }

    /// Names an event after its object, or with a UUID if that would not be a valid name.
    private static func name(about object: String, stamp: UInt64) -> String {
        let name = "\(object).\(String(stamp, radix: 16))"
        if NameRules.dnsSubdomain(name).isEmpty { return name }
        var generator = SeededGenerator(seed: stamp)
        return RandomText.uuid(using: &generator)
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
        // Evict a quarter at a time, so that the sort is rarely needed.
        let byAge = self.entries.values.map(\.lastSeen).sorted()
        let limit = byAge[byAge.count / 4]
        self.entries = self.entries.filter { $0.value.lastSeen > limit }
    }
}
