internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Logs
internal import Synchronization

/// Renews the node's Lease, the kubelet's heartbeat. If the Lease is deleted or taken over, it is restored.
///
/// State: `Mutex`; one task renews.
final class NodeLease: Sendable {
    private struct State {
        /// The lease as it was last written; nil when it has to be read first.
        var known: CoordinationV1.Lease?
        /// The renewals that were left out since then.
        var skipped: Int32 = 0
        /// Renewals in a row that failed.
        var failures = 0
    }

    private let client: KubernetesClient
    private let nodeName: String
    private let clock: any WallClock
    private let logger: Logger
    private let isOnlyControlPlane: @Sendable () -> Bool
    private let state = Mutex(State())

    private static let namespace = "kube-node-lease"
    private static let durationSeconds: Int32 = 40
    private static let interval = Duration.seconds(10)
    private static let failuresMax = 2
    /// The factor by which the only control plane's Lease is longer, and is renewed less often. These renewals are
    /// nearly all that an idle cluster writes to its disk.
    private static let loneFactor: Int32 = 3

    init(
        client: KubernetesClient,
        nodeName: String,
        clock: any WallClock,
        logger: Logger,
        isOnlyControlPlane: @escaping @Sendable () -> Bool = { false }
    ) {
        self.isOnlyControlPlane = isOnlyControlPlane
        self.client = client
        self.nodeName = nodeName
        self.clock = clock
        self.logger = logger
    }

    /// True if renewals keep failing, perhaps because the namespace is gone. The node status is then the heartbeat.
    var isLost: Bool { self.state.withLock { $0.failures } > Self.failuresMax }

    /// Renews until cancelled.
    func run() async {
        while !Task.isCancelled {
            let pause = await self.renew()
            try? await self.clock.tick(every: pause)
        }
    }

    /// Renews the Lease once, unless it is a long one that is not due.
    /// - Returns: the time until the next renewal. A failure is retried soon, because the node's health depends on it.
    func renew() async -> Duration {
        if await self.skipsRenewal() { return Self.interval }
        do {
            let lease = try await self.write(self.state.withLock { $0.known })
            self.state.withLock { $0 = State(known: lease) }
            self.logger.succeeded(to: "renew node lease", self.nodeName)
            return Self.interval
        } catch {
            self.logger.failed(to: "renew node lease", self.nodeName, cause: error, holdsUpLoop: true)
            return self.state.withLock { state in
                state = State(failures: state.failures + 1)
                return .seconds(min(7, state.failures))
            }
        }
    }

    private var durationSeconds: Int32 { Self.durationSeconds * (self.isOnlyControlPlane() ? Self.loneFactor : 1) }

    private func skipsRenewal() async -> Bool {
        let seconds = self.durationSeconds
        let known = self.state.withLock { state in
            state.skipped += 1
            return state.skipped < seconds / Self.durationSeconds ? state.known : nil
        }
        guard let known, known.spec.leaseDurationSeconds == seconds else { return false }
        let found: CoordinationV1.Lease? = try? await self.client.get(namespace: Self.namespace, name: self.nodeName)
        return found?.metadata.resourceVersion == known.metadata.resourceVersion
    }

    private func write(_ known: CoordinationV1.Lease?) async throws -> CoordinationV1.Lease {
        do {
            if let known { return try await self.client.update(try await self.filled(known)) }
        } catch let error as StatusError where error.isConflict {
            // The node's proxy annotates the Lease.
        }
        do {
            let found: CoordinationV1.Lease = try await self.client.get(namespace: Self.namespace, name: self.nodeName)
            return try await self.client.update(try await self.filled(found))
        } catch let error as StatusError where error.isNotFound {
            let new = CoordinationV1.Lease {
                $0.metadata.name = self.nodeName
                $0.metadata.namespace = Self.namespace
            }
            return try await self.client.create(try await self.filled(new))
        }
    }

    private func filled(_ lease: CoordinationV1.Lease) async throws -> CoordinationV1.Lease {
        var lease = lease
        if lease.metadata.ownerReferences.isEmpty { lease.metadata.ownerReferences = [try await self.owner()] }
        lease.spec.holderIdentity = self.nodeName
        lease.spec.leaseDurationSeconds = self.durationSeconds
        lease.spec.renewTime = MetaV1.MicroTime(self.clock.now())
        return lease
    }

    /// Returns an owner reference to the Node, so that the Lease is deleted with it.
    private func owner() async throws -> MetaV1.OwnerReference {
        let node: CoreV1.Node = try await self.client.get(name: self.nodeName)
        return node.ownerReference
    }
}
