package import Core
internal import Documents
internal import KubernetesAPI
package import KubernetesClient
package import Logging
internal import Logs
internal import Synchronization
internal import Wire

/// The equivalent of kube-scheduler: assigns pods to nodes.
///
/// State: `Mutex`. One task decides, one pod after the other; bindings are written in tasks of their own.
package final class Scheduler: Sendable {
    /// The scheduler's configuration.
    package struct Configuration: Sendable {
        /// The client of the API server.
        package var client: KubernetesClient
        /// Profiles and extenders.
        package var settings = SchedulerSettings()
        /// The identity of this process in the leader election, or nil to run without an election.
        package var leaderElectionIdentity: String?
        /// Says whether no other candidate is expected in that election.
        package var isOnlyCandidate: @Sendable () -> Bool = { false }
        /// The name of the machine, which events name as part of their `reportingInstance`.
        package var hostName = "localhost"
        /// The time source.
        package var clock: any WallClock
        /// The random seed for choosing between equally good nodes.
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

    /// The maximum number of concurrent steps: enough bindings for the store to commit many with one sync.
    private static let stepsMax = 128

    private let configuration: Configuration
    private let informers: SharedInformers
    /// The event recorders by profile name, under which events are reported.
    private let recorders: [String: EventRecorder]
    private let wakeup = WakeupSignal()
    private let runningSteps = Atomic(0)
    private let machine: Mutex<SchedulerMachine>
    private let outage = Mutex(SchedulerOutage())
    private let metrics: SchedulerMetrics

    /// A scheduler; nothing runs yet.
    package init(_ configuration: Configuration) {
        let client = configuration.client
        let clock = configuration.clock
        let logger = configuration.logger
        self.configuration = configuration
        self.machine = Mutex(SchedulerMachine(configuration.settings, seed: configuration.seed))
        self.metrics = SchedulerMetrics(in: client.metrics)
        self.informers = SharedInformers(client: client, clock: clock, seed: configuration.seed, logger: logger)
        self.recorders = Dictionary(
            uniqueKeysWithValues: configuration.settings.profiles.keys.map {
                (
                    $0,
                    EventRecorder(
                        client: client,
                        component: $0,
                        host: configuration.hostName,
                        clock: clock,
                        logger: logger
                    )
                )
            }
        )
        self.observePodsAndNodes()
        self.observeStorage()
        self.observeSelectors()
        self.observeDevices()
    }

    /// Runs until cancelled.
    /// - Throws: `LeadershipLost` when another process has to take over.
    package func run() async throws {
        guard let identity = self.configuration.leaderElectionIdentity else { return try await self.runLoops() }
        let elector = LeaderElector(
            client: self.configuration.client,
            name: self.configuration.settings.leaseName,
            identity: identity,
            clock: self.configuration.clock,
            logger: self.configuration.logger,
            isAlone: self.configuration.isOnlyCandidate
        )
        try await elector.run { try await self.runLoops() }
    }

    private func runLoops() async throws {
        let registry = self.configuration.client.metrics
        let name = "scheduler_pending_pods"
        registry.collect(name) { self.writeGauges(to: &$0) }
        defer { registry.collect(name, nil) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("informers") { try await self.informers.run() }
            for recorder in self.recorders.values { group.addPart("event recorder") { await recorder.run() } }
            group.addLoop("scheduling") {
                let extenders = self.configuration.settings.extenders
                let logger = self.configuration.logger
                try await Extenders.with(extenders, logger: logger) { await self.schedule(with: $0) }
            }
            try await group.next()
        }
    }

    private func writeGauges(to writer: inout MetricsWriter) {
        let (pending, rejected, sizes) = self.machine.withLock {
            ($0.queue.pendingCounts, $0.queue.rejectedCounts, $0.cacheSizes)
        }
        let queues = pending.map { (MetricsWriter.label("queue", $0.queue), $0.count) }
        writer.add("scheduler_pending_pods", .gauge, "Pods that wait for a node, by queue.", queues)
        let plugins = rejected.flatMap { plugin, profiles in
            profiles.map { (MetricsWriter.labels(["plugin": plugin, "profile": $0.key]), $0.value) }
        }
        writer.add("scheduler_unschedulable_pods", .gauge, "Pods that each plugin has rejected.", plugins.sorted(by: <))
        let types = sizes.map { (MetricsWriter.label("type", $0.type), $0.count) }
        writer.add("scheduler_cache_size", .gauge, "Nodes, and pods on nodes, that the scheduler knows.", types)
    }

    // MARK: Watching

    private func observePodsAndNodes() {
        let unfinished = "status.phase!=Succeeded,status.phase!=Failed"
        let pods = InformerScope(CoreV1.Pod.resource, fieldSelector: unfinished)
        // Such an extender is sent the complete victim pods.
        if !self.configuration.settings.extenders.contains(where: { !$0.preemptVerb.isEmpty && !$0.isNodeCacheCapable })
        {
            self.informers.transform(pods) { CoreV1.Pod(underlying: $0).trimmedIfBound.underlying }
        }
        self.informers.onChange(pods) { [unowned self] change in
            let old = change.old.map(CoreV1.Pod.init(underlying:))
            guard let new = change.new, case let work = GuardedWork(scheduling: new), !work.isSkipped else {
                // Only the name is read, so that the deletion of any pod gets through.
                let key = ObjectKey(change.metadata)
                let pod = ScheduledPod(
                    CoreV1.Pod {
                        $0.metadata.namespace = key.namespace
                        $0.metadata.name = key.name
                    }
                )
                return self.update { $0.podChanged(from: nil, to: pod, isGone: true, now: $1) }
            }
            let pod = work.run { ScheduledPod(CoreV1.Pod(underlying: new)) }
            self.update { machine, now in work.run { machine.podChanged(from: old, to: pod, isGone: false, now: now) } }
        }
        self.observe(CoreV1.Node.resource) { $0.nodeChanged(from: $1.old, to: $1.new, now: $1.now) }
        self.observe(PolicyV1.PodDisruptionBudget.resource) { $0.budgetChanged($1.key, to: $1.new) }
    }

    private func observeStorage() {
        func observe<Object>(
            _ resource: GroupVersionResource,
            _ set: @escaping @Sendable (ClusterState, Change<Object>) -> Void
        ) {
            self.observe(resource) { machine, change in machine.storageChanged(now: change.now) { set($0, change) } }
        }
        observe(CoreV1.PersistentVolumeClaim.resource) { $0.volumes.set($1.new, $1.key) }
        observe(CoreV1.PersistentVolume.resource) { (cluster, change: Change<CoreV1.PersistentVolume>) in
            cluster.volumes.set(change.new, named: change.key.name)
        }
        observe(StorageV1.StorageClass.resource) { $0.volumes.classes[$1.key.name] = $1.new }
        observe(StorageV1.CSIDriver.resource) { $0.volumes.drivers[$1.key.name] = $1.new }
        observe(StorageV1.CSIStorageCapacity.resource) { $0.volumes.capacities[$1.key] = $1.new }
        observe(StorageV1.CSINode.resource) { $0.setVolumeLimits($1.new, named: $1.key.name) }
        observe(StorageV1.VolumeAttachment.resource) { (cluster, change: Change<StorageV1.VolumeAttachment>) in
            if let old = change.old { cluster.volumes.set(old, exists: false) }
            if let new = change.new { cluster.volumes.set(new, exists: true) }
        }
    }

    private func observeDevices() {
        self.observe(ResourceV1.ResourceClaim.resource) { $0.claimChanged($1.key, to: $1.new, now: $1.now) }
        self.observe(ResourceV1.DeviceClass.resource) { $0.deviceClassChanged($1.key.name, to: $1.new) }
        self.observe(ResourceV1.ResourceSlice.resource) { (machine, change: Change<ResourceV1.ResourceSlice>) in
            machine.devicesChanged { $0.devices.inventory.replace(change.old, by: change.new) }
        }
        guard self.configuration.settings.features.has(.draDeviceTaintRules) else { return }
        typealias Rule = ResourceV1.DeviceTaintRule
        self.observe(Rule.resource) { (machine, change: Change<Rule>) in
            machine.devicesChanged { $0.devices.inventory.taintRules[change.key.name] = change.new }
        }
    }

    private func observeSelectors() {
        /// Observes the part of a resource's objects that `read` returns, and ignores changes that leave it as it is.
        func observe<Object: BuiltInObject, Part: Equatable & Sendable>(
            _ resource: GroupVersionResource,
            reading read: @escaping @Sendable (Object) -> Part?,
            _ set: @escaping @Sendable (ClusterState, (key: ObjectKey, old: Part?, new: Part?)) -> Void
        ) {
            self.observe(resource) { (machine, change: Change<Object>) in
                let old = change.old.flatMap(read)
                let new = change.new.flatMap(read)
                if old != new { machine.selectionChanged { set($0, (change.key, old, new)) } }
            }
        }
        observe(CoreV1.Namespace.resource, reading: \CoreV1.Namespace.metadata.labels) {
            $0.setNamespace($1.key.name, labels: $1.new)
        }
        observe(CoreV1.Service.resource, reading: \CoreV1.Service.spec.selector) {
            $0.selectors.serviceChanged($1.key, from: $1.old ?? [:], to: $1.new ?? [:])
        }
        observe(AppsV1.ReplicaSet.resource, reading: \AppsV1.ReplicaSet.spec.selector) {
            $0.selectors.set($1.new, of: .init(kind: "ReplicaSet", key: $1.key))
        }
        observe(AppsV1.StatefulSet.resource, reading: \AppsV1.StatefulSet.spec.selector) {
            $0.selectors.set($1.new, of: .init(kind: "StatefulSet", key: $1.key))
        }
        observe(CoreV1.ReplicationController.resource, reading: \CoreV1.ReplicationController.spec.selector) {
            let selector = $1.new.map { labels in MetaV1.LabelSelector { $0.matchLabels = labels } }
            $0.selectors.set(selector, of: .init(kind: "ReplicationController", key: $1.key))
        }
    }

    private struct Change<Object: BuiltInObject>: Sendable {
        var key: ObjectKey
        var old, new: Object?
        var now: Instant
    }

    private func observe<Object>(
        _ resource: GroupVersionResource,
        _ input: @escaping @Sendable (inout SchedulerMachine, Change<Object>) -> Void
    ) {
        self.informers.onChange(InformerScope(resource)) { [unowned self] change in
            // To the machine, a skipped object does not exist.
            func visible(_ object: Message?) -> Object? {
                object.flatMap { GuardedWork(scheduling: $0).isSkipped ? nil : Object(underlying: $0) }
            }
            let key = ObjectKey(change.metadata)
            let old = visible(change.old)
            let new = visible(change.new)
            guard let work = (new ?? old).map({ GuardedWork(scheduling: $0.underlying) }) else { return }
            self.update { machine, now in work.run { input(&machine, Change(key: key, old: old, new: new, now: now)) } }
        }
    }

    /// Gives the machine an input after which a step may be due.
    private func update(_ input: @Sendable (inout SchedulerMachine, _ now: Instant) -> Void) {
        let now = self.configuration.clock.steady()
        self.machine.withLock { input(&$0, now) }
        self.wakeup.signal()
    }

    // MARK: Deciding

    private func schedule(with extenders: Extenders) async {
        await self.informers.waitForSync()
        await withDiscardingTaskGroup { group in
            while !Task.isCancelled {
                self.reportOutage()
                guard self.runningSteps.load(ordering: .relaxed) < Self.stepsMax else {
                    await self.wakeup.wait()
                    continue
                }
                let now = self.configuration.clock.steady()
                switch self.step(now: now) {
                case .wait(let until): await self.wakeup.wait(atMost: until - now, on: self.configuration.clock)
                case .idle: await self.wakeup.wait()
                case let step:
                    Loop.advance()
                    self.outage.withLock { $0.begin(step) }
                    self.runningSteps.add(1, ordering: .relaxed)
                    group.addTask {
                        await self.carryOut(step, extenders)
                        let before = self.runningSteps.subtract(1, ordering: .relaxed).oldValue
                        if before == Self.stepsMax { self.wakeup.signal() }
                    }
                }
            }
            group.cancelAll()
        }
    }

    /// Holds the loop up for as long as a pod waits because of an outage.
    private func reportOutage() {
        let cause = self.outage.withLock { outage in
            outage.forget { key in self.machine.withLock { $0.queue.pod(key) == nil } }
            return outage.cause
        }
        Loop.setBlocker(to: "schedule", cause)
    }

    private func step(now: Instant) -> SchedulerMachine.Step {
        let (step, hasDecided) = self.machine.withLock { machine in
            let before = machine.queue.attemptCount
            let step = machine.step(now: now)
            return (step, machine.queue.attemptCount > before)
        }
        if hasDecided { self.metrics.algorithmDurations.record(self.configuration.clock.steady() - now) }
        return step
    }

    private func attempt(of pod: ScheduledPod) -> SchedulingQueue.Attempt? {
        self.machine.withLock { $0.queue.attempt(of: pod.key) }
    }

    private func count(_ attempt: SchedulingQueue.Attempt?, of pod: ScheduledPod, as outcome: SchedulerMetrics.Outcome)
    {
        guard let attempt else { return }
        self.metrics.count(attempt, as: outcome, profile: pod.profileName, now: self.configuration.clock.steady())
    }

    private func carryOut(_ step: SchedulerMachine.Step, _ extenders: Extenders) async {
        switch step {
        case .bind(let pod, let node): await self.bind(pod, to: node, extenders)
        case .bindVolumes(let pod, let node, let writes):
            await self.nominate(pod, to: node)
            await self.write(writes, for: pod)
        case .reserveClaims(let pod, let node, let reservations):
            await self.nominate(pod, to: node)
            await self.write(reservations, for: pod, on: node)
        case .releaseClaim(let release): await self.write(release)
        case .consultExtenders(let pod, let nodes):
            let answer: Result<ExtenderVerdict, ExtenderError>
            do {
                answer = .success(try await extenders.judge(nodes, for: pod))
                self.outage.withLock { $0.extenders.wrote() }
            } catch {
                answer = .failure(error)
                self.outage.withLock { $0.extenders.failed(to: "ask the extenders about", pod.key, error: error) }
            }
            self.update { $0.extendersAnswered(answer, now: $1) }
        case .vetPreemption(let pod, let diagnosis):
            let vetted = await extenders.vetted(diagnosis, for: pod)
            self.update { $0.extendersVetted(vetted, for: pod, now: $1) }
        case .preempt(let pod, let candidate, let outdone, let diagnosis):
            self.metrics.countPreemption(victims: candidate.victims.count)
            self.count(self.attempt(of: pod), of: pod, as: .unschedulable)
            let isDone = await self.preempt(candidate, for: pod, outdone: outdone)
            await self.report(pod, message: diagnosis.message, nominatedNode: isDone ? candidate.node : nil)
            guard isDone else { return self.update { $0.preemptionFailed(for: pod, now: $1) } }
            self.update { $0.didPreempt(for: pod, plugins: diagnosis.plugins, now: $1) }
        case .report(let pod, let message, let withdrawsNomination):
            self.count(self.attempt(of: pod), of: pod, as: .unschedulable)
            await self.report(pod, message: message, nominatedNode: withdrawsNomination ? "" : nil)
        case .reportError(let pod, let message):
            self.count(self.attempt(of: pod), of: pod, as: .error)
            await self.report(pod, reason: "SchedulerError", message: message, nominatedNode: "")
        case .wait, .idle: return
        }
    }

    // MARK: Writing

    private func recorder(for pod: ScheduledPod) -> EventRecorder? {
        self.recorders[pod.profileName]
    }

    private func bind(_ pod: ScheduledPod, to node: String, _ extenders: Extenders) async {
        // The pod may leave the queue before the answer to its binding comes.
        let attempt = self.attempt(of: pod)
        do {
            if try await !extenders.bind(pod, to: node) { try await self.createBinding(of: pod, to: node) }
            self.outage.withLock { $0.bindings.wrote() }
            self.count(attempt, of: pod, as: .scheduled)
            self.configuration.logger.succeeded(to: "bind pod", "\(pod.key)")
            let message = "Successfully assigned \(pod.key) to \(node)"
            self.recorder(for: pod)?.record(
                pod.pod,
                .normal,
                reason: "Scheduled",
                message: message,
                action: EventAction("Binding")
            )
        } catch {
            guard !Task.isCancelled else { return }
            let isGone = (error as? StatusError)?.isNotFound ?? false
            let message = error is ExtenderError ? "\(error)" : "running Bind plugin \"DefaultBinder\": \(error)"
            if isGone {
                self.configuration.logger.ceased(to: "bind pod", "\(pod.key)")
            } else {
                self.configuration.logger.failed(to: "bind pod", "\(pod.key)", cause: message)
            }
            self.outage.withLock { $0.bindings.failed(to: "bind", pod.key, error: error) }
            self.update { $0.bindingFailed(of: pod, message: isGone ? nil : message, now: $1) }
        }
    }

    private func createBinding(of pod: ScheduledPod, to node: String) async throws {
        let binding = CoreV1.Binding {
            $0.metadata.namespace = pod.key.namespace
            $0.metadata.name = pod.key.name
            $0.metadata.uid = pod.uid
            $0.target.kind = "Node"
            $0.target.name = node
        }
        try await self.configuration.client.create(
            subresource: "binding",
            of: CoreV1.Pod.self,
            namespace: pod.key.namespace,
            name: pod.key.name,
            binding
        )
    }

    private func write(_ writes: [ClaimPlan.Write], for pod: ScheduledPod) async {
        for (place, write) in writes.enumerated() {
            do {
                switch write {
                case .claim(let claim): try await self.configuration.client.update(claim)
                case .volume(let volume): try await self.configuration.client.update(volume)
                }
            } catch {
                return self.update {
                    $0.volumeWritesFailed(Array(writes[place...]), for: pod, error: "\(error)", now: $1)
                }
            }
        }
    }

    private func write(_ reservations: [ClaimReservation], for pod: ScheduledPod, on node: String) async {
        var written: [ResourceV1.ResourceClaim] = []
        var failure: String?
        do {
            var extended: CoreV1.PodExtendedResourceClaimStatus?
            for var reservation in reservations {
                if let mappings = reservation.mappings {
                    reservation.claim = try await self.create(reservation.claim)
                    extended = .init {
                        $0.resourceClaimName = reservation.key.name
                        $0.requestMappings = mappings
                    }
                }
                if reservation.isNew {
                    reservation.allocation.allocationTimestamp = MetaV1.Time(self.configuration.clock.now())
                }
                written.append(try await reservation.write(for: pod.pod, with: self.configuration.client))
            }
            try await self.updateStatus(of: pod) { $0.status.extendedResourceClaimStatus = extended }
            if written.contains(where: { BindingConditions(of: $0) == .pending }) {
                let message = "waiting for binding conditions for device on node \(node)"
                self.recorder(for: pod)?.record(
                    pod.pod,
                    .normal,
                    reason: "BindingConditionsPending",
                    message: message,
                    action: EventAction("Scheduling")
                )
            }
        } catch {
            failure = "\(error)"
        }
        self.update { [written, failure] in
            $0.didReserveClaims(reservations, for: pod, on: node, written: written, error: failure, now: $1)
        }
    }

    /// Creates a claim for extended resources, under a name that the API server generates.
    private func create(_ planned: ResourceV1.ResourceClaim) async throws -> ResourceV1.ResourceClaim {
        var claim = planned
        var status = "failure"
        defer { self.metrics.claimCreations.add(to: ["false", "", "Pod", status]) }
        claim.metadata.name = ""
        claim = try await self.configuration.client.create(claim)
        status = "success"
        return claim
    }

    private func write(_ release: ClaimRelease) async {
        let name = "\(ObjectKey(release.claim.metadata))"
        do {
            try await release.write(with: self.configuration.client)
            self.configuration.logger.succeeded(to: "release ResourceClaim", name)
        } catch let error as StatusError where error.isConflict || error.isNotFound {
            // The change to the claim starts the pod's next attempt.
            self.configuration.logger.ceased(to: "release ResourceClaim", name)
        } catch {
            self.configuration.logger.failed(to: "release ResourceClaim", name, cause: error)
        }
    }

    /// Tells autoscalers, and the next scheduler, the node of a pod whose binding may take long (KEP-5278).
    private func nominate(_ pod: ScheduledPod, to node: String) async {
        do {
            try await self.updateStatus(of: pod) { $0.status.nominatedNodeName = node }
        } catch {
            // The binding does not depend on it.
            guard !Task.isCancelled, (error as? StatusError)?.isNotFound != true else { return }
            self.configuration.logger.warning(
                "setting nominatedNodeName failed",
                metadata: [LogKey.pod: "\(pod.key.name)", LogKey.error: "\(error)"]
            )
        }
    }

    /// Deletes the victims and clears outdone nominations. Returns false on failure, which leaves it to the next
    /// attempt.
    private func preempt(_ candidate: PreemptionCandidate, for pod: ScheduledPod, outdone: [CoreV1.Pod]) async -> Bool {
        do {
            for victim in candidate.victims { try await self.end(victim, for: pod, on: candidate.node) }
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
                metadata: [LogKey.pod: "\(pod.key.name)", LogKey.error: "\(error)"]
            )
            return false
        }
    }

    private func end(_ victim: ScheduledPod, for pod: ScheduledPod, on node: String) async throws {
        let key = victim.key
        let name = pod.pod.spec.schedulerName
        do {
            if !PreemptionCondition.isSet(on: victim.pod) {
                let patch = PreemptionCondition.patch(
                    victim.pod,
                    schedulerName: name,
                    now: self.configuration.clock.now()
                )
                try await self.patchStatus(victim.pod, patch)
            }
            try await self.configuration.client.delete(CoreV1.Pod.self, namespace: key.namespace, name: key.name)
        } catch let error as StatusError where error.isNotFound {
            return
        }
        let message = "Preempted by pod \(pod.uid) on node \(node)"
        let action = EventAction("Preempting", related: CoreV1.ObjectReference(to: pod.pod.underlying))
        self.recorder(for: pod)?.record(victim.pod, .normal, reason: "Preempted", message: message, action: action)
    }

    private func patchStatus(_ pod: CoreV1.Pod, _ patch: JSONValue) async throws {
        _ = try await self.configuration.client.patch(
            CoreV1.Pod.self,
            namespace: pod.metadata.namespace,
            name: pod.metadata.name,
            patchType: .strategicMerge,
            bytes: patch.encoded,
            subresource: "status"
        )
    }

    /// Changes the status of a pod, unless it has been bound or replaced meanwhile.
    private func updateStatus(of pod: ScheduledPod, _ change: (inout CoreV1.Pod) -> Void) async throws {
        let client = self.configuration.client
        var current = pod.pod
        for attemptsLeft in (0..<3).reversed() {
            guard current.metadata.uid == pod.uid, current.spec.nodeName.isEmpty else { return }
            var updated = current
            change(&updated)
            do {
                if updated.status != current.status { try await client.updateStatus(updated) }
                return
            } catch let error as StatusError where error.isConflict && attemptsLeft > 0 {
                current = try await client.get(CoreV1.Pod.self, namespace: pod.key.namespace, name: pod.key.name)
            }
        }
    }

    /// Tells the pod's owner why it waits: as an event, and in its status when the reason has changed.
    /// - Parameter nominatedNode: the pod's nominated node; empty clears it, and nil leaves it unchanged.
    private func report(
        _ pod: ScheduledPod,
        reason: String = "Unschedulable",
        message: String,
        nominatedNode: String? = nil
    ) async {
        self.recorder(for: pod)?.record(
            pod.pod,
            .warning,
            reason: "FailedScheduling",
            message: message,
            action: EventAction("Scheduling")
        )
        let now = self.configuration.clock.now()
        do {
            try await self.updateStatus(of: pod) { current in
                current = PodScheduledCondition.updated(current, reason: reason, message: message, now: now) ?? current
                if let nominatedNode { current.status.nominatedNodeName = nominatedNode }
            }
            self.configuration.logger.succeeded(to: "update PodScheduled condition", "\(pod.key)")
        } catch {
            // The pod has gone meanwhile, or the next attempt will say so.
            self.configuration.logger.failed(to: "update PodScheduled condition", "\(pod.key)", cause: error)
        }
    }
}

extension GuardedWork {
    /// The scheduler's work on an object.
    init(scheduling object: Message) { self.init("scheduler", on: object) }
}
