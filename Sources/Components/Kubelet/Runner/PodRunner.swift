internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Logs
internal import Synchronization

/// Runs one pod: feeds its machine and does what the machine asks for, each action in a task of its own.
///
/// State: the machine belongs to `run`; what tasks share lies in `Mutex`es.
final class PodRunner: Sendable {
    /// A change in the room that a pod needs on the node.
    enum Change: Sendable {
        /// The pod asks for another size; the outcome comes as an input.
        case resize(CoreV1.Pod)
        case terminated, removed
    }

    let uid: String
    private let tools: PodTools
    private let inputs: AsyncStream<PodInput>
    private let inbox: AsyncStream<PodInput>.Continuation
    private let first: CoreV1.Pod
    let statuses = StatusWriter()
    let shared = PodOperation.Shared()
    /// The pod as it is now, with the status as last computed.
    private let shown: Mutex<CoreV1.Pod>
    /// True if the Pod object is gone, so that it cannot be written and the node may no longer ask for it.
    private let isGone = Mutex(false)
    private let report: @Sendable (Change) -> Void
    /// Gets the pod's UID whenever `reportedPod` may have changed.
    private let announce: @Sendable (String) -> Void
    /// The last known health of each container's devices, which stays in the status after they are given back.
    private let deviceHealth = Mutex<[String: [CoreV1.ResourceStatus]]>([:])
    /// The state machine's next wake-up time.
    private let wakeAt = Mutex<Instant?>(nil)

    init(
        _ pod: CoreV1.Pod,
        tools: PodTools,
        report: @escaping @Sendable (Change) -> Void = { _ in },
        announce: @escaping @Sendable (String) -> Void = { _ in }
    ) {
        self.uid = pod.metadata.uid
        self.first = pod
        self.tools = tools
        self.report = report
        self.announce = announce
        self.shown = Mutex(pod)
        (self.inputs, self.inbox) = AsyncStream.makeStream()
        // The pod is the first input, ahead of any change that arrives while it waits for admission.
        self.inbox.yield(.desired(pod))
    }

    private var context: KubeletContext { self.tools.context }
    /// The pod's namespace and name.
    var name: String { "\(self.first.metadata.namespace)/\(self.first.metadata.name)" }

    /// Sends an input to the pod's machine.
    func send(_ input: PodInput) {
        // A static pod is excluded, because its mirror pod still exists.
        if case .removed = input, !StaticPod.isStatic(self.first) {
            self.isGone.withLock { $0 = true }
            self.statuses.update { $0.vanished() }
            self.report(.removed)
        }
        self.inbox.yield(input)
    }

    /// The pod as it is now.
    var pod: CoreV1.Pod { self.shown.withLock { $0 } }

    /// The pod with the status that the kubelet reports, written or not; nil once the API no longer has the pod.
    var reportedPod: CoreV1.Pod? {
        guard !self.isRemoved else { return nil }
        var pod = self.pod
        pod.status = self.statuses.reported.map { StatusManager.merge($0, over: pod.status) } ?? self.unverifiedStatus
        return pod
    }

    /// The status with which the pod arrived. Nobody has looked at its containers yet, so it does not count as ready.
    private var unverifiedStatus: CoreV1.PodStatus {
        var status = self.first.status
        if status.phase.isEmpty { status.phase = .pending }
        if let index = status.conditions.firstIndex(where: { $0.type == .ready && $0.status == .true }) {
            status.conditions[index].status = .false
            status.conditions[index].reason = "ContainersNotReady"
            status.conditions[index].message = "Kubelet is initializing pod containers"
        }
        return status
    }

    /// True once the API no longer has the pod, whose containers may still be terminating.
    var isRemoved: Bool { self.isGone.withLock { $0 } }

    /// True if the pod counts against the node's resources. A force-deleted pod does not, though it may still be
    /// terminating: the scheduler has sent others in its place.
    var takesRoom: Bool { !self.isRemoved && !self.pod.status.isOver }

