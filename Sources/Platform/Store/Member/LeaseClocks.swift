internal import MVCC
internal import Synchronization

/// Lease expiry times, shared by all threads: keep-alives touch nothing else.
final class LeaseClocks: Sendable {
    /// The maximum number of expired leases revoked at a time.
    private static let lapsedMax = 1_000

    /// The maximum number of leases per checkpoint, as in etcd.
    private static let checkpointsMax = 1_000

    private let machine: Mutex<LeaseMachine>
    private let clock: any MonotonicClock

    init(clock: any MonotonicClock, checkpointInterval: Duration) {
        self.machine = Mutex(LeaseMachine(checkpointInterval: checkpointInterval))
        self.clock = clock
    }

    func start(_ id: Int64, timeToLive: Int64, remaining: Int64 = 0) {
        let now = self.clock.now()
        self.machine.withLock { $0.start(id, timeToLive: timeToLive, remaining: remaining, now: now) }
    }

    func stop(_ id: Int64) {
        self.machine.withLock { $0.stop(id) }
    }

    func retry(_ id: Int64) {
        let now = self.clock.now()
        self.machine.withLock { $0.retry(id, now: now) }
    }

    /// Renews a lease. Returns nil if it has expired or does not exist.
    func renew(_ id: Int64) -> LeaseMachine.Renewal? {
        let now = self.clock.now()
        return self.machine.withLock { $0.renew(id, now: now) }
    }

    /// Returns the seconds until a lease expires; nil if its clock is not running.
    func remaining(_ id: Int64) -> Int64? {
        let now = self.clock.now()
        return self.machine.withLock { $0.remaining(id, now: now) }
    }

    func takeLapsed() -> [Int64] {
        let now = self.clock.now()
        return self.machine.withLock { $0.takeLapsed(now: now, limit: Self.lapsedMax) }
    }

    /// Passes the due checkpoints to `send`, which must not block. Renewals are locked out meanwhile, so a renewal's
    /// proposal always follows the checkpoint that it resets.
    func takeCheckpoints(_ send: ([LeaseCheckpoint]) -> Void) {
        let now = self.clock.now()
        self.machine.withLock { machine in
            let checkpoints = machine.takeCheckpoints(now: now, limit: Self.checkpointsMax)
            if !checkpoints.isEmpty { send(checkpoints) }
        }
    }

    func didEnd(_ checkpoint: LeaseMachine.CheckpointNumber, of id: Int64) {
        self.machine.withLock { $0.didEnd(checkpoint, of: id) }
    }

    /// The time until the next lease expiry or checkpoint; nil if there is none.
    func untilNextDeadline() -> Duration? {
        let now = self.clock.now()
        return self.machine.withLock { $0.nextDeadline }.map { max(.zero, $0 - now) }
    }
}
