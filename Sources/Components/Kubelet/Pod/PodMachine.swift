internal import Core
internal import KubernetesAPI

/// The state machine for the life of one pod on this node: it takes inputs and the time, and returns actions.
///
/// Times are on the monotonic `SteadyClock`. Times in the status and from the runtime are wall time.
///
/// The machine is level-triggered: after every input it compares the desired state with the observed one, and requests
/// the steps that are possible now and not yet under way. So the order of inputs does not matter, nor does it matter
/// whether an earlier kubelet began the work. Each part owns the state of one subject; the machine holds the `Phase`,
/// passes every input to its part, and sets the order in which the parts take their steps.
struct PodMachine: Sendable {
    let node: NodeFacts
    private(set) var phase = Phase.running
    /// Non-nil while the containers of a running pod are stopped for a node shutdown. The next kubelet starts them.
    private(set) var suspension: Termination?
    private(set) var desired: DesiredPod
    private(set) var runtime = PodRuntimeCache()
    private(set) var volumes = PodVolumes()
    private(set) var sandboxes = PodSandboxes()
    private(set) var containers: PodContainers
    private(set) var stops = ContainerStops()
    private(set) var resize: PodResize
    private(set) var restart: PodRestart
    /// The status as last computed.
    private(set) var status: CoreV1.PodStatus
    /// True once this kubelet vouches for `status`. Until the runtime is first queried, it is an earlier kubelet's.
    private(set) var isStatusKnown = false
    /// The lead of the wall clock over the steady one.
    private var wallLead = Duration.zero
    private var nextWake: Instant?

    /// Creates the machine for a newly seen pod. `now` is wall time.
    init(pod: CoreV1.Pod, node: NodeFacts, now: Instant) {
        let allocated = PodResize.asStarted(pod)
        self.node = node
        self.desired = DesiredPod(allocated, node: node)
        self.containers = PodContainers(self.desired, crashBackOffMax: node.crashBackOffMax)
        self.resize = PodResize(allocated)
        self.restart = PodRestart(pod.status)
        self.status = pod.status
        if self.status.startTime == nil { self.status.startTime = MetaV1.Time(now) }
        // A pod that finished under an earlier kubelet does not start again, whatever the runtime still has.
        if self.status.hasTerminalPhase {
            self.phase = .terminated(Termination(), .pending(retryAt: nil))
            self.isStatusKnown = true
        }
        if pod.metadata.deletionTimestamp != nil { self.phase.delete() }
    }

    var pod: CoreV1.Pod { self.desired.pod }

    var isFinished: Bool { if case .finished = self.phase { true } else { false } }

    /// Handles one input and returns the actions to perform.
    mutating func handle(_ input: PodInput, now: Instant, wall: Instant) -> [PodAction] {
        self.wallLead = wall - now
        var actions: [PodAction] = []
        self.absorb(input, now: now, into: &actions)
        guard !self.isFinished else { return actions }
        // On a copy, since `isExpected` reads the machine meanwhile.
        var runtime = self.runtime
        runtime.catchUp(into: &actions) { self.isExpected($0) }
        self.runtime = runtime
        if let observation = runtime.observation {
            self.plan(for: observation, now: now, into: &actions)
            if self.phase.cleanup == nil, !self.isAboutToStart, !self.isReplacingContainer {
                self.updateStatus(isFinal: false, now: now)
            } else if self.phase.isRunning, self.status.observedGeneration != self.observedGeneration {
                // A long pull or hook does not hold back the news that a change was seen.
                self.status = self.acknowledging(self.status, isOver: false, wall: wall)
            }
        }
        self.scheduleWake(now: now, into: &actions)
        return actions
    }

    private var facts: PodContainers.Facts {
        let observation = self.runtime.observation ?? PodObservation()
        return .init(desired: self.desired, observation: observation, status: self.status, stops: self.stops)
    }