    /// Runs until the pod is fully removed or the task is cancelled; cancellation leaves its containers running. A
    /// refused pod fails before anything of it is started.
    func run(rejection: PodEnd?) async {
        var work = GuardedWork(pod: self.first)
        var machine = work.run { PodMachine(pod: self.first, node: self.context.node, now: self.context.clock.now()) }
        if let rejection { self.send(.ended(rejection)) } else { await self.admit(machine.pod) }
        var failures = PodFailureLog(pod: self.name, logger: self.context.logger)
        defer { failures.close() }
        // A pod that ran before the kubelet did is not started by it.
        var pendingSince = self.first.status.startTime == nil ? self.context.clock.steady() : nil
        await withDiscardingTaskGroup { group in
            group.addTask { await self.showStatus() }
            var inputs = self.inputs.makeAsyncIterator()
            while let input = await inputs.nextAfterRest() {
                if case .desired(let pod) = input {
                    work = GuardedWork(pod: pod)
                    self.context.counters.lifecycle.countResizes(from: machine.resize.wanted.spec, to: pod.spec)
                }
                let before = machine.status
                let actions = work.run {
                    work.passFailPoint()
                    return machine.handle(input, now: self.context.clock.steady(), wall: self.context.clock.now())
                }
                failures.note(input, actions)
                if !machine.phase.isRunning { self.shared.needsSetUp.withLock { $0 = false } }
                let snapshot = PodSnapshot(machine)
                self.shown.withLock { $0 = snapshot.shown }
                self.context.counters.lifecycle.countExits(from: before, to: snapshot.status)
                if snapshot.status.isOver, !before.isOver { self.report(.terminated) }
                if let since = pendingSince, snapshot.status.phase == .running {
                    self.context.counters.podStarts.record(self.context.clock.steady() - since)
                    pendingSince = nil
                }
                self.compareStatus(machine, after: input)
                self.announce(self.uid)
                for action in actions { self.perform(action, snapshot, in: &group) }
                if snapshot.status.isOver { await self.release() }
                if machine.isFinished { break }
            }
            group.cancelAll()
        }
        if machine.isFinished { await self.release() }
    }

    /// Allocates the pod's exclusive CPUs and devices, or rejects the pod if that fails.
    private func admit(_ pod: CoreV1.Pod) async {
        let isGoing = pod.metadata.deletionTimestamp != nil || pod.status.isOver
        guard !isGoing else { return }
        if let rejection = await self.tools.resources?.admit(pod) { return self.send(.ended(rejection)) }
        await self.tools.cgroups?.admit(pod)
    }

    /// Releases the pod's exclusive CPUs and devices, and its weight in the QoS cgroup.
    private func release() async {
        await self.tools.resources?.release(uid: self.uid)
        await self.tools.cgroups?.release(uid: self.uid)
    }

    private func perform(_ action: PodAction, _ snapshot: PodSnapshot, in group: inout DiscardingTaskGroup) {
        switch action {
        case .event(let event): self.tools.cluster.record(event, about: snapshot.pod)
        case .deleteObject: self.statuses.update { $0.requestDeletion() }
        case .admitResize(let pod): self.report(.resize(pod))
        case .wake(let at): self.wake(at: at, in: &group)
        default:
            // Probes have high priority, because a delay in the kubelet says nothing about the container.
            let priority: TaskPriority? = if case .probe = action { .high } else { nil }
            group.addTask(priority: priority) {
                let start = self.context.clock.steady()
                guard let input = await self.answer(to: action, snapshot) else { return }
                if let type = action.metricOperation {
                    self.context.counters.podOperations.record(self.context.clock.steady() - start, for: [type])
                }
                self.send(input)
            }
        }
    }

