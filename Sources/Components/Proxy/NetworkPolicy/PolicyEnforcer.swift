package import Core
package import KubernetesAPI
package import KubernetesClient
internal import Linux
package import Logging
internal import Logs
internal import Synchronization
internal import Wire

/// Enforces NetworkPolicies and admin policies on one node, by keeping its nftables table in sync with the policies,
/// pods and namespaces.
///
/// While the cluster has no policy there is no table, no timer and no watch but that of policies. The table stays when
/// the enforcer ends, and a new enforcer leaves it alone until it has listed everything.
///
/// State: `Mutex`, filled by the informers; the kernel's table belongs to `run`'s own task.
package final class PolicyEnforcer: Sendable {
    private struct State {
        var inputs = PolicyInputs()
        /// Grows with every change that may change the rules.
        var version = 0
    }

    /// The time for which changes are batched before a transaction.
    private static let gatheringTime = Duration.milliseconds(20)
    /// The interval at which the kernel's rules are checked for drift.
    private static let checkInterval = Duration.seconds(5)

    private let compiler: PolicyCompiler
    private let attachments: AttachedPods
    private let pods: GroupVersionResource
    private let client: KubernetesClient
    private let clock: any WallClock
    private let logger: Logger
    private let events: EventRecorder
    private let observer: @Sendable (_ trouble: String?) -> Void
    private let state = Mutex(State())

    /// An enforcer that watches through `client`, for one `run`.
    /// - Parameters:
    ///   - pods: the resource that lists all pods. It need only have the fields that `PolicyPod` reads.
    ///   - observer: gets the reason why policies do not hold, or nil if they do, after each attempt and check.
    package init(
        compiler: PolicyCompiler,
        attachments: AttachedPods,
        pods: GroupVersionResource,
        client: KubernetesClient,
        clock: any WallClock,
        logger: Logger,
        observer: @escaping @Sendable (_ trouble: String?) -> Void = { _ in }
    ) {
        self.observer = observer
        self.compiler = compiler
        self.attachments = attachments
        self.pods = pods
        self.client = client
        self.clock = clock
        self.logger = logger
        let host = compiler.nodeName
        self.events = EventRecorder(
            client: client,
            component: "network-policy",
            host: host,
            clock: clock,
            logger: logger
        )
    }

    /// Keeps the table until cancelled.
    package func run(seed: UInt64) async throws {
        let nft = try NftClient()
        let informers = SharedInformers(client: self.client, clock: self.clock, seed: seed, logger: self.logger)
        try informers.informer(NetworkingV1.NetworkPolicy.self).onChange { old, new in
            self.change { $0.update(from: old, to: new) }
        }
        if self.compiler.hasAdminPolicies {
            self.watch(AdminPolicyAPI.AdminNetworkPolicy.self, in: informers)
            self.watch(AdminPolicyAPI.BaselineAdminNetworkPolicy.self, in: informers)
        }
        try await Self.watching(informers) {
            while true {
                try await Loop.run(Self.loopName) { try await self.rest(nft) }
                try await self.enforce(nft, seed: seed)
            }
        }
    }

    /// Watches the admin policies of a tier, and records events for the fields that cannot be read.
    /// A tier whose CRD is missing has no policies.
    private func watch<T: AdminPolicyObject>(_ type: T.Type, in informers: SharedInformers) {
        informers.onChange(InformerScope(type)) { change in
            let name = change.metadata.name
            let object = change.new(as: type)
            // A policy that no longer decodes stays in force as it was.
            guard object != nil || change.new == nil else { return }
            let policy = object.map { AdminPolicy(name: name, spec: $0.spec) }
            self.change { $0.update(policy, named: name, in: T.tier) }
            guard let object, let problems = policy?.problems, !problems.isEmpty else { return }
            let message = problems.prefix(4).joined(separator: "; ")
            self.events.record(CoreV1.ObjectReference(to: object), .warning, reason: "InvalidPolicy", message: message)
        }
    }

    private var nodeName: String { self.compiler.nodeName }
    private var hasPolicies: Bool { self.state.withLock { $0.inputs.hasPolicies } }

    private func change(_ update: (inout PolicyInputs) -> Bool) {
        let matters = self.state.withLock { state in
            guard update(&state.inputs) else { return false }
            state.version += 1
            return true
        }
        if matters { self.attachments.wakeup.signal() }
    }

    private static let loopName = "rule sync"

    /// Runs `body` once the informers have listed, and ends them with it.
    private static func watching(
        _ informers: SharedInformers,
        _ body: @escaping @Sendable () async throws -> Void
    ) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("informers") { try await informers.run() }
            group.addTask {
                await informers.waitForSync()
                try Task.checkCancellation()
                try await body()
            }
            try await group.next()
            group.cancelAll()
        }
    }

    /// Removes the table, and lets every sandbox start, until there is a policy.
    private func rest(_ nft: NftClient) async throws {
        guard !self.hasPolicies else { return }
        try await self.retrying {
            let table = NftTable(name: self.compiler.tableName, family: .inet)
            if try KernelTable.exists(table) { try await nft.remove(table: table.name, family: table.family) }
        }
        self.observer(nil)
        while true {
            try Task.checkCancellation()
            let sandboxes = self.attachments.snapshot
            guard !self.hasPolicies else { return }
            self.attachments.didEnforce(sandboxes)
            await self.attachments.wakeup.wait()
        }
    }

    /// Watches pods and namespaces, and keeps the table, until there is no policy.
    private func enforce(_ nft: NftClient, seed: UInt64) async throws {
        let informers = SharedInformers(client: self.client, clock: self.clock, seed: seed, logger: self.logger)
        let running = InformerScope(self.pods, fieldSelector: "status.phase!=Succeeded,status.phase!=Failed")
        informers.onChange(running) { change in
            let old = change.old.map(CoreV1.Pod.init(underlying:))
            let new = change.new.map(CoreV1.Pod.init(underlying:))
            self.change { $0.update(from: old, to: new) }
        }
        try informers.informer(CoreV1.Namespace.self).onChange { old, new in
            self.change { $0.update(from: old, to: new) }
        }
        if self.compiler.hasAdminPolicies || self.compiler.ingress != nil {
            informers.transform(InformerScope(CoreV1.Node.resource)) { message in
                var node = CoreV1.Node(underlying: message)
                let addresses = node.status.addresses
                node.metadata.managedFields = []
                node.status = CoreV1.NodeStatus { $0.addresses = addresses }
                return node.underlying
            }
            try informers.informer(CoreV1.Node.self).onChange { old, new in
                self.change { $0.update(from: old, to: new) }
            }
        }
        defer { self.state.withLock { $0.inputs.forgetAllButPolicies() } }
        async let _ = self.events.run()
        try await Self.watching(informers) { try await Loop.run(Self.loopName) { try await self.keepTable(nft) } }
    }

    private func keepTable(_ nft: NftClient) async throws {
        var kernel = KernelTable(nft)
        var kept: (inputs: Int, sandboxes: Int)?
        var isBridgeFiltered = true
        var reported: Set<String> = []
        while self.hasPolicies {
            try await self.retrying {
                isBridgeFiltered = await self.filterBridge(wasFiltered: isBridgeFiltered)
                let finding = try kernel.look()
                if finding == .changed { self.logger.warning("nftables rules were modified externally: resyncing") }
                let sandboxes = self.attachments.snapshot
                let state = self.state.withLock { $0 }
                let versions = (state.version, sandboxes.version)
                guard finding != .whole || kept.map({ $0 != versions }) ?? true else { return }
                var refused: Set<String> = []
                let table = self.compiler.table(for: state.inputs, attached: sandboxes.all) { refused.insert($0) }
                for namespace in refused.subtracting(reported) { self.reportExcess(in: namespace) }
                reported = refused
                try await kernel.put(table)
                self.forgetConnections(of: sandboxes.waiting)
                self.attachments.didEnforce(sandboxes)
                kept = versions
            }
            self.observer(isBridgeFiltered ? nil : "the kernel lacks br_netfilter, which `sudo modprobe` loads")
            let version = kept?.inputs
            await self.attachments.wakeup.wait(orTickEvery: Self.checkInterval, on: self.clock)
            if self.state.withLock({ $0.version != version }) { try await self.clock.sleep(for: Self.gatheringTime) }
        }
    }

    private func reportExcess(in namespace: String) {
        let message =
            "the NetworkPolicies of the namespace \(namespace) are too large for the node \(self.nodeName), so the "
            + "pods that they isolate are denied all traffic: use fewer address blocks with distinct ports"
        self.logger.warning("\(message)")
        let subject = CoreV1.ObjectReference {
            $0.kind = "Namespace"
            $0.namespace = namespace
            $0.name = namespace
        }
        self.events.record(subject, .warning, reason: "NetworkPolicyTooLarge", message: message)
    }

    /// Repeats `step` until it succeeds; the kernel keeps the last good rules meanwhile.
    private func retrying(_ step: () async throws -> Void) async throws {
        var backoff = Backoff(first: .milliseconds(250), max: .seconds(10))
        while true {
            try Task.checkCancellation()
            do {
                try await step()
                return self.logger.succeeded(to: "sync network policies")
            } catch {
                try Task.checkCancellation()
                self.logger.failed(
                    to: "sync network policies",
                    cause: error,
                    level: .error,
                    logAfter: .zero,
                    holdsUpLoop: true
                )
                self.attachments.didFail(error)
                self.observer("\(error)")
                try await self.clock.sleep(for: backoff.next())
            }
        }
    }

    /// Enables bridge netfilter; returns true if packets between the pods of this node pass through the rules.
    private func filterBridge(wasFiltered: Bool) async -> Bool {
        if wasFiltered, !KernelSettings.filterBridges() { try? await Program("modprobe")?.run(["br_netfilter"]) }
        // This is needed even without IPv6 in the cluster, or pods could bypass the rules with link-local addresses.
        _ = KernelSettings.filterBridges(for: .ipv6)
        if KernelSettings.filterBridges() { return true }
        guard wasFiltered else { return false }
        let message = "network policies do not hold between the pods of this node: the kernel lacks br_netfilter"
        self.logger.error("\(message)")
        let node = CoreV1.ObjectReference(node: self.nodeName)
        self.events.record(node, .warning, reason: "NetworkPolicyNotEnforced", message: message)
        return false
    }

    /// Deletes the conntrack entries of new pods' addresses, so that they inherit no earlier pod's allowed connections.
    private func forgetConnections(of addresses: [IPAddress]) {
        let addresses = Set(addresses)
        do {
            for family in Set(addresses.map(\.family)) {
                try Conntrack.delete(family) {
                    addresses.contains($0.source.address) || addresses.contains($0.responder.address)
                }
            }
        } catch {
            self.logger.warning("failed to delete stale conntrack entries", metadata: [LogKey.error: "\(error)"])
        }
    }
}