    private var grace: Duration {
        self.desired.grace(atMost: self.phase.termination?.graceMax ?? self.suspension?.graceMax)
    }

    /// The end of `activeDeadlineSeconds`.
    private var activeDeadline: Instant? {
        guard let seconds = self.pod.spec.activeDeadlineSeconds, let start = self.status.startTime else { return nil }
        return start.instant + .wished(seconds: seconds) - self.wallLead
    }

    // MARK: Inputs

    private mutating func absorb(_ input: PodInput, now: Instant, into actions: inout [PodAction]) {
        switch input {
        case .desired(let pod): self.desire(pod)
        case .removed: self.phase.delete()
        case .ended(let end): self.fail(with: end, into: &actions)
        case .suspended(let grace): self.suspension = self.suspension ?? Termination(graceMax: grace)
        case .resumed: self.suspension = nil
        case .runtimeChanged(nil): self.runtime.observe(into: &actions)
        case .runtimeChanged(let event?): self.runtime.receive(event)
        case .referencesChanged:
            guard self.phase.isRunning else { return }
            self.volumes.referencesChanged(of: self.desired)
            self.containers.retryConfigErrors(now: now)
        case .observed(let result):
            guard self.runtime.didObserve(result, into: &actions) else { return }
            self.containers.sync(with: self.facts, wallLead: self.wallLead, now: now)
        case .timer: self.nextWake = nil
        case .objectDeleted: self.phase = .finished
        default:
            self.runtime.operationDidEnd()
            self.absorb(result: input, now: now, into: &actions)
        }
    }

    private mutating func absorb(result input: PodInput, now: Instant, into actions: inout [PodAction]) {
        switch input {
        case .volumesPrepared(let result): self.volumes.didPrepare(result, now: now, into: &actions)
        case .volumeMounted(let name, let result):
            let isWanted = self.phase.isRunning
            let end = self.volumes.didMount(name, with: result, isWanted: isWanted, now: now, into: &actions)
            if let end { self.fail(with: end, into: &actions) }
        case .volumesUnmounted(let result):
            self.volumes.didUnmount(result, now: now)
            self.finishCleanup(.unmounting, with: result, now: now, into: &actions)
        case .sandboxStarted(let result):
            self.sandboxes.didStart(result, now: now, into: &actions)
            if case .success(let sandbox) = result { self.runtime.update { $0.merge(sandbox) } }
        case .sandboxStopped(let id, let result):
            self.sandboxes.didStop(id, with: result, now: now, into: &actions)
            if case .success = result { self.runtime.update { $0.markStopped(sandbox: id) } }
        case .imageInspected(let name, let result):
            guard let container = self.desired.container(name) else { return }
            self.containers.updateImage(of: name) { $0.didInspect(result, for: container, now: now, into: &actions) }
        case .imagePulled(let name, let result):
            guard let container = self.desired.container(name) else { return }
            self.containers.updateImage(of: name) { $0.didPull(result, for: container, now: now, into: &actions) }
        case .containerStarted(let name, let container, let failure):
            self.containers.didStart(name, wasCreated: container != nil, failure: failure, now: now, into: &actions)
            guard let container else { return }
            self.runtime.update { $0.merge(container) }
            guard failure?.stage == .postStart else { return }
            self.stop(container, message: "FailedPostStartHook", now: now, into: &actions)
        case .preStopRan(let id):
            self.stops.didRunPreStop(id)
            let container = self.runtime.observation?.containers.first { $0.id == id }
            // In a terminating pod, other containers may have to stop first.
            guard self.phase.isRunning, self.suspension == nil, let container else { return }
            self.stops.askRuntime(toStop: container, now: now, into: &actions)
        case .containerStopped(let id, let container):
            self.stops.didStop(id)
            self.runtime.update { if let container { $0.merge(container) } else { $0.remove(containers: [id]) } }
        case .containersRemoved(let ids):
            self.runtime.didRemove(containers: ids)
            self.restart.didRemove(containers: ids)
        case .podRemovedFromRuntime(let result):
            self.finishCleanup(.removingFromRuntime, with: result, now: now, into: &actions)
        case .probed(let name, let id, let kind, let outcome):
            self.containers.didProbe(kind, of: name, id: id, with: outcome, now: now, into: &actions)
        case .resizeAdmission(let pod, let admission):
            guard self.phase.isRunning else { return }
            if let allocated = self.resize.receive(admission, of: pod, now: now, into: &actions) {
                self.adopt(allocated)
            }
        case .resourcesApplied(let given, let result):
            self.containers.didResize(to: given)
            self.resize.didApply(result, now: now, into: &actions)
        case .desired, .removed, .ended, .suspended, .resumed, .runtimeChanged, .referencesChanged, .observed,
            .objectDeleted, .timer:
            break
        }
    }

