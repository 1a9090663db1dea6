internal import Core
internal import HeapModule
internal import KubernetesAPI
internal import KubernetesClient

/// The pods that wait for a node. A pure machine.
///
/// Active pods are decided about in order of priority, then of their time in the queue. A pod that found no node waits
/// until something happens that may help it, five minutes at most, and then at least until its back-off is over: 1 s
/// after the first failure, 10 s after many. While no pod is active, it need not wait for that (KEP-5142), unless its
/// last attempt was already such an early one: else a busy cluster would have its hopeless pods tried without pause.
struct SchedulingQueue {
    static let unschedulableMax = Duration.seconds(300)

    /// The result of polling the queue.
    enum Next: Hashable, Sendable {
        case pod(ObjectKey)
        case wait(until: Instant)
        case idle
    }

    /// A pod's latest scheduling attempt.
    struct Attempt: Sendable {
        /// The number of attempts so far.
        var number = 0
        var began: Instant
        /// The time at which the pod entered the queue.
        var queued: Instant
    }

    private enum Place {
        case active, backoff
        case unschedulable(plugins: Set<SchedulerPlugin>)
        /// The pod is being scheduled or bound. `events` is the event count at the start; nil if the pod has changed
        /// since.
        case inFlight(events: Int?)
    }

    private struct Entry {
        var pod: ScheduledPod
        var place = Place.active
        var attempt: Attempt
        /// The time of its arrival, or of its last failed attempt.
        var added: Instant
        /// The attempts that found no node, and the errors since the last of those. Either sets the back-off.
        var rejections = 0
        var errors = 0
        var maySkipBackoff = true
        /// The number of the entry's current ticket in a heap; other tickets for its key are stale.
        var ticket = 0
    }

    private struct Ticket: Comparable {
        var rank: Int64
        var time: Instant
        var key: ObjectKey
        var number: Int

        static func < (left: Ticket, right: Ticket) -> Bool {
            (left.rank, left.time, left.key) < (right.rank, right.time, right.key)
        }
    }

    private let backoff: Backoff
    private var entries: [ObjectKey: Entry] = [:]
    private var active = Heap<Ticket>()
    /// Pods that become active at a time.
    private var timed = Heap<Ticket>()
    /// The pods in their back-off that are tried when no other is active.
    private var early = Heap<Ticket>()
    /// The unschedulable pods by the plugins that rejected them, so that an event looks only at those it may help.
    private var rejected: [Set<SchedulerPlugin>: Set<ObjectKey>] = [:]
    private var ticketCount = 0
    private var eventCount = 0
    /// The number of attempts for all pods so far.
    private(set) var attemptCount = 0

    init(backoff: Backoff = SchedulerSettings().backoff) { self.backoff = backoff }

    /// The pod of a key that waits here.
    func pod(_ key: ObjectKey) -> ScheduledPod? { self.entries[key]?.pod }

    func attempt(of key: ObjectKey) -> Attempt? { self.entries[key]?.attempt }

    /// The number of waiting pods by the names of kube-scheduler's queues.
    var pendingCounts: [(queue: String, count: Int)] {
        var active = 0
        var backoff = 0
        var unschedulable = 0
        for entry in self.entries.values {
            switch entry.place {
            case .active: active += 1
            case .backoff: backoff += 1
            case .unschedulable: unschedulable += 1
            case .inFlight: break
            }
        }
        return [("active", active), ("backoff", backoff), ("unschedulable", unschedulable)]
    }

    /// The number of unschedulable pods, by the name of a plugin that rejected them and then by profile.
    var rejectedCounts: [String: [String: Int]] {
        var counts: [String: [String: Int]] = [:]
        for entry in self.entries.values {
            guard case .unschedulable(let plugins) = entry.place else { continue }
            for plugin in plugins { counts[plugin.rawValue, default: [:]][entry.pod.profileName, default: 0] += 1 }
        }
        return counts
    }

    /// Adds or updates an unscheduled pod. Most status changes do not trigger a new attempt.
    mutating func set(_ pod: ScheduledPod, now: Instant) {
        guard var entry = self.entries[pod.key], entry.pod.uid == pod.uid else {
            self.remove(pod.key)
            return self.move(Entry(pod: pod, attempt: Attempt(began: now, queued: now), added: now), to: .active)
        }
        let old = entry.pod.pod
        let new = pod.pod
        // A pod that has lost its nominated node must look for another.
        let isOutdone = !old.status.nominatedNodeName.isEmpty && new.status.nominatedNodeName.isEmpty
        let hasChanged =
            old.spec != new.spec || entry.pod.traits.labels != pod.traits.labels || isOutdone
            || old.status.resourceClaimStatuses != new.status.resourceClaimStatuses
        entry.pod = pod
        if hasChanged, case .inFlight = entry.place { entry.place = .inFlight(events: nil) }
        self.entries[pod.key] = entry
        if hasChanged, case .unschedulable = entry.place { self.move(entry, to: .backoff) }
    }

