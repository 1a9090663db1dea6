internal import Core
internal import DequeModule
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The scheduler without its I/O: changes of objects and results of writes go in, the next step comes out.
///
/// A pod goes queued → (with the extenders) → assumed → (waiting for its volumes, then its devices) → bound.
/// An assumed pod counts on its node, and is forgotten if its binding fails.
struct SchedulerMachine: ~Copyable {
    /// The result of one poll of the machine.
    enum Step: Sendable {
        /// Binds the pod. The result arrives as a change of the pod, or through `bindingFailed`.
        case bind(ScheduledPod, node: String)
        /// Binds the pod's volumes. The result arrives as changes of PVCs and PVs, or through `volumeWritesFailed`.
        case bindVolumes(ScheduledPod, node: String, [ClaimPlan.Write])
        /// Reserves the pod's ResourceClaims. The result arrives through `didReserveClaims`.
        case reserveClaims(ScheduledPod, node: String, [ClaimReservation])
        /// Releases a ResourceClaim. The result arrives as a change of the claim.
        case releaseClaim(ClaimRelease)
        /// Calls the extenders about the nodes. The result arrives through `extendersAnswered`.
        case consultExtenders(ScheduledPod, nodes: [CoreV1.Node])
        /// Has the extenders review a preemption. The result arrives through `extendersVetted`.
        case vetPreemption(ScheduledPod, SchedulingCycle.Diagnosis)
        /// Preempts the victims. The pod is in flight until `didPreempt` or `preemptionFailed`.
        case preempt(ScheduledPod, PreemptionCandidate, outdone: [CoreV1.Pod], SchedulingCycle.Diagnosis)
        /// Reports that the pod is unschedulable. With `withdrawsNomination`, its nominated node is cleared.
        case report(ScheduledPod, message: String, withdrawsNomination: Bool)
        /// Reports an error of the attempt, and clears the nominated node.
        case reportError(ScheduledPod, message: String)
        case wait(until: Instant)
        case idle
    }

    private let settings: SchedulerSettings
    private let cluster = ClusterState()
    private(set) var queue: SchedulingQueue
    private var preBindings = PreBindings()
    /// The pods that wait for the extenders, which see one pod at a time, as with kube-scheduler. The first is being
    /// processed; other pods are scheduled meanwhile.
    private var extenderLine: Deque<ScheduledPod> = []
    /// Steps that inputs have led to.
    private var due: Deque<Step> = []
    private var random: SeededGenerator

    /// - Parameter seed: chooses between nodes that are equally good.
    init(_ settings: SchedulerSettings, seed: UInt64) {
        self.settings = settings
        self.queue = SchedulingQueue(backoff: settings.backoff)
        self.random = SeededGenerator(seed: seed)
    }

    var cacheSizes: [(type: String, count: Int)] { self.cluster.sizes }

    // MARK: Changes

    /// - Parameter pod: as it is now, or as it was last if `isGone`.
    mutating func podChanged(from old: CoreV1.Pod?, to pod: ScheduledPod, isGone: Bool, now: Instant) {
        // After a relist, a pod and its successor of the same name come as one change.
        let isReplaced = old.map { $0.metadata.uid != pod.uid } ?? false
        let node = pod.pod.spec.nodeName
        let status = pod.pod.status
        let hasEnded = isGone || status.hasTerminalPhase
        if isReplaced || hasEnded { self.remove(pod.key) }
        guard !hasEnded else { return }
        guard node.isEmpty else { return self.place(pod, on: node) }
        guard !pod.traits.isTerminating else { return self.remove(pod.key) }
        guard let profile = self.profile(of: pod) else { return }
        // Room is also kept for a pod that cannot be queued yet.
        if status.nominatedNodeName != (isReplaced ? "" : old?.status.nominatedNodeName ?? "") {
            self.nominate(pod, to: status.nominatedNodeName)
        }
        guard !profile.obeysGates || pod.pod.spec.schedulingGates.isEmpty else { return }
        // PreEnqueue: claims that are being made from templates are no reason for a failed attempt.
        if pod.hasResourceClaims,
            pod.pod.spec.resourceClaims.contains(where: { ResourceClaims.reference($0, of: pod.pod) == .pending })
        {
            return
        }
        // An assumed pod stays in flight in the queue.
        self.queue.set(pod, now: now)
    }