    private mutating func desire(_ pod: CoreV1.Pod) {
        self.adopt(self.resize.propose(pod))
        if pod.metadata.deletionTimestamp != nil { self.phase.delete() }
        // Somebody else may end a pod through its status, as the pod garbage collector does.
        guard self.phase.isRunning, pod.status.hasTerminalPhase else { return }
        self.status.phase = pod.status.phase
        let failure = Failure(reason: WaitingReason(pod.status.reason, pod.status.message))
        self.phase.terminate(failure: pod.status.phase == .failed ? failure : nil)
    }

    private mutating func adopt(_ pod: CoreV1.Pod) {
        let desired = DesiredPod(pod, node: self.node)
        self.containers.update(from: self.desired, to: desired)
        self.desired = desired
    }

    /// Fails the pod by the kubelet's own decision. One that is already terminating only gets less time.
    private mutating func fail(with end: PodEnd, into actions: inout [PodAction]) {
        guard self.phase.isRunning else {
            if !end.isRejection { self.phase.limitGrace(to: end.grace) }
            return
        }
        let reason = WaitingReason(end.reason, end.message)
        let failure = Failure(reason: reason, isRejection: end.isRejection, isDisruption: end.isDisruption)
        self.phase.terminate(failure: failure, graceMax: end.grace)
        actions.append(.event(.warning(end.reason, end.rejectionCause ?? end.message)))
    }

    /// True for a container event that an operation under way accounts for.
    private func isExpected(_ event: RuntimeEvent) -> Bool {
        if self.phase.cleanup?.isUnderWay == true { return true }
        switch event.step {
        // A container that never ran is deleted to make room for the next one.
        case .created, .started, .deleted: return self.sandboxes.isStarting || self.containers.isStarting
        case .stopped: return self.stops.isAsked(event.id) || self.sandboxes.isStopping(event.id)
        }
    }

    // MARK: Running

    private mutating func plan(for observation: PodObservation, now: Instant, into actions: inout [PodAction]) {
        if self.phase.isRunning, let deadline = self.activeDeadline, deadline <= now {
            let text = "Pod was active on the node longer than the specified deadline"
            self.phase.terminate(failure: Failure(reason: WaitingReason("DeadlineExceeded", text)))
            actions.append(.event(.normal("DeadlineExceeded", text)))
        }
        self.containers.showImageBackOffs(of: self.desired, now: now, into: &actions)
        if self.phase.isRunning, let suspension = self.suspension {
            let deadline = suspension.deadline ?? now + self.grace
            self.suspension?.deadline = deadline
            _ = self.stopContainers(in: observation, now: now, into: &actions)
            return
        }
        // Each step may lead to the next phase, whose step then follows at once.
        if self.phase.isRunning { self.planRunning(for: observation, now: now, into: &actions) }
        guard !self.phase.isRunning else { return }
        guard self.stopContainers(in: observation, now: now, into: &actions) else {
            return self.containers.runProbes(given: self.facts, now: now, into: &actions)
        }
        if case .terminating = self.phase {
            self.updateStatus(isFinal: true, now: now)
            self.phase.advance(to: .pending(retryAt: nil))
        }
        self.planCleanup(for: observation, now: now, into: &actions)
    }

