internal import Linux
internal import Logs

/// Runs work under leader election, so that only one of several processes does it at a time.
///
/// The candidates share a Lease, as those of client-go do, and need the rights to get, create and update it. The leader
/// renews it every 2 seconds, and stops its work after 10 seconds without success. Others take over after 15 seconds,
/// or within 2 seconds if the leader's work has ended.
///
/// ```swift
/// try await LeaderElector(client: client, name: "mailer").run { print("This replica leads.") }
/// ```
public struct LeaderElector: Sendable {
    /// The timeout for releasing the Lease, so that a hanging server cannot delay the process's exit for long.
    private static let releaseTimeout = Duration.seconds(1)

    private let client: KubernetesClient
    private let key: ObjectKey
    private let identity: String
    private let clock: any WallClock
    private let logger: Logger
    private var isAlone: @Sendable () -> Bool = { false }

    /// Creates a candidate.
    /// - Parameters:
    ///   - client: The client that reads and writes the Lease.
    ///   - namespace: The namespace of the Lease; nil for that of the client.
    ///   - name: The name of the Lease.
    ///   - identity: A name that no other candidate has; nil for the host's name and a random suffix.
    ///   - clock: The clock for renewals.
    ///   - logger: The logger for the election; nil for that of the client.
    public init(
        client: KubernetesClient,
        namespace: String? = nil,
        name: String,
        identity: String? = nil,
        clock: any WallClock = SystemWallClock(),
        logger: Logger? = nil
    ) {
        self.client = client
        self.key = ObjectKey(namespace: namespace ?? client.defaultNamespace ?? "kube-system", name: name)
        self.identity = identity ?? Self.makeIdentity()
        self.clock = clock
        self.logger = logger ?? client.logger
    }

    /// Creates a candidate that may take long leases. Those of Martlet's components are in `kube-system`.
    /// - Parameter isAlone: gives `LeaderElection.isAlone` before each attempt.
    package init(
        client: KubernetesClient,
        namespace: String? = nil,
        name: String,
        identity: String? = nil,
        clock: any WallClock,
        logger: Logger,
        isAlone: @escaping @Sendable () -> Bool
    ) {
        self.init(client: client, namespace: namespace, name: name, identity: identity, clock: clock, logger: logger)
        self.isAlone = isAlone
    }

    /// Returns the host's name with a random suffix.
    package static func makeIdentity() -> String {
        var random = SystemRandomNumberGenerator()
        return "\(Files.line("/proc/sys/kernel/hostname") ?? "")_\(RandomText.uuid(using: &random))"
    }

    /// Waits to become the leader, runs `body`, and then releases the Lease.
    /// - Parameter body: The leader's work. It must end soon when it is cancelled.
    /// - Throws: The error of `body`, or ``LeadershipLost`` if the Lease could not be renewed. The process should then
    ///   exit, since another one may lead already.
    public func run(_ body: @escaping @Sendable () async throws -> Void) async throws {
        var election = LeaderElection(identity: self.identity, key: self.key)
        try await Loop.run("leader election") {
            while !election.isLeader(now: self.clock.steady()) {
                await self.attempt(&election)
                if election.isLeader(now: self.clock.steady()) { break }
                try await Loop.rest { try await self.clock.sleep(for: LeaderElection.retryPeriod) }
            }
        }
        self.logger.info("became the leader", metadata: [LogKey.name: "\(self.key)"])
        let won = election
        // Unstructured, so that the Lease is renewed for as long as a cancelled `body` takes to end.
        let renewal = Task { try await self.keep(won) }
        do {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await body() }
                group.addTask { try await renewal.value }
                defer {
                    group.cancelAll()
                    renewal.cancel()
                }
                try await group.next()
            }
        } catch {
            if !(error is LeadershipLost) { await self.release(won) }
            throw error
        }
        await self.release(won)
    }

    private func keep(_ won: LeaderElection) async throws {
        var election = won
        while election.isLeader(now: self.clock.steady()) {
            try await self.clock.sleep(for: LeaderElection.retryPeriod)
            election = await self.renewed(election)
        }
        throw LeadershipLost()
    }

    /// Makes one renewal attempt that ends at the renew deadline, so that a hanging server cannot prolong the term.
    private func renewed(_ election: LeaderElection) async -> LeaderElection {
        let renewed = try? await self.clock.withTimeout(election.remainingTerm(now: self.clock.steady())) {
            var election = election
            await self.attempt(&election)
            return election
        }
        return renewed ?? election
    }

    private func attempt(_ election: inout LeaderElection) async {
        do {
            let asked = self.clock.steady()
            let lease = try await self.read()
            let start = self.clock.steady()
            election.isAlone = self.isAlone()
            let decision = election.decide(lease, now: start, wall: self.clock.now())
            // A rival may have shortened the Lease while the answer was on its way.
            if decision == .keep { election.confirmed(now: asked) }
            if case .shorten(let shortened) = decision { try await self.client.update(shortened) }
            guard case .write(let claim) = decision else {
                return self.logger.succeeded(to: "acquire or renew lease", "\(self.key)")
            }
            if lease == nil {
                try await self.client.create(claim)
            } else {
                try await self.client.update(claim)
            }
            election.renewed(now: start)
            self.logger.succeeded(to: "acquire or renew lease", "\(self.key)")
        } catch {
            self.logger.failed(to: "acquire or renew lease", "\(self.key)", cause: error, holdsUpLoop: true)
        }
    }

    private func read() async throws -> CoordinationV1.Lease? {
        do {
            return try await self.client.get(namespace: self.key.namespace, name: self.key.name)
        } catch let error as StatusError where error.isNotFound {
            return nil
        }
    }

    /// Gives the lease up, after the leader's work has ended. If that fails, the next leader waits for its end.
    private func release(_ election: LeaderElection) async {
        // A new task is needed, because a cancelled task cannot send requests.
        _ = await Task {
            try? await self.clock.withTimeout(Self.releaseTimeout) {
                guard let lease = try await self.read(), let released = election.release(lease, wall: self.clock.now())
                else { return }
                try await self.client.update(released)
            }
        }.value
    }
}

extension LeaderElector {
    /// The lease of a leader ran out before it could be renewed.
    public struct LeadershipLost: Error, Hashable, Sendable, CustomStringConvertible {
        /// The error.
        package init() {}

        /// A sentence for the log.
        public var description: String { "leadership lost: the lease could not be renewed in time" }
    }
}
