/// A pure state machine that turns occurrences into Event objects. A repeat raises the count of the existing Event. Its
/// cache is bounded, and evicts the least recently seen events first.
package struct EventCorrelator: Sendable {
    /// The maximum number of cached events.
    package static let entriesMax = 4096
    /// The API server's default time to live of an event after its last change. Older ones need not be remembered.
    private static let lifetime = Duration.seconds(3600)
    /// The number of observations between sweeps for expired events.
    private static let sweepInterval = 64

    /// The API's limits for an event with an action.
    private static let bytesMax = (note: 1024, instance: 128)

    /// The key by which events are deduplicated.
    private struct Identity: Hashable {
        var object: CoreV1.ObjectReference
        var type: EventType
        var reason: String
        var message: String
        var action: EventAction?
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

    /// Returns the Event to write. The caller creates it at its first occurrence, and updates it otherwise.
    /// - Parameter action: gives the event the fields of `events.k8s.io`, in place of the deprecated ones.
    package mutating func observe(
        _ object: CoreV1.ObjectReference,
        _ type: EventType,
        reason: String,
        message: String,
        action: EventAction? = nil,
        now: Instant
    ) -> CoreV1.Event {
        var subject = object
        subject.resourceVersion = ""
        let identity = Identity(object: subject, type: type, reason: reason, message: message, action: action)
        self.seen += 1
        if self.seen.isMultiple(of: Self.sweepInterval) { self.forgetExpired(now: now) }
        if var entry = self.entries[identity] {
            entry.count += 1
            entry.last = now
            entry.lastSeen = self.seen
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
        var event = CoreV1.Event {
            $0.metadata.name = entry.name
            $0.metadata.namespace = identity.object.namespace.nonEmpty ?? "default"
            $0.involvedObject = identity.object
            $0.involvedObject.resourceVersion = entry.resourceVersion
            $0.reason = identity.reason
            $0.message = identity.message
            $0.reportingComponent = self.component
            $0.reportingInstance = self.host
            $0.type = identity.type.rawValue
        }
        guard let action = identity.action else {
            event.source.component = self.component
            event.source.host = self.host
            event.firstTimestamp = MetaV1.Time(entry.first)
            event.lastTimestamp = MetaV1.Time(now)
            event.count = entry.count
            return event
        }
        event.action = action.name
        event.related = action.related
        event.reportingInstance = Self.cut("\(self.component)-\(self.host)", to: Self.bytesMax.instance)
        event.message = Self.cut(identity.message, to: Self.bytesMax.note)
        event.eventTime = MetaV1.MicroTime(entry.first)
        guard entry.count > 1 else { return event }
        event.series = CoreV1.EventSeries {
            $0.count = entry.count
            $0.lastObservedTime = MetaV1.MicroTime(now)
        }
        return event
    }

    /// Shortens a text that has too many bytes, and marks the cut.
    private static func cut(_ text: String, to bytesMax: Int) -> String {
        guard text.utf8.count > bytesMax else { return text }
        let mark = " ..."
        var rest = String(decoding: text.utf8.prefix(bytesMax - mark.utf8.count), as: UTF8.self)
        // A character that was cut in two has become a replacement character, which may be longer.
        while rest.utf8.count + mark.utf8.count > bytesMax { rest.unicodeScalars.removeLast() }
        return rest + mark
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

extension CoreV1.Event {
    /// The number of times that the event has occurred, in either of its forms.
    package var occurrences: Int32 { self.series?.count ?? Swift.max(1, self.count) }

    /// The time of its last occurrence in seconds since the epoch, in either of its forms.
    package var lastSeenSeconds: Int64 {
        self.series?.lastObservedTime.seconds ?? Swift.max(self.lastTimestamp.seconds, self.eventTime.seconds)
    }
}