    private mutating func planRunning(for observation: PodObservation, now: Instant, into actions: inout [PodAction]) {
        self.volumes.plan(for: self.desired, now: now, into: &actions)
        self.containers.sync(with: self.facts, wallLead: self.wallLead, now: now)
        self.resize.planAdmission(now: now, into: &actions)
        guard self.planRestart(now: now, into: &actions) else { return }
        let lifecycle = self.containers.lifecycle(given: self.facts)
        guard lifecycle.terminalPhase == nil, !self.facts.hasLostContainers else { return self.phase.terminate() }
        let hasVolumes = self.volumes.areMounted(for: self.desired)
        let sandbox = self.sandboxes.ensureReady(in: observation, hasVolumes: hasVolumes, now: now, into: &actions)
        guard let sandbox else { return }
        self.containers.runProbes(given: self.facts, now: now, into: &actions)
        self.runtime.removeDeadContainers(into: &actions)
        guard hasVolumes else { return }
        self.planResize(now: now, into: &actions)
        for kill in self.containers.kills(given: self.facts) {
            if kill.restarts { self.containers.willRestart(kill.container) }
            self.stop(kill.container, message: kill.message, grace: kill.grace, now: now, into: &actions)
        }
        guard !self.containers.isStarting, !self.resize.holdsStarts else { return }
        // An ephemeral container may use a volume that nobody has needed so far.
        let missing = self.volumes.missing(of: self.desired)
        let waiting = lifecycle.toStart(in: sandbox.id).filter { missing.isDisjoint(with: $0.volumeNames) }
        self.containers.startNext(of: waiting, in: sandbox, given: self.facts, now: now, into: &actions)
    }

    /// Takes the next step of a restart of all containers.
    /// - Returns: whether containers may run.
    private mutating func planRestart(now: Instant, into actions: inout [PodAction]) -> Bool {
        let containers = self.containers
        let facts = self.facts
        switch self.restart.plan(containers, given: facts, now: now, into: &actions) {
        case .idle: return true
        case .kill(let alive):
            for container in alive {
                var request = self.stopRequest(for: container, message: "killing", by: now)
                request.hasPreStop = false
                self.stops.stop(request, now: now, into: &actions)
            }
            return false
        case .cleared:
            // From here on, only the status knows the restart counts, and that the containers were not lost.
            self.updateStatus(isFinal: false, now: now)
            self.restart.finish(now: now)
            return true
        }
    }

    private mutating func planResize(now: Instant, into actions: inout [PodAction]) {
        guard self.resize.inProgress != nil else { return }
        let changes = self.containers.resizes(given: self.facts)
        let isBusy = self.containers.isStarting || !self.stops.ids.isEmpty
        for container in self.resize.planActuation(changes, isBusy: isBusy, now: now, into: &actions) {
            let text = "Container \(container.name) resize requires restart"
            self.containers.willRestart(container)
            self.stop(container, message: text, now: now, into: &actions)
        }
    }

    // MARK: Terminating

    /// Stops one container, within the pod's grace period unless it has its own.
    private mutating func stop(
        _ container: ObservedContainer,
        message: String,
        grace: Duration? = nil,
        now: Instant,
        into actions: inout [PodAction]
    ) {
        let request = self.stopRequest(for: container, message: message, by: now + (grace ?? self.grace))
        self.stops.stop(request, now: now, into: &actions)
    }

