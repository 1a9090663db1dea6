import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

struct LeaderElectionTests {
    private let start = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)
    private let key = ObjectKey(namespace: "kube-system", name: "kube-scheduler")

    @Test func takesAFreeLeaseAndKeepsIt() throws {
        var election = LeaderElection(identity: "a", key: self.key)
        let lease = try #require(self.written(election.decide(nil, now: self.start)))
        #expect(lease.spec.holderIdentity == "a")
        #expect(lease.spec.leaseDurationSeconds == 15)
        #expect(!election.isLeader(now: self.start))
        election.renewed(now: self.start)
        #expect(election.isLeader(now: self.start))
        let later = self.start + .seconds(2)
        let renewed = try #require(self.written(election.decide(lease, now: later)))
        #expect(renewed.spec.acquireTime == lease.spec.acquireTime)
        #expect(renewed.spec.renewTime?.instant == later)
        #expect(renewed.spec.leaseTransitions == 0)
        #expect(!election.isLeader(now: self.start + .seconds(10)))
    }

    @Test func aLoneLeaderWritesSeldomAndRivalsWaitAsLong() throws {
        var election = LeaderElection(identity: "a", key: self.key)
        election.isAlone = true
        let lease = try #require(self.written(election.decide(nil, now: self.start)))
        election.renewed(now: self.start)
        let later = self.start + .seconds(299)
        #expect(election.decide(lease, now: later) == .keep)
        election.confirmed(now: later)
        #expect(election.isLeader(now: later))
        #expect(self.written(election.decide(lease, now: later + .seconds(1)))?.spec.leaseDurationSeconds == 600)
        var rival = LeaderElection(identity: "b", key: self.key)
        rival.isAlone = true
        for now in [self.start, later + .seconds(300)] { #expect(rival.decide(lease, now: now) == .follow) }
        election.isAlone = false
        #expect(self.written(election.decide(lease, now: later))?.spec.leaseDurationSeconds == 15)
    }

    /// The first control plane fails just after others have joined.
    @Test(arguments: ["a", "a_1234"]) func aRivalShortensALoneLeaseAndThenWaitsAsUsual(holder: String) throws {
        var first = LeaderElection(identity: holder, key: self.key)
        first.isAlone = true
        let lease = try #require(self.written(first.decide(nil, now: self.start)))
        first.renewed(now: self.start)
        var rival = LeaderElection(identity: "b", key: self.key)
        guard case .shorten(let shortened) = rival.decide(lease, now: self.start) else {
            #expect(holder == "a_1234")
            return
        }
        #expect(holder == "a" && shortened.spec.holderIdentity == holder)
        #expect(self.written(first.decide(shortened, now: self.start + .seconds(2))) != nil)
        #expect(rival.decide(shortened, now: self.start + .seconds(2)) == .follow)
        #expect(rival.decide(shortened, now: self.start + .seconds(16)) == .follow)
        #expect(self.written(rival.decide(shortened, now: self.start + .seconds(17)))?.spec.holderIdentity == "b")
    }

    @Test func takesOverOnlyWhatHasNotChangedForTheLeaseDuration() throws {
        var first = LeaderElection(identity: "a", key: self.key)
        let lease = try #require(self.written(first.decide(nil, now: self.start)))
        var second = LeaderElection(identity: "b", key: self.key)
        // The other's clock may be far off: only changes count.
        let now = self.start + .seconds(1000)
        #expect(second.decide(lease, now: now) == .follow)
        #expect(second.decide(lease, now: now + .seconds(14)) == .follow)
        let taken = try #require(self.written(second.decide(lease, now: now + .seconds(15))))
        #expect(taken.spec.holderIdentity == "b")
        #expect(taken.spec.leaseTransitions == 1)
    }

    /// The machine's clock is set while a lease is held: it is neither lost nor taken for it.
    @Test(arguments: [-86_400, 86_400]) func aClockThatIsSetChangesNoLeader(seconds: Int) throws {
        var first = LeaderElection(identity: "a", key: self.key)
        let lease = try #require(self.written(first.decide(nil, now: self.start)))
        first.renewed(now: self.start)
        var second = LeaderElection(identity: "b", key: self.key)
        #expect(second.decide(lease, now: self.start) == .follow)
        let later = self.start + .seconds(2)
        let wall = self.start + .seconds(2 + seconds)
        #expect(second.decide(lease, now: later, wall: wall) == .follow)
        #expect(first.isLeader(now: later))
        let renewed = try #require(self.written(first.decide(lease, now: later, wall: wall)))
        #expect(renewed.spec.renewTime?.instant == wall)
        // Whoever leads no more is followed as soon as without that.
        let end = self.start + .seconds(15)
        #expect(self.written(second.decide(lease, now: end, wall: end + .seconds(seconds))) != nil)
    }

    @Test func releasedLeaseIsFree() throws {
        var first = LeaderElection(identity: "a", key: self.key)
        let lease = try #require(self.written(first.decide(nil, now: self.start)))
        let released = try #require(first.release(lease, wall: self.start))
        var second = LeaderElection(identity: "b", key: self.key)
        #expect(second.release(released, wall: self.start) == nil)
        #expect(self.written(second.decide(released, now: self.start))?.spec.holderIdentity == "b")
    }

    private func written(_ decision: LeaderElection.Decision) -> CoordinationV1.Lease? {
        guard case .write(let lease) = decision else { return nil }
        return lease
    }
}

extension LeaderElection {
    /// Where the clock is right.
    fileprivate mutating func decide(_ lease: CoordinationV1.Lease?, now: Instant) -> Decision {
        self.decide(lease, now: now, wall: now)
    }
}
