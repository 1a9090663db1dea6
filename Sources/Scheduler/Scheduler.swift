package import Core
internal import KubernetesAPI
package import KubernetesClient
package import Logging
internal import Synchronization
internal import Wire

/// Gives pods their nodes: what kube-scheduler is.
///
/// State: `Mutex`. One task decides, one pod after the other; bindings are written in tasks of their own.
package final class Scheduler: Sendable {
    /// The scheduler's configuration.
    package struct Configuration: Sendable {
        /// Reaches the API server.
        package var client: KubernetesClient
        /// The pods that it is responsible for, by their `schedulerName`.
        package var schedulerName = "default-scheduler"
        /// Wait to be the only one; nil where there is no other: the name of this process among its like.
        package var leaderElectionIdentity: String?
        /// The time source.
        package var clock: any WallClock
        /// Chooses between nodes that are equally good.
        package var seed: UInt64
        /// The logger for failures.
        package var logger: Logger

        /// The defaults for a cluster that `client` reaches.
        package init(
            client: KubernetesClient,
            clock: any WallClock = SystemWallClock(),
            seed: UInt64,
            logger: Logger
        ) {
            self.client = client
            self.clock = clock
            self.seed = seed
            self.logger = logger
        }
    }

    /// Bindings written at a time.
    private static let bindingsMax = 16

    private let configuration: Configuration
    private let informers: SharedInformers
    private let recorder: EventRecorder
    private let bell = Doorbell()
    private let machine: Mutex<SchedulerMachine>

    /// A scheduler; nothing runs yet.
    package init(_ configuration: Configuration) {
        self.configuration = configuration
        self.machine = Mutex(SchedulerMachine(schedulerName: configuration.schedulerName, seed: configuration.seed))
        self.informers = SharedInformers(
            client: configuration.client,
            clock: configuration.clock,
            seed: configuration.seed,
            logger: configuration.logger
        )
        self.recorder = EventRecorder(
            client: configuration.client,
            component: configuration.schedulerName,
            clock: configuration.clock,
            logger: configuration.logger
        )
        self.observe()
    }

    /// Runs until cancelled.
    /// - Throws: `LeadershipLost` when another process has to take over.
    package func run() async throws {
        guard let identity = self.configuration.leaderElectionIdentity else { return try await self.runLoops() }
        let elector = LeaderElector(
            client: self.configuration.client,
            name: "kube-scheduler",
            identity: identity,
            clock: self.configuration.clock,
            logger: self.configuration.logger
        )
        try await elector.run { try await self.runLoops() }
    }

    private func runLoops() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("informers") { try await self.informers.run() }
            group.addPart("event recorder") { await self.recorder.run() }
            group.addPart("scheduling") { await self.schedule() }
            try await group.next()
        }
    }

    // MARK: Watching

    private func observe() {
        self.informers.onChange(InformerScope(CoreV1.Pod.resource)) { [unowned self] change in
            let old = change.old.map(CoreV1.Pod.init(underlying:))
            let new = change.new.map(CoreV1.Pod.init(underlying:))
            self.update { $0.podChanged(from: old, to: new, now: $1) }
        }
        self.informers.onChange(InformerScope(CoreV1.Node.resource)) { [unowned self] change in
            let old = change.old.map(CoreV1.Node.init(underlying:))
            let new = change.new.map(CoreV1.Node.init(underlying:))
            self.update { $0.nodeChanged(from: old, to: new, now: $1) }
        }
        self.informers.onChange(InformerScope(CoreV1.PersistentVolumeClaim.resource)) { [unowned self] change in
            let claim = change.new.map(CoreV1.PersistentVolumeClaim.init(underlying:))
            self.volumesChanged { $0.set(claim, ObjectKey(change.metadata)) }
        }
        self.informers.onChange(InformerScope(CoreV1.PersistentVolume.resource)) { [unowned self] change in
            let volume = change.new.map(CoreV1.PersistentVolume.init(underlying:))
            self.volumesChanged { $0.set(volume, named: change.metadata.name) }
        }
        self.informers.onChange(InformerScope(StorageV1.StorageClass.resource)) { [unowned self] change in
            let storageClass = change.new.map(StorageV1.StorageClass.init(underlying:))
            self.volumesChanged { $0.set(storageClass, named: change.metadata.name) }
        }
        self.informers.onChange(InformerScope(PolicyV1.PodDisruptionBudget.resource)) { [unowned self] change in
            let budget = change.new.map(PolicyV1.PodDisruptionBudget.init(underlying:))
            self.machine.withLock { $0.budgetChanged(ObjectKey(change.metadata), to: budget) }
        }
        self.informers.onChange(InformerScope(CoreV1.Namespace.resource)) { [unowned self] change in
            let metadata = change.metadata
            let labels = change.new == nil ? nil : metadata.labels
            self.machine.withLock { $0.namespaceChanged(metadata.name, labels: labels) }
        }
    }

    private func volumesChanged(_ change: (inout VolumeState) -> Void) {
        self.update { $0.volumesChanged(now: $1, change) }
    }

    /// Gives the machine an input after which a pod may be due.
    private func update(_ input: (inout SchedulerMachine, _ now: Instant) -> Void) {
        let now = self.configuration.clock.steady()
        self.machine.withLock { input(&$0, now) }
        self.bell.ring()
    }

    // MARK: Deciding

    private func schedule() async {
        await self.informers.waitForSync()
        await withTaskGroup(of: Void.self) { group in
            var writes = 0
            while !Task.isCancelled {
                let now = self.configuration.clock.steady()
                let step = self.machine.withLock { $0.step(now: now) }
                switch step {
                case .wait(let until): await self.bell.wait(atMost: until - now, on: self.configuration.clock)
                case .idle: await self.bell.wait()
                case .bind, .selectNode, .report, .preempt:
                    if writes == Self.bindingsMax {
                        await group.next()
                        writes -= 1
                    }
                    writes += 1
                    group.addTask { await self.carryOut(step) }
                }
            }
            group.cancelAll()
        }
    }

    private func carryOut(_ step: SchedulerMachine.Step) async {
        switch step {
        case .bind(let pod, let node): await self.bind(pod, to: node)
        case .selectNode(let claims): await self.write(claims)
        case .report(let pod, let message, let withdrawsNomination):
            let node = withdrawsNomination ? "" : nil
            await self.report(pod, reason: "Unschedulable", message: message, nominatedNode: node)
        case .preempt(let pod, let candidate, let outdone, let message, let plugins):
            let isDone = await self.preempt(candidate, for: pod, outdone)
            if isDone {
                self.update { $0.didPreempt(for: pod, plugins: plugins, now: $1) }
            } else {
                self.update { $0.preemptionFailed(for: pod, now: $1) }
            }
            let node = isDone ? candidate.node : nil
            await self.report(pod, reason: "Unschedulable", message: message, nominatedNode: node)
        case .wait, .idle: return
        }
    }

    // MARK: Writing

    private func bind(_ pod: CoreV1.Pod, to node: String) async {
        let key = ObjectKey(pod.metadata)
        let binding = CoreV1.Binding {
            $0.metadata.namespace = key.namespace
            $0.metadata.name = key.name
            $0.metadata.uid = pod.metadata.uid
            $0.target.kind = "Node"
            $0.target.name = node
        }
        do {
            try await self.configuration.client.create(
                subresource: "binding",
                of: CoreV1.Pod.self,
                namespace: key.namespace,
                name: key.name,
                binding
            )
            let message = "Successfully assigned \(key) to \(node)"
            self.recorder.record(pod, .normal, reason: "Scheduled", message: message)
        } catch {
            guard !Task.isCancelled else { return }
            await self.bindingFailed(pod, error)
        }
    }

    /// Tells whoever binds claims which node theirs is. A claim that changed meanwhile wakes the pod, and is told then.
    private func write(_ claims: [CoreV1.PersistentVolumeClaim]) async {
        for claim in claims {
            do {
                try await self.configuration.client.update(claim)
            } catch {
                self.configuration.logger.debug(
                    "failed to set selected-node on PVC",
                    metadata: ["claim": "\(ObjectKey(claim.metadata))", LogKey.error: "\(error)"]
                )
            }
        }
    }

    /// Ends the pods that are in another's way. False when that failed, so that the next attempt has to see.
    private func preempt(_ candidate: PreemptionCandidate, for pod: CoreV1.Pod, _ outdone: [CoreV1.Pod]) async -> Bool {
        do {
            for victim in candidate.victims { try await self.end(victim.pod, for: pod, on: candidate.node) }
            for other in outdone {
                try await self.patchStatus(
                    other,
                    ["metadata": ["uid": .string(other.metadata.uid)], "status": ["nominatedNodeName": .null]]
                )
            }
            return true
        } catch {
            self.configuration.logger.warning(
                "preemption failed",
                metadata: [LogKey.pod: "\(pod.metadata.name)", LogKey.error: "\(error)"]
            )
            return false
        }
    }

    private func end(_ victim: CoreV1.Pod, for pod: CoreV1.Pod, on node: String) async throws {
        let key = ObjectKey(victim.metadata)
        let name = pod.spec.schedulerName
        do {
            if !PreemptionCondition.isSet(on: victim) {
                let now = self.configuration.clock.now()
                try await self.patchStatus(victim, PreemptionCondition.patch(victim, schedulerName: name, now: now))
            }
            try await self.configuration.client.delete(CoreV1.Pod.self, namespace: key.namespace, name: key.name)
        } catch let error as StatusError where error.isNotFound {
            return
        }
        let message = "Preempted by pod \(pod.metadata.uid) on node \(node)"
        self.recorder.record(victim, .normal, reason: "Preempted", message: message)
    }

    private func patchStatus(_ pod: CoreV1.Pod, _ patch: JSONValue) async throws {
        let patched = try await self.configuration.client.patch(
            CoreV1.Pod.self,
            namespace: pod.metadata.namespace,
            name: pod.metadata.name,
            patchType: .strategicMerge,
            bytes: patch.encoded,
            subresource: "status"
        )
        self.informers.observe(written: patched.underlying, in: CoreV1.Pod.resource)
    }

    private func bindingFailed(_ pod: CoreV1.Pod, _ error: any Error) async {
        let isGone = (error as? StatusError)?.isNotFound ?? false
        self.update { $0.bindingFailed(of: pod, isGone: isGone, now: $1) }
        if !isGone { await self.report(pod, reason: "SchedulerError", message: "binding rejected: \(error)") }
    }

    /// Tells the pod's owner why it waits: as an event, and in its status when that is news.
    /// - Parameter nominatedNode: where room is being made for it, empty where nowhere any more; nil: as before.
    private func report(_ pod: CoreV1.Pod, reason: String, message: String, nominatedNode: String? = nil) async {
        self.recorder.record(pod, .warning, reason: "FailedScheduling", message: message)
        let condition = PodScheduledCondition.updated(
            pod,
            reason: reason,
            message: message,
            now: self.configuration.clock.now()
        )
        var updated = condition ?? pod
        if let nominatedNode { updated.status.nominatedNodeName = nominatedNode }
        guard condition != nil || updated.status.nominatedNodeName != pod.status.nominatedNodeName else { return }
        do {
            let written = try await self.configuration.client.updateStatus(updated)
            self.informers.observe(written: written.underlying, in: CoreV1.Pod.resource)
        } catch {
            // The pod has changed or gone meanwhile; if it still waits, the next attempt will say so.
            self.configuration.logger.debug(
                "failed to update PodScheduled condition",
                metadata: [LogKey.pod: "\(pod.metadata.name)", LogKey.error: "\(error)"]
            )
        }
    }
}