    private mutating func place(_ pod: ScheduledPod, on node: String) {
        let former = self.cluster.placed(pod.key)
        let isNew = former == nil || self.cluster.isAssumed(pod)
        self.cluster.place(pod, on: node, isAssumed: false)
        if isNew {
            self.queue.remove(pod.key)
            self.preBindings.remove(pod.key)
            self.unreserveClaims(of: pod.key)
        }
        if let former, former.traits != pod.traits || former.demand != pod.demand { self.wake(.podGone(former)) }
        if isNew || former?.traits != pod.traits { self.wake(.podPlaced(pod)) }
    }

    private mutating func remove(_ key: ObjectKey) {
        self.queue.remove(key)
        self.preBindings.remove(key)
        self.unreserveClaims(of: key)
        if self.cluster.devices.forgetUnwatchedClaims(of: key) { self.wake(.devices) }
        if let former = self.cluster.removePod(key) { self.wake(.podGone(former)) }
    }

    mutating func nodeChanged(from old: CoreV1.Node?, to new: CoreV1.Node?, now: Instant) {
        guard let new else {
            guard let name = old?.metadata.name else { return }
            self.cluster.removeNode(name)
            for entry in self.preBindings.waiting(on: name) { self.check(entry, now: now) }
            return self.wake(.topology)
        }
        self.cluster.set(new)
        // Most node changes are heartbeats, which make no pod schedulable.
        let isSame =
            old.map { old in
                old.spec == new.spec && old.metadata.labels == new.metadata.labels
                    && old.status.allocatable == new.status.allocatable
                    && old.status.declaredFeatures == new.status.declaredFeatures
            } ?? false
        if !isSame, let node = self.cluster.node(new.metadata.name) { self.wake(.node(node)) }
    }

    /// - Parameter change: sets storage objects in the cluster.
    mutating func storageChanged(now: Instant, _ change: @Sendable (ClusterState) -> Void) {
        change(self.cluster)
        let claims = self.cluster.volumes.changedClaims
        self.cluster.volumes.changedClaims = []
        for entry in self.preBindings.waiting(for: claims) { self.check(entry, now: now) }
        self.wake(.storage)
    }

    /// - Parameter change: sets the labels of namespaces or the selectors of workloads in the cluster.
    mutating func selectionChanged(_ change: @Sendable (ClusterState) -> Void) {
        change(self.cluster)
        self.wake(.topology)
    }

    mutating func budgetChanged(_ key: ObjectKey, to budget: PolicyV1.PodDisruptionBudget?) {
        self.cluster.budgets[key] = budget
    }

    /// Nominates a pod to a node, which frees the room that was kept for it on another node.
    private mutating func nominate(_ pod: ScheduledPod, to node: String) {
        let former = self.cluster.nomination(of: pod.key)
        self.cluster.nominate(pod, to: node)
        if former ?? node != node { self.wake(.podGone(pod)) }
    }

    private mutating func wake(_ event: ClusterEvent) {
        self.queue.wake(event, namespaces: self.cluster.index.namespaces)
    }

    private func profile(of pod: ScheduledPod) -> SchedulingProfile? {
        self.settings.profiles[pod.profileName]
    }

    // MARK: Decisions

    /// Returns the next step, scheduling the pods that are due until there is one.
    mutating func step(now: Instant) -> Step {
        while let entry = self.preBindings.first, entry.deadline <= now {
            let late = entry.resourceClaims.filter { self.bindingConditions(of: $0, for: entry.pod) == .pending }
            self.cluster.devices.overdue.formUnion(late)
            let reason = late.first.map { "device binding timeout: claim=\($0.name)" }
            self.failPreBinding(entry, reason: reason ?? "context deadline exceeded", now: now)
        }
        while true {
            if let step = self.due.popFirst() { return step }
            switch self.queue.next(now: now) {
            case .wait(let until): return .wait(until: min(until, self.preBindings.first?.deadline ?? until))
            case .idle: return self.preBindings.first.map { .wait(until: $0.deadline) } ?? .idle
            case .pod(let key):
                guard let pod = self.queue.pod(key) else { preconditionFailure("\(key) is next, but not in the queue") }
                guard self.settings.extenders.contains(where: { $0.judgesNodes && $0.isInterested(in: pod) }) else {
                    self.decide(pod, verdict: nil, now: now)
                    continue
                }
                let ahead = self.extenderLine.dropFirst().lastIndex { $0.priority >= pod.priority } ?? 0
                self.extenderLine.insert(pod, at: min(ahead + 1, self.extenderLine.count))
                if self.extenderLine.count == 1 { self.consultExtenders(now: now) }
            }
        }
    }

