package import Core
internal import KubernetesAPI
package import Logging
internal import Logs

/// Runs a component under leader election, so that only one of several processes runs it at a time.
package struct LeaderElector: Sendable {
    /// The timeout for releasing the Lease, so that a hanging server cannot delay the process's exit for long.
    private static let releaseTimeout = Duration.seconds(1)

    private let client: KubernetesClient
    private let key: ObjectKey
    private let identity: String
    private let clock: any WallClock
    private let logger: Logger
    private let isAlone: @Sendable () -> Bool

    /// A candidate called `identity` for the lease `name` in `kube-system`.
    /// - Parameter isAlone: gives `LeaderElection.isAlone` before each attempt.
    package init(
        client: KubernetesClient,
        name: String,
        identity: String,
        clock: any WallClock,
        logger: Logger,
        isAlone: @escaping @Sendable () -> Bool = { false }
    ) {
        self.isAlone = isAlone
        self.client = client
        self.key = ObjectKey(namespace: "kube-system", name: name)
        self.identity = identity
        self.clock = clock
        self.logger = logger
    }

    /// Waits to become the leader, then runs `body`. Throws `LeadershipLost` if the Lease could not be renewed. The
    /// process must then restart, since another one may lead already.
    package func run(_ body: @escaping @Sendable () async throws -> Void) async throws {
        var election = LeaderElection(identity: self.identity, key: self.key)
        while !election.isLeader(now: self.clock.steady()) {
            await self.attempt(&election)
            if election.isLeader(now: self.clock.steady()) { break }
            try await self.clock.sleep(for: LeaderElection.retryPeriod)
        }
        self.logger.info("became the leader", metadata: [LogKey.name: "\(self.key)"])
        let won = election
        do {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await body() }
                group.addTask { try await self.keep(won) }
                defer { group.cancelAll() }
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
        await withTaskGroup(of: LeaderElection.self) { group in
            group.addTask {
                var election = election
                await self.attempt(&election)
                return election
            }
            group.addTask {
                try? await self.clock.sleep(for: election.remainingTerm(now: self.clock.steady()))
                return election
            }
            defer { group.cancelAll() }
            return await group.next() ?? election
        }
    }

    private func attempt(_ election: inout LeaderElection) async {
        do {
            let lease = try await self.read()
            let start = self.clock.steady()
            election.isAlone = self.isAlone()
            let decision = election.decide(lease, now: start, wall: self.clock.now())
            if decision == .keep { election.confirmed(now: start) }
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
            self.logger.failed(to: "acquire or renew lease", "\(self.key)", cause: error)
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
        await Task {
            await withTaskGroup(of: Void.self) { group in
                group.addTask {
                    guard let lease = try? await self.read(),
                        let released = election.release(lease, wall: self.clock.now())
                    else { return }
                    _ = try? await self.client.update(released)
                }
                group.addTask { try? await self.clock.sleep(for: Self.releaseTimeout) }
                await group.next()
                group.cancelAll()
            }
        }.value
    }
}

extension LeaderElector {
    /// The lease of a leader ran out before it could be renewed.
    package struct LeadershipLost: Error, Hashable, Sendable, CustomStringConvertible {
        /// The error.
        package init() {}

        package var description: String { "leadership lost: the lease could not be renewed in time" }
    }
}