    /// Does an action on the pod's own threads. A pod that ends does not wait for a step of its set-up that is stuck.
    private func answer(to action: PodAction, _ snapshot: PodSnapshot) async -> PodInput? {
        let operation = PodOperation(tools: self.tools, shared: self.shared, snapshot: snapshot)
        let (activity, isSetUp) = action.blockingActivity
        let isNeeded: @Sendable () -> Bool = { !isSetUp || operation.isWanted() }
        return await BlockingWork.perform(activity, for: BlockingWork.Pod(snapshot.pod), while: isNeeded) {
            await operation.perform(action)
        }
    }

    /// The longest sleep, because the system keeps a cancelled sleep until it would have ended. After it, the machine
    /// requests another wake-up.
    private static let sleepMax = Duration.seconds(60)

    private func wake(at due: Instant, in group: inout DiscardingTaskGroup) {
        let moment = min(due, self.context.clock.steady() + Self.sleepMax)
        let isEarliest = self.wakeAt.withLock { current -> Bool in
            if let current, current <= moment, current > self.context.clock.steady() { return false }
            current = moment
            return true
        }
        guard isEarliest else { return }
        group.addTask {
            do {
                try await self.context.clock.sleep(for: moment - self.context.clock.steady())
            } catch {
                return
            }
            self.wakeAt.withLock { if $0 == moment { $0 = nil } }
            self.send(.timer)
        }
    }

    // MARK: Status

    /// Passes the API server's status and the machine's to the status writer, after the machine has handled `input`.
    private func compareStatus(_ machine: PodMachine, after input: PodInput) {
        self.statuses.update { manager in
            // A static pod's status is compared with its mirror pod instead.
            if case .desired(let pod) = input, !StaticPod.isStatic(pod), !self.isGone.withLock({ $0 }) {
                manager.observe(pod)
            }
            if machine.isStatusKnown { manager.report(self.statusWithDeviceHealth(machine)) }
        }
    }

    private func statusWithDeviceHealth(_ machine: PodMachine) -> CoreV1.PodStatus {
        let pod = machine.pod
        let devices = self.tools.resources?.devices.table
        if pod.usesClaims || devices?.assignments.isEmpty == false {
            for container in pod.spec.containers {
                var health = devices?.health(of: DeviceTable.Holder(uid: self.uid, container: container.name)) ?? []
                health += self.tools.claims?.health(of: container, in: pod) ?? []
                if !health.isEmpty { self.deviceHealth.withLock { [health] in $0[container.name] = health } }
            }
        }
        var status = machine.status
        for (name, health) in self.deviceHealth.withLock({ $0 }) {
            guard let index = status.containerStatuses.firstIndex(where: { $0.name == name }) else { continue }
            status.containerStatuses[index].allocatedResourcesStatus = health
        }
        return status
    }

    /// Writes the pod's status until the pod has ended, and then deletes its object.
    private func showStatus() async {
        guard await self.statuses.run(self.tools.cluster, clock: self.context.clock, logger: self.context.logger) else {
            return
        }
        let pod = self.pod
        var backoff = Backoff(first: .milliseconds(100), max: .seconds(10))
        while !Task.isCancelled {
            do {
                if !self.isGone.withLock({ $0 }) { try await self.tools.cluster.delete(pod) }
                self.context.logger.succeeded(to: "delete terminated pod", self.name)
                await self.context.removeLogs(PodPaths(self.context.configuration, pod.metadata).logs)
                return self.send(.objectDeleted)
            } catch {
                self.context.logger.failed(to: "delete terminated pod", self.name, cause: error)
                try? await self.context.clock.sleep(for: backoff.next())
            }
        }
    }
}

extension PodAction {
    /// The name of the action's `BlockingWork`, and whether only a pod that is to run needs it.
    fileprivate var blockingActivity: (name: StaticString, isSetUp: Bool) {
        switch self {
        case .prepareVolumes, .mountVolume: ("mount volumes", true)
        case .runSandbox: ("create the sandbox", true)
        case .startContainer: ("start a container", true)
        case .unmountVolumes: ("unmount volumes", false)
        default: ("access its files", false)
        }
    }
}