    private func cycle(for pod: ScheduledPod) -> SchedulingCycle {
        guard let profile = self.profile(of: pod) else { preconditionFailure("\(pod.key) is queued without a profile") }
        return SchedulingCycle(PluginInput(pod: pod, cluster: self.cluster, profile: profile))
    }

    private mutating func decide(_ pod: ScheduledPod, verdict: ExtenderVerdict?, now: Instant) {
        let work = GuardedWork(scheduling: pod.pod.underlying)
        work.run {
            work.passFailPoint()
            self.runCycle(for: pod, verdict: verdict, now: now)
        }
    }

    private mutating func runCycle(for pod: ScheduledPod, verdict: ExtenderVerdict?, now: Instant) {
        let cycle = self.cycle(for: pod)
        switch cycle.run(with: verdict, random: &self.random) {
        case .node(let node): self.reserve(node, for: cycle.input, now: now)
        case .error(let message): self.fail(pod, message: message, now: now)
        case .unschedulable(let diagnosis):
            let isVetted = self.settings.extenders.contains { !$0.preemptVerb.isEmpty && $0.isInterested(in: pod) }
            guard isVetted, case .candidates = diagnosis.preemption else {
                return self.reject(pod, diagnosis, now: now)
            }
            self.due.append(.vetPreemption(pod, diagnosis))
        }
    }

    private mutating func reserve(_ name: String, for input: PluginInput, now: Instant) {
        let pod = input.pod
        var plans: [ClaimPlan] = []
        if !pod.claims.isEmpty, input.profile.filters.contains(.volumeBinding), let node = self.cluster.node(name) {
            plans = (try? PodClaims(pod, self.cluster.volumes).bindings(on: node).get()) ?? []
        }
        if let filter = input.claimFilter, let node = self.cluster.node(name) {
            let reservations = filter.reservations(on: node, random: &self.random)
            self.cluster.devices.assume(reservations, for: pod.key)
        }
        if self.cluster.hasNominations { self.nominate(pod, to: name) }
        self.cluster.place(pod, on: name, isAssumed: true)
        guard !plans.isEmpty else { return self.bind(pod, to: name) }
        // A clone or restored snapshot may end up on its source's node, and the other volumes must then follow it.
        let copies = plans.filter { $0.volume == nil && $0.claim.spec.dataSource != nil }
        let isPartial = !copies.isEmpty && copies.count < plans.count
        if isPartial { plans = copies }
        let writes = plans.compactMap { $0.assume(on: name, in: &self.cluster.volumes) }
        let deadline = now + input.profile.bindTimeout
        self.preBindings.add(.init(pod: pod, node: name, plans: plans, isPartial: isPartial, deadline: deadline))
        self.due.append(.bindVolumes(pod, node: name, writes))
    }

    private mutating func reject(_ pod: ScheduledPod, _ diagnosis: SchedulingCycle.Diagnosis, now: Instant) {
        if let release = diagnosis.release { self.due.append(.releaseClaim(release)) }
        if case .candidates(let all) = diagnosis.preemption, var best = PreemptionCandidate.best(of: all) {
            let outdone = self.cluster.outdone(by: pod, on: best.node)
            self.nominate(pod, to: best.node)
            // A victim that still waits for its volumes or devices goes back to the queue instead of being deleted.
            for entry in best.victims.compactMap({ self.preBindings[$0.key] }) {
                best.victims.removeAll { $0.key == entry.pod.key }
                self.failPreBinding(entry, reason: "preempted by DefaultPreemption", now: now)
            }
            return self.due.append(.preempt(pod, best, outdone: outdone, diagnosis))
        }
        let keepsNomination = if case .refused(_, let keeps) = diagnosis.preemption { keeps } else { false }
        if !keepsNomination { self.nominate(pod, to: "") }
        self.queue.unschedulable(pod.key, plugins: diagnosis.plugins, now: now)
        self.due.append(.report(pod, message: diagnosis.message, withdrawsNomination: !keepsNomination))
    }

    // MARK: Extenders

