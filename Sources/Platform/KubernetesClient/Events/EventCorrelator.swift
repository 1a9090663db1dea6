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

    /// The part of an event that a repeat does not bring along. Each recorder caches thousands, so it is small.
    private struct Entry {
        /// The number in the event's name.
        var stamp: UInt64
        /// The object's resource version at the first occurrence.
        var resourceVersion: String
        var first: Instant
        var last: Instant
        var lastSeen = 0
        var count: Int32 = 0
    }

    private let component: String
    private let host: String
    private var entries: [Int: Entry] = [:]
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
        self.seen += 1
        if self.seen.isMultiple(of: Self.sweepInterval) { self.forgetExpired(now: now) }
        var event = CoreV1.Event {
            $0.metadata.namespace = object.namespace.nonEmpty ?? "default"
            $0.involvedObject = object
            $0.reason = reason
            $0.message = action == nil ? message : Self.cut(message, to: Self.bytesMax.note)
            $0.type = type.rawValue
            $0.action = action?.name ?? ""
            $0.related = action?.related
        }
        let key = Self.key(of: event)
        // The sequence number keeps events of one moment apart.
        let stamp = UInt64(bitPattern: now.nanosecondsSinceEpoch) &+ UInt64(self.seen % 1000)
        let fresh = Entry(stamp: stamp, resourceVersion: object.resourceVersion, first: now, last: now)
        var entry = self.entries[key] ?? fresh
        entry.count += 1
        entry.last = now
        entry.lastSeen = self.seen
        self.entries[key] = entry
        if self.entries.count > Self.entriesMax { self.forgetOldest() }
        self.complete(&event, from: entry, hasAction: action != nil)
        return event
    }

    /// Forgets an event that the server no longer has, so that the next occurrence creates a new one.
    package mutating func forget(_ event: CoreV1.Event) {
        let key = Self.key(of: event)
        let name = self.entries[key].map { Self.name(about: event.involvedObject.name, stamp: $0.stamp) }
        if name == event.metadata.name { self.entries[key] = nil }
    }

    /// The key by which events are deduplicated. It is a randomly seeded hash of 64 bits, so that no text is kept.
    private static func key(of event: CoreV1.Event) -> Int {
        var subject = event.involvedObject
        subject.resourceVersion = ""
        var hasher = Hasher()
        hasher.combine([subject, event.related])
        hasher.combine([event.type, event.reason, event.message, event.action])
        return hasher.finalize()
    }

    /// Names an event after its object, or with a UUID if that would not be a valid name.
    private static func name(about object: String, stamp: UInt64) -> String {
        let name = "\(object).\(String(stamp, radix: 16))"
        if NameRules.dnsSubdomain(name).isEmpty { return name }
        var generator = SeededGenerator(seed: stamp)
        return RandomText.uuid(using: &generator)
    }

    /// Gives an event its name, source, times and count.
    private func complete(_ event: inout CoreV1.Event, from entry: Entry, hasAction: Bool) {
        event.metadata.name = Self.name(about: event.involvedObject.name, stamp: entry.stamp)
        event.involvedObject.resourceVersion = entry.resourceVersion
        event.reportingComponent = self.component
        guard hasAction else {
            event.reportingInstance = self.host
            event.source.component = self.component
            event.source.host = self.host
            event.firstTimestamp = MetaV1.Time(entry.first)
            event.lastTimestamp = MetaV1.Time(entry.last)
            event.count = entry.count
            return
        }
        event.reportingInstance = Self.cut("\(self.component)-\(self.host)", to: Self.bytesMax.instance)
        event.eventTime = MetaV1.MicroTime(entry.first)
        guard entry.count > 1 else { return }
        event.series = CoreV1.EventSeries {
            $0.count = entry.count
            $0.lastObservedTime = MetaV1.MicroTime(entry.last)
        }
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
        for key in expired.keys { self.entries[key] = nil }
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