    /// Removes a pod that was bound or deleted.
    mutating func remove(_ key: ObjectKey) {
        if let entry = self.entries.removeValue(forKey: key) { self.leavePlace(entry) }
    }

    /// The next pod to decide about; it is in flight from then on.
    mutating func next(now: Instant) -> Next {
        while let ticket = self.timed.min {
            let entry = self.entry(of: ticket)
            guard entry == nil || ticket.time <= now else { break }
            self.timed.removeMin()
            if let entry { self.move(entry, to: .active) }
        }
        while let ticket = self.early.min, self.entry(of: ticket) == nil { self.early.removeMin() }
        while let ticket = self.active.popMin() ?? self.early.popMin() {
            guard var entry = self.entry(of: ticket) else { continue }
            entry.maySkipBackoff = if case .active = entry.place { true } else { false }
            entry.attempt.number += 1
            entry.attempt.began = now
            self.attemptCount += 1
            self.move(entry, to: .inFlight(events: self.eventCount))
            return .pod(ticket.key)
        }
        return self.timed.min.map { .wait(until: $0.time) } ?? .idle
    }

    /// Records that the pod in flight is unschedulable.
    /// - Parameters:
    ///   - plugins: the plugins that rejected nodes; empty if any event may help.
    ///   - hasPreempted: the back-off is kept, so that the watch tells of the victims before the next attempt.
    mutating func unschedulable(
        _ key: ObjectKey,
        plugins: Set<SchedulerPlugin>,
        hasPreempted: Bool = false,
        now: Instant
    ) {
        guard var entry = self.entries[key], case .inFlight(let events) = entry.place else { return }
        entry.added = now
        entry.rejections = entry.rejections + 1
        entry.errors = 0
        if hasPreempted { entry.maySkipBackoff = false }
        self.move(entry, to: events == self.eventCount ? .unschedulable(plugins: plugins) : .backoff)
    }

    /// Records that the pod in flight could not be bound.
    mutating func failed(_ key: ObjectKey, now: Instant) {
        guard var entry = self.entries[key] else { return }
        entry.added = now
        entry.errors += 1
        self.move(entry, to: .backoff)
    }

    /// Requeues the unschedulable pods that an event may help.
    mutating func wake(_ event: ClusterEvent, namespaces: [String: [String: String]] = [:]) {
        self.eventCount += 1
        var woken: [Entry] = []
        for (plugins, keys) in self.rejected {
            let concerned = plugins.filter(event.concerns)
            guard plugins.isEmpty || !concerned.isEmpty else { continue }
            woken += keys.compactMap { self.entries[$0] }.filter { entry in
                plugins.isEmpty || concerned.contains { event.mayHelp(entry.pod, past: $0, namespaces: namespaces) }
            }
        }
        for entry in woken { self.move(entry, to: .backoff) }
    }

    private func entry(of ticket: Ticket) -> Entry? {
        self.entries[ticket.key].flatMap { $0.ticket == ticket.number ? $0 : nil }
    }

    private mutating func move(_ old: Entry, to place: Place) {
        self.leavePlace(old)
        self.ticketCount += 1
        var entry = old
        entry.place = place
        entry.ticket = self.ticketCount
        var ticket = Ticket(rank: 0, time: entry.added, key: entry.pod.key, number: entry.ticket)
        self.entries[ticket.key] = entry
        switch place {
        case .inFlight: return
        case .active:
            ticket.rank = -Int64(entry.pod.priority)
            return self.active.insert(ticket)
        case .backoff:
            let failures = entry.errors > 0 ? entry.errors : entry.rejections
            ticket.time = entry.added + self.backoff.delay(afterFailures: max(1, failures))
            if entry.maySkipBackoff, case .unschedulable(let plugins) = old.place, !plugins.isEmpty {
                var early = ticket
                early.rank = -Int64(entry.pod.priority)
                self.early.insert(early)
            }
        case .unschedulable(let plugins):
            self.rejected[plugins, default: []].insert(ticket.key)
            ticket.time = entry.added + Self.unschedulableMax
        }
        self.timed.insert(ticket)
    }

    private mutating func leavePlace(_ entry: Entry) {
        guard case .unschedulable(let plugins) = entry.place else { return }
        self.rejected[plugins]?.remove(entry.pod.key)
        if self.rejected[plugins]?.isEmpty == true { self.rejected[plugins] = nil }
    }
}