    /// Advances the extender queue to the first pod that has feasible nodes to ask about.
    private mutating func consultExtenders(now: Instant) {
        while let first = self.extenderLine.first {
            if let pod = self.queued(first) {
                // The extenders may reject the nominated node, so they must also see the other nodes.
                let cycle = self.cycle(for: pod)
                let found = GuardedWork(scheduling: pod.pod.underlying).run {
                    cycle.feasibleNominated() + cycle.search()
                }
                let nodes = Set(found).sorted().compactMap { self.cluster.nodes[$0].node }
                if !nodes.isEmpty { return self.due.append(.consultExtenders(pod, nodes: nodes)) }
                self.decide(pod, verdict: nil, now: now)
            }
            self.extenderLine.removeFirst()
        }
    }

    mutating func extendersAnswered(_ answer: Result<ExtenderVerdict, ExtenderError>, now: Instant) {
        if let pod = self.extenderLine.popFirst().flatMap({ self.queued($0) }) {
            switch answer {
            case .success(let verdict): self.decide(pod, verdict: verdict, now: now)
            case .failure(let error): self.fail(pod, message: error.description, now: now)
            }
        }
        self.consultExtenders(now: now)
    }

    /// - Parameter diagnosis: with the candidates for preemption that the extenders have left.
    mutating func extendersVetted(_ diagnosis: SchedulingCycle.Diagnosis, for pod: ScheduledPod, now: Instant) {
        if let pod = self.queued(pod) { self.reject(pod, diagnosis, now: now) }
    }

    // MARK: Volumes

    private mutating func check(_ entry: PreBindings.Entry, now: Instant) {
        guard let node = self.cluster.node(entry.node) else {
            return self.failPreBinding(entry, reason: "node \"\(entry.node)\" not found", now: now)
        }
        guard entry.resourceClaims.isEmpty else { return self.checkDevices(of: entry, now: now) }
        let progress = entry.plans.map { $0.progress(on: node, in: self.cluster.volumes) }
        for case .failed(let reason) in progress { return self.failPreBinding(entry, reason: reason, now: now) }
        guard !progress.contains(.pending) else { return }
        self.preBindings.remove(entry.pod.key)
        guard entry.isPartial else { return self.bind(entry.pod, to: entry.node) }
        self.forget(entry.pod)
        if let pod = self.queued(entry.pod) { self.retry(pod, now: now) }
    }

    /// - Parameter writes: the one that failed, and those that were to follow it.
    mutating func volumeWritesFailed(_ writes: [ClaimPlan.Write], for pod: ScheduledPod, error: String, now: Instant) {
        for write in writes { write.revert(in: &self.cluster.volumes) }
        if let entry = self.preBindings[pod.key], entry.pod === pod, entry.resourceClaims.isEmpty {
            self.failPreBinding(entry, reason: error, now: now)
        }
        // Others may wait for the same claims, or for a volume that is free again.
        self.storageChanged(now: now) { _ in }
    }

    private mutating func failPreBinding(_ entry: PreBindings.Entry, reason: String, now: Instant) {
        self.preBindings.remove(entry.pod.key)
        let stage = entry.resourceClaims.isEmpty ? #""VolumeBinding": binding volumes"# : #""DynamicResources""#
        self.bindingFailed(of: entry.pod, message: "running PreBind plugin \(stage): \(reason)", now: now)
    }

    // MARK: Resource claims

    mutating func claimChanged(_ key: ObjectKey, to claim: ResourceV1.ResourceClaim?, now: Instant) {
        let owner = self.cluster.devices.claims[key].flatMap(ExtendedResourceClaim.owner)
        self.wake(self.cluster.devices.set(claim, key) ? .devices : .resourceClaim(key, owner: owner))
        for entry in self.preBindings.waiting(for: [key]) { self.check(entry, now: now) }
    }

    mutating func deviceClassChanged(_ name: String, to deviceClass: ResourceV1.DeviceClass?) {
        self.cluster.devices.classes[name] = deviceClass
        self.wake(.deviceClass)
    }

    /// - Parameter change: sets ResourceSlices or DeviceTaintRules in the cluster.
    mutating func devicesChanged(_ change: @Sendable (ClusterState) -> Void) {
        change(self.cluster)
        self.wake(.devices)
    }

    /// Binds an assumed pod whose volumes are ready, after its ResourceClaims have been reserved.
    private mutating func bind(_ pod: ScheduledPod, to node: String) {
        var reservations = self.cluster.devices.takeReservations(of: pod.key)
        // The status must no longer name the claim of an earlier attempt, if this node needs none.
        if reservations == nil, pod.pod.status.extendedResourceClaimStatus != nil { reservations = [] }
        self.due.append(reservations.map { .reserveClaims(pod, node: node, $0) } ?? .bind(pod, node: node))
    }