    /// Stops all containers.
    /// - Returns: whether all have exited, and no start or mount is still in progress.
    private mutating func stopContainers(in observation: PodObservation, now: Instant, into actions: inout [PodAction])
        -> Bool
    {
        let latest = now + self.grace
        let deadline = self.phase.shortenGrace(to: min(latest, self.suspension?.deadline ?? latest))
        let alive = observation.containers.reversed().filter { $0.state == .running || $0.state == .unknown }
        let requests = alive.map { self.stopRequest(for: $0, message: "Stopping container \($0.name)", by: deadline) }
        self.stops.stopAll(requests, of: self.desired, now: now, into: &actions)
        let isMaking = self.sandboxes.isStarting || self.volumes.isMounting || self.containers.isStarting
        return alive.isEmpty && self.stops.ids.isEmpty && !isMaking
    }

    private func stopRequest(for container: ObservedContainer, message: String, by deadline: Instant)
        -> ContainerStops.Request
    {
        ContainerStops.Request(
            container: container,
            message: message,
            fieldPath: self.containers.tracks[container.name]?.fieldPath ?? "",
            hasPreStop: self.desired.container(container.name)?.lifecycle?.preStop != nil,
            deadline: deadline
        )
    }

    // MARK: Terminated

    private mutating func planCleanup(for observation: PodObservation, now: Instant, into actions: inout [PodAction]) {
        guard case .terminated(let termination, .pending(let retryAt)) = self.phase, retryAt ?? now <= now,
            self.sandboxes.stopAll(in: observation, now: now, into: &actions)
        else { return }
        // A pod that has ended but is not deleted keeps its object and its logs, and releases everything else.
        guard termination.isDeleted else { return self.volumes.unmount(for: self.desired, now: now, into: &actions) }
        let containers = observation.containers.map(\.id)
        let sandboxes = observation.sandboxes.map(\.id)
        if containers.isEmpty, sandboxes.isEmpty {
            self.phase.advance(to: .unmounting)
            actions.append(.unmountVolumes)
        } else {
            self.phase.advance(to: .removingFromRuntime)
            actions.append(.removeFromRuntime(containers: containers, sandboxes: sandboxes))
        }
    }

    /// Advances to the next step of the clean-up or, after a failure, starts over after a delay.
    private mutating func finishCleanup(
        _ step: Cleanup,
        with result: Result<Void, OperationError>,
        now: Instant,
        into actions: inout [PodAction]
    ) {
        guard self.phase.cleanup == step else { return }
        switch result {
        case .failure(let error):
            self.phase.advance(to: .pending(retryAt: now + .seconds(2)))
            actions.append(.event(.warning("FailedKillPod", "error killing pod: \(error)")))
        case .success where step == .removingFromRuntime:
            self.runtime.update { $0 = PodObservation() }
            self.phase.advance(to: .unmounting)
            actions.append(.unmountVolumes)
        case .success:
            self.phase.advance(to: .deleting)
            actions.append(.deleteObject)
        }
    }

    // MARK: Status and timer

    private mutating func updateStatus(isFinal: Bool, now: Instant) {
        self.status = self.makeStatus(isOver: isFinal, wall: now + self.wallLead)
        self.isStatusKnown = true
    }

    private mutating func scheduleWake(now: Instant, into actions: inout [PodAction]) {
        var moments: [Instant?] = [self.sandboxes.stopRetryAt]
        for deadline in self.stops.deadlines { moments.append(deadline) }
        switch self.phase {
        case .running:
            moments += [self.activeDeadline, self.sandboxes.startRetryAt, self.restart.notBefore]
            moments += self.volumes.dueMoments
            moments += self.resize.dueMoments
            moments += self.containers.dueMoments(in: self.runtime.observation, now: now)
        case .terminating: moments += self.containers.nextProbes
        case .terminated(_, .pending(let retryAt)): moments += [retryAt, self.volumes.unmountRetryAt]
        case .terminated, .finished: break
        }
        // Anything that is overdue and was not acted on is waiting for something other than the timer.
        guard let due = moments.compactMap({ $0 }).filter({ $0 > now }).min() else { return self.nextWake = nil }
        guard self.nextWake.map({ due < $0 || $0 <= now }) ?? true else { return }
        self.nextWake = due
        actions.append(.wake(at: due))
    }
}
