/// A pure state machine for leader election with a Lease object that the leader renews.
///
/// It never compares wall clocks, which differ between machines and may be set. A lease has expired when this process
/// has not seen it change for the lease duration. `now` is always the steady clock's time; `wall` is the wall clock
/// time that is written into the Lease for others to read.
package struct LeaderElection: Sendable {
    /// The time for which a lease stays valid without renewal.
    package static let leaseDuration = Duration.seconds(15)
    /// The time for which a leader retries renewal before it steps down.
    package static let renewDeadline = Duration.seconds(10)
    /// The pause between attempts.
    package static let retryPeriod = Duration.seconds(2)
    /// The duration of the lease of a candidate that has no rivals. It is renewed after half of that time.
    package static let loneLeaseDuration = Duration.seconds(600)

    /// The action to take on the Lease that was read.
    package enum Decision: Hashable, Sendable {
        /// Write this Lease, and call `renewed` if that succeeds.
        case write(CoordinationV1.Lease)
        /// This process holds a long lease that is not due: call `confirmed`.
        case keep
        /// Somebody else leads with a long lease, although it has a rival. Write this Lease, which has the usual
        /// duration. A living leader reads it within the renew deadline, and renews it as usual.
        case shorten(CoordinationV1.Lease)
        /// Somebody else leads.
        case follow
    }

    /// The candidate's unique name, which it writes as the Lease's `holderIdentity`.
    package let identity: String
    /// True while no other candidate is expected. The leader then takes a long lease, which spares the disk. A wrong
    /// value never makes two leaders, since every candidate waits for the duration in the Lease.
    package var isAlone = false
    private let key: ObjectKey
    private var observed: CoordinationV1.LeaseSpec?
    private var observedAt: Instant?
    private var renewedAt: Instant?
    private var writtenAt: Instant?

    /// A candidate called `identity` for the lease that `key` names.
    package init(identity: String, key: ObjectKey) {
        self.identity = identity
        self.key = key
    }

    /// Returns true if this process is the leader.
    package func isLeader(now: Instant) -> Bool { self.remainingTerm(now: now) > .zero }

    /// The time for which this process leads without another renewal.
    func remainingTerm(now: Instant) -> Duration {
        self.renewedAt.map { max(.zero, Self.renewDeadline - (now - $0)) } ?? .zero
    }

    /// Decides what to do with the Lease that was read. `lease` is nil if it does not exist.
    package mutating func decide(_ lease: CoordinationV1.Lease?, now: Instant, wall: Instant) -> Decision {
        guard let lease else {
            return .write(
                CoordinationV1.Lease {
                    $0.metadata.namespace = self.key.namespace
                    $0.metadata.name = self.key.name
                    $0.spec = self.claim(transitions: 0, acquired: wall, wall: wall)
                }
            )
        }
        if self.observed != lease.spec {
            self.observed = lease.spec
            self.observedAt = now
        }
        let holder = lease.spec.holderIdentity ?? ""
        let duration = Duration.seconds(Int(lease.spec.leaseDurationSeconds ?? 0))
        let isHeld = !holder.isEmpty && self.observedAt.map { now - $0 < duration } ?? false
        guard holder == self.identity || !isHeld else {
            self.renewedAt = nil
            // The renew deadline of other programs is unknown. Those of Kubernetes have an underscore in their names.
            let isOfControlPlane = self.key.namespace == "kube-system" && !holder.contains("_")
            guard !self.isAlone, duration == Self.loneLeaseDuration, isOfControlPlane else { return .follow }
            var shortened = lease
            shortened.spec.leaseDurationSeconds = Int32(Self.leaseDuration.components.seconds)
            return .shorten(shortened)
        }
        if self.isAlone, holder == self.identity, duration == Self.loneLeaseDuration, let writtenAt,
            now - writtenAt < duration / 2
        {
            return .keep
        }
        var renewed = lease
        let isOwn = holder == self.identity
        let transitions = (lease.spec.leaseTransitions ?? 0).plus(isOwn ? 0 : 1)
        let acquired = isOwn ? lease.spec.acquireTime?.instant ?? wall : wall
        renewed.spec = self.claim(transitions: transitions, acquired: acquired, wall: wall)
        return .write(renewed)
    }

    /// Records that the Lease from `decide` was written at `now`.
    package mutating func renewed(now: Instant) {
        self.renewedAt = now
        self.writtenAt = now
    }

    /// Records that the Lease for which `decide` said `keep` was read at `now`.
    package mutating func confirmed(now: Instant) {
        self.renewedAt = now
    }

    /// The lease to write when stepping down, so that the next leader need not wait.
    package func release(_ lease: CoordinationV1.Lease, wall: Instant) -> CoordinationV1.Lease? {
        guard lease.spec.holderIdentity == self.identity else { return nil }
        var released = lease
        released.spec.holderIdentity = ""
        released.spec.leaseDurationSeconds = 1
        released.spec.renewTime = MetaV1.MicroTime(wall)
        return released
    }

    private func claim(transitions: Int32, acquired: Instant, wall: Instant) -> CoordinationV1.LeaseSpec {
        CoordinationV1.LeaseSpec {
            $0.holderIdentity = self.identity
            $0.leaseDurationSeconds = Int32(
                (self.isAlone ? Self.loneLeaseDuration : Self.leaseDuration).components.seconds
            )
            $0.acquireTime = MetaV1.MicroTime(acquired)
            $0.renewTime = MetaV1.MicroTime(wall)
            $0.leaseTransitions = transitions
        }
    }
}