    private mutating func unreserveClaims(of pod: ObjectKey) {
        guard let reservations = self.cluster.devices.takeReservations(of: pod) else { return }
        self.cluster.devices.finish(reservations, written: [])
        self.wake(.devices)
    }

    /// - Parameters:
    ///   - written: the claims that were written, as the server has them.
    ///   - error: the reason why the others were not; nil if all were.
    mutating func didReserveClaims(
        _ reservations: [ClaimReservation],
        for pod: ScheduledPod,
        on node: String,
        written: [ResourceV1.ResourceClaim],
        error: String?,
        now: Instant
    ) {
        self.cluster.devices.finish(reservations, written: written)
        if error != nil || self.cluster.placed(pod.key)?.uid != pod.uid {
            _ = self.cluster.devices.forgetUnwatchedClaims(of: pod.key)
            self.wake(.devices)
        }
        if let error {
            return self.bindingFailed(
                of: pod,
                message: "running PreBind plugin \"DynamicResources\": \(error)",
                now: now
            )
        }
        for reservation in reservations { self.wake(.resourceClaim(reservation.key)) }
        guard self.cluster.isAssumed(pod), let timeout = self.profile(of: pod)?.deviceBindingTimeout else { return }
        let awaited = written.filter { BindingConditions(of: $0) != .met }.map { ObjectKey($0.metadata) }
        guard !awaited.isEmpty else { return self.due.append(.bind(pod, node: node)) }
        let entry = PreBindings.Entry(pod: pod, node: node, resourceClaims: awaited, deadline: now + timeout)
        self.preBindings.add(entry)
        self.check(entry, now: now)
    }

    private mutating func checkDevices(of entry: PreBindings.Entry, now: Instant) {
        let states = entry.resourceClaims.map { self.bindingConditions(of: $0, for: entry.pod) }
        for case .failed(let reason) in states { return self.failPreBinding(entry, reason: reason, now: now) }
        guard !states.contains(.pending) else { return }
        self.preBindings.remove(entry.pod.key)
        self.due.append(.bind(entry.pod, node: entry.node))
    }

    private func bindingConditions(of key: ObjectKey, for pod: ScheduledPod) -> BindingConditions {
        guard let claim = self.cluster.devices.claims[key], claim.isReserved(for: pod.pod) else {
            return .failed(reason: "claim \(key) got deallocated elsewhere in the meantime")
        }
        return BindingConditions(of: claim)
    }

    // MARK: Results of writes

    /// Forgets an assumed pod, which is tried again after its back-off.
    /// - Parameter message: nil if the pod is gone.
    mutating func bindingFailed(of pod: ScheduledPod, message: String?, now: Instant) {
        // The watch may have told by now that the pod is bound after all, or gone.
        guard self.cluster.isAssumed(pod) else { return }
        guard let message else { return self.remove(pod.key) }
        self.forget(pod)
        self.fail(pod, message: message, now: now)
    }

    private mutating func forget(_ assumed: ScheduledPod) {
        self.cluster.removePod(assumed.key)
        self.unreserveClaims(of: assumed.key)
        self.wake(.podGone(assumed))
    }

    /// Records that the victims are being deleted; the pod waits until they are gone.
    mutating func didPreempt(for pod: ScheduledPod, plugins: Set<SchedulerPlugin>, now: Instant) {
        guard self.queued(pod) != nil else { return }
        self.queue.unschedulable(pod.key, plugins: plugins, hasPreempted: true, now: now)
    }

    mutating func preemptionFailed(for pod: ScheduledPod, now: Instant) {
        guard let pod = self.queued(pod) else { return }
        self.retry(pod, now: now)
    }

    private mutating func fail(_ pod: ScheduledPod, message: String, now: Instant) {
        guard let pod = self.queued(pod) else { return }
        self.nominate(pod, to: "")
        self.queue.failed(pod.key, now: now)
        self.due.append(.reportError(pod, message: message))
    }

    private mutating func retry(_ pod: ScheduledPod, now: Instant) {
        self.nominate(pod, to: pod.pod.status.nominatedNodeName)
        self.queue.failed(pod.key, now: now)
    }

    /// The pod as it is now; nil once it is bound, deleted or replaced, which may be before a result for it comes.
    private func queued(_ pod: ScheduledPod) -> ScheduledPod? {
        self.queue.pod(pod.key).flatMap { $0.uid == pod.uid ? $0 : nil }
    }
}
