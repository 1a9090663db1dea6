internal import HeapModule

/// Decides when leases expire and when their remaining TTLs are checkpointed. Only the leader holds this state, in
/// memory; a new leader starts from the last checkpoints.
///
/// Time is a monotonic duration since some fixed moment. Transitions: started → (renewed)* → lapsed (expired), then
/// revoked through the log → stopped.
package struct LeaseMachine: Sendable {
    /// The result of a lease renewal.
    package struct Renewal: Hashable, Sendable {
        /// The number of seconds from now until the lease expires.
        package var timeToLive: Int64
        /// The newest checkpoint that recorded a shorter TTL; nil if there is none. The renewal makes it obsolete, so
        /// the caller must tell all members and then call `didEnd`.
        package var checkpoint: CheckpointNumber?

        /// Creates a renewal result.
        package init(timeToLive: Int64, checkpoint: CheckpointNumber?) {
            self.timeToLive = timeToLive
            self.checkpoint = checkpoint
        }
    }

    /// Identifies a checkpoint among those of all leases in one machine.
    package typealias CheckpointNumber = UInt64

    /// A timer for a lease. A superseded timer stays in its heap until it is due.
    private struct Alarm: Comparable, Sendable {
        var deadline: Duration
        var id: Int64

        static func < (left: Alarm, right: Alarm) -> Bool {
            (left.deadline, left.id) < (right.deadline, right.id)
        }
    }

    private struct Running: Sendable {
        var deadline: Duration
        var timeToLive: Int64
        /// The time of the next checkpoint; nil if the lease expires first.
        var checkpointAt: Duration?
        /// The newest checkpoint, replicated or in flight, that recorded less than the full TTL.
        var checkpoint: CheckpointNumber?
        /// True if the lease has expired and can no longer be renewed.
        var isLapsed = false
        /// True if `takeLapsed` has returned the lease, so the caller is revoking it.
        var isNamed = false
    }

    private let checkpointInterval: Duration
    private var running: [Int64: Running] = [:]
    private var alarms = Heap<Alarm>()
    private var checkpointAlarms = Heap<Alarm>()
    private var lastCheckpoint: CheckpointNumber = 0

    /// Creates a machine without leases. A lease is checkpointed after each `checkpointInterval` without a renewal.
    package init(checkpointInterval: Duration = .seconds(300)) {
        self.checkpointInterval = checkpointInterval
    }

    /// Starts or restarts a lease's timer, with `remaining` seconds or, if that is 0, the full TTL.
    package mutating func start(_ id: Int64, timeToLive: Int64, remaining: Int64 = 0, now: Duration) {
        let deadline = now + .seconds(remaining > 0 ? remaining : timeToLive)
        self.running[id] = Running(deadline: deadline, timeToLive: timeToLive)
        if remaining > 0 { self.noteCheckpoint(of: id) }
        self.schedule(Alarm(deadline: deadline, id: id))
        self.scheduleCheckpoint(of: id, now: now)
    }

    /// Renews a lease; nil if it is not started or has expired.
    package mutating func renew(_ id: Int64, now: Duration) -> Renewal? {
        // The revocation of an expired lease may be in the log already, so a renewal would be a false promise.
        guard let lease = self.running[id], !lease.isLapsed, lease.deadline > now else { return nil }
        self.start(id, timeToLive: lease.timeToLive, now: now)
        // The checkpoint stays until all members know of the renewal; see `didEnd`.
        self.running[id]?.checkpoint = lease.checkpoint
        return Renewal(timeToLive: lease.timeToLive, checkpoint: lease.checkpoint)
    }

    /// Stops a lease's timer.
    package mutating func stop(_ id: Int64) {
        self.running[id] = nil
    }

    /// Returns the remaining TTL in whole seconds, at least 0; nil if the lease is not started.
    package func remaining(_ id: Int64, now: Duration) -> Int64? {
        self.running[id].map { max(0, ($0.deadline - now).components.seconds) }
    }

    /// The next deadline for calling `takeLapsed` or `takeCheckpoints`.
    package var nextDeadline: Duration? {
        switch (self.alarms.min?.deadline, self.checkpointAlarms.min?.deadline) {
        case (let lapse?, let checkpoint?): min(lapse, checkpoint)
        case (let lapse, let checkpoint): lapse ?? checkpoint
        }
    }

    /// Returns up to `limit` expired leases, in deadline order. Each is returned once; a caller that fails to revoke
    /// one calls `retry`.
    package mutating func takeLapsed(now: Duration, limit: Int) -> [Int64] {
        var lapsed: [Int64] = []
        while lapsed.count < limit, let alarm = self.alarms.min, alarm.deadline <= now {
            self.alarms.removeMin()
            // A renewal leaves the former timer in the heap. Only the one with the current deadline counts.
            guard let lease = self.running[alarm.id], lease.deadline == alarm.deadline, !lease.isNamed else {
                continue
            }
            self.running[alarm.id]?.isLapsed = true
            self.running[alarm.id]?.isNamed = true
            lapsed.append(alarm.id)
        }
        return lapsed
    }

    /// Makes `takeLapsed` return a lease again in one second, after its revocation may have failed. The lease stays
    /// expired, because the revocation may also have succeeded.
    package mutating func retry(_ id: Int64, now: Duration) {
        guard self.running[id] != nil else { return }
        let deadline = now + .seconds(1)
        self.running[id]?.isNamed = false
        self.running[id]?.deadline = deadline
        self.schedule(Alarm(deadline: deadline, id: id))
    }

    // MARK: Checkpoints

    /// Returns up to `limit` checkpoints that are due. Each lease's next one is due an interval later, whether or not
    /// this one is replicated.
    package mutating func takeCheckpoints(now: Duration, limit: Int) -> [LeaseCheckpoint] {
        var due: [LeaseCheckpoint] = []
        while due.count < limit, let alarm = self.checkpointAlarms.min, alarm.deadline <= now {
            self.checkpointAlarms.removeMin()
            guard let lease = self.running[alarm.id], lease.checkpointAt == alarm.deadline, !lease.isLapsed,
                lease.deadline > now
            else { continue }
            due.append(LeaseCheckpoint(id: alarm.id, remaining: Self.wholeSeconds(lease.deadline - now)))
            // From now on, a renewal has to cancel this checkpoint, which is in flight.
            self.noteCheckpoint(of: alarm.id)
            self.scheduleCheckpoint(of: alarm.id, now: now)
        }
        return due
    }

    /// Records that all members have reset the lease to its full TTL after the checkpoint `number`. A newer checkpoint
    /// may be in flight; it is kept, so that the next renewal cancels it too.
    package mutating func didEnd(_ number: CheckpointNumber, of id: Int64) {
        if self.running[id]?.checkpoint == number { self.running[id]?.checkpoint = nil }
    }

    private mutating func noteCheckpoint(of id: Int64) {
        self.lastCheckpoint += 1
        self.running[id]?.checkpoint = self.lastCheckpoint
    }

    /// Rounds up, as etcd does, so that a leader that resumes from a checkpoint does not expire the lease early.
    private static func wholeSeconds(_ duration: Duration) -> Int64 {
        let (seconds, attoseconds) = duration.components
        return attoseconds > 0 ? seconds + 1 : seconds
    }

    private mutating func scheduleCheckpoint(of id: Int64, now: Duration) {
        guard let lease = self.running[id] else { return }
        let next = now + self.checkpointInterval
        self.running[id]?.checkpointAt = lease.deadline > next ? next : nil
        if lease.deadline > next { self.checkpointAlarms.insert(Alarm(deadline: next, id: id)) }
        guard Self.isCrowded(self.checkpointAlarms, self.running.count) else { return }
        self.checkpointAlarms = Heap(
            self.running.compactMap { id, lease in lease.checkpointAt.map { Alarm(deadline: $0, id: id) } }
        )
    }

    private mutating func schedule(_ alarm: Alarm) {
        self.alarms.insert(alarm)
        guard Self.isCrowded(self.alarms, self.running.count) else { return }
        let current = self.running.filter { !$0.value.isNamed }
        self.alarms = Heap(current.map { Alarm(deadline: $0.value.deadline, id: $0.key) })
    }

    /// Returns true if the superseded timers that renewals leave behind far outnumber the leases, so that the heap
    /// should be rebuilt.
    private static func isCrowded(_ alarms: Heap<Alarm>, _ count: Int) -> Bool {
        alarms.count > 64 + 4 * count
    }
}
