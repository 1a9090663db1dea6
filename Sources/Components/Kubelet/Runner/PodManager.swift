internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Synchronization

/// Manages all pods of the node: starts a runner for each, and passes it the changes that concern it.
///
/// State: `Mutex`; runners run as children of `run`.
final class PodManager: Sendable {
    /// An occasion for admission.
    private enum Request: Sendable {
        case pod(PodRunner)
        case change(PodRunner.Change)
    }

    private let tools: PodTools
    private let admission: PodAdmission
    private let runners = Mutex<[String: PodRunner]>([:])
    /// The pods that have come back under their UIDs, as after a restore, while their runners still remove them. It is
    /// changed only under the lock of `runners`.
    private let returned = Mutex<[String: CoreV1.Pod]>([:])
    /// The pods in `Quarantine`, by UID. Their containers are left as they are until the pod changes or is deleted.
    private let skipped = Mutex<[String: CoreV1.Pod]>([:])
    private let requests: AsyncStream<Request>
    private let door: AsyncStream<Request>.Continuation
    /// Notified when a pod is added, changed or removed, so that it can watch the objects that the pod refers to.
    private let references: ReferenceWatcher?
    private let isComplete = Mutex(false)
    /// The changes of `reportedPods`. It must not be updated under the lock of `runners`.
    let feed = PodFeed()

    init(tools: PodTools, admission: PodAdmission, references: ReferenceWatcher?) {
        self.tools = tools
        self.admission = admission
        self.references = references
        (self.requests, self.door) = AsyncStream.makeStream()
    }

    /// Runs pods until cancelled. Their containers go on running.
    func run() async {
        await withDiscardingTaskGroup { group in
            // The admitted pods that have not terminated. Admission is serial, so that no resource is granted twice.
            var present: [PodRunner] = []
            var resizes = ResizeQueue()
            var requests = self.requests.makeAsyncIterator()
            while let request = await requests.nextAfterRest() {
                present.removeAll { !self.hasRunner(uid: $0.uid) || !$0.takesRoom }
                resizes.retain { uid in present.contains { $0.uid == uid } }
                switch request {
                case .pod(let runner):
                    let others = present.map { resizes.allocated($0.pod) }
                    let rejection = await self.admission.rejection(of: runner.pod, beside: others)
                    if rejection == nil { present.append(runner) }
                    // A rejection would leave a dead pod behind, and its controller would only send the next one.
                    if self.admission.shutdown.holdsNewPods { runner.send(.suspended(grace: nil)) }
                    group.addTask {
                        await Loop.run("pod \(runner.name)", timeout: LoopTable.longTimeout, isLasting: false) {
                            await runner.run(rejection: rejection)
                        }
                        await self.deleteIfSkipped(uid: runner.uid)
                        if !Task.isCancelled { self.forget(runner) }
                    }
                case .change(let change): await self.admitResizes(&resizes, among: present, after: change)
                }
            }
            group.cancelAll()
        }
    }

    /// Answers a request for a resize, and those deferred ones for which there is room now.
    private func admitResizes(_ queue: inout ResizeQueue, among present: [PodRunner], after change: PodRunner.Change)
        async
    {
        let trigger =
            switch change {
            case .resize(let pod): queue.add(pod) ? "periodic_retry" : "pod_resized"
            case .terminated: "pod_terminated"
            case .removed: "pods_removed"
            }
        guard !queue.isEmpty else { return }
        for decision in await self.admission.decide(&queue, among: present.map(\.pod)) {
            if decision.wasDeferred, decision.admission == .granted {
                self.tools.context.counters.lifecycle.acceptedDeferredResizes.add(to: [trigger])
            }
            self.send(.resizeAdmission(decision.pod, decision.admission), uid: decision.pod.metadata.uid)
        }
    }

    /// Adds a pod, or passes on a change to it.
    func update(_ pod: CoreV1.Pod) {
        let uid = pod.metadata.uid
        let isDeleted = pod.metadata.deletionTimestamp != nil
        // The deletion of a skipped pod is no reason to read its spec again.
        let staysSkipped = isDeleted && self.skipped.withLock { $0[uid] != nil }
        guard staysSkipped || (!self.hasRunner(uid: uid) && GuardedWork(pod: pod).isSkipped) else {
            // In this order, or the pod could be taken for an orphan in between.
            self.deliver(pod)
            self.announce(uid: uid)
            return self.skipped.withLock { $0[uid] = nil }
        }
        self.skipped.withLock { $0[uid] = pod }
        if isDeleted { self.tearDown(pod.withoutSpec) }
    }

    /// Gives a pod to its runner, which is made if there is none.
    private func deliver(_ pod: CoreV1.Pod) {
        let references = GuardedWork(pod: pod).run { ReferencedObjects.all(of: pod.spec) }
        self.references?.require(references, for: pod.metadata)
        let present = self.runners.withLock { runners -> PodRunner? in
            guard let runner = runners[pod.metadata.uid] else {
                runners[pod.metadata.uid] = self.start(pod)
                return nil
            }
            guard runner.isRemoved else { return runner }
            self.returned.withLock { $0[pod.metadata.uid] = pod }
            return nil
        }
        present?.send(.desired(pod))
    }

    /// Makes a pod's runner, and queues it for admission.
    private func start(_ pod: CoreV1.Pod) -> PodRunner {
        let runner = PodRunner(pod, tools: self.tools, report: { self.door.yield(.change($0)) }) {
            self.announce(uid: $0)
        }
        self.door.yield(.pod(runner))
        return runner
    }

    /// Terminates a pod by the kubelet's own decision. An unknown pod is not an error.
    func end(uid: String, _ end: PodEnd) { self.send(.ended(end), uid: uid) }

    /// Sends an input to a pod's machine. An unknown pod is not an error.
    func send(_ input: PodInput, uid: String) { self.runners.withLock { $0[uid] }?.send(input) }

    /// True if the API server has the pod's latest status, or the pod is unknown.
    func isStatusWritten(uid: String) -> Bool { self.runners.withLock { $0[uid] }?.statuses.isWritten ?? true }

    /// Handles the removal of a Pod object.
    func remove(uid: String) {
        if let pod = self.skipped.withLock({ $0.removeValue(forKey: uid) }) { self.tearDown(pod.withoutSpec) }
        let runner = self.runners.withLock { runners in
            self.returned.withLock { $0[uid] = nil }
            return runners[uid]
        }
        runner?.send(.removed)
        self.announce(uid: uid)
    }

    /// Notes that the API server and the manifests have each given all their pods once.
    func didReceiveAllPods() { self.isComplete.withLock { $0 = true } }

    /// False from the kubelet's start until `didReceiveAllPods`.
    var knowsAllPods: Bool { self.isComplete.withLock { $0 } }

    /// The pods as the pods API shows them, in order of their UIDs.
    var reportedPods: [CoreV1.Pod] {
        self.runners.withLock { Array($0.values) }.sorted { $0.uid < $1.uid }.compactMap(\.reportedPod)
    }

    /// Finds one of `reportedPods`.
    func reportedPod(uid: String) -> CoreV1.Pod? { self.runners.withLock { $0[uid] }?.reportedPod }

    private func announce(uid: String) { self.feed.update(uid: uid) { self.reportedPod(uid: uid) } }

    /// Tells a pod of a change in the runtime; `event` is nil if the change is unknown. Returns false for no such pod.
    @discardableResult
    func runtimeChanged(uid: String, _ event: RuntimeEvent?) -> Bool {
        guard let runner = self.runners.withLock({ $0[uid] }) else { return false }
        runner.send(.runtimeChanged(event))
        return true
    }

    /// Tells the given pods that an object they refer to has changed.
    func referencesChanged(uids: Set<String>) {
        let concerned = self.runners.withLock { runners in uids.sorted().compactMap { runners[$0] } }
        for runner in concerned { runner.send(.referencesChanged) }
    }

    /// Has the statuses of the given pods computed again, after a change that their machines do not see.
    func refreshStatuses(uids: Set<String>) {
        for uid in uids.sorted() { self.send(.timer, uid: uid) }
    }

    /// Passes the API server's current mirror pod to the runner of its static pod.
    func mirrorChanged(_ mirror: CoreV1.Pod) {
        guard let uid = mirror.metadata.annotations[CoreV1.Pod.mirrorAnnotation] else { return }
        self.runners.withLock { $0[uid] }?.statuses.update { $0.observe(mirror) }
    }

    /// The pods as they are now, in order of their names.
    var pods: [CoreV1.Pod] {
        self.runners.withLock { Array($0.values) }.map(\.pod).sorted {
            ($0.metadata.namespace, $0.metadata.name) < ($1.metadata.namespace, $1.metadata.name)
        }
    }

    /// The pods that have no runner because they are in `Quarantine`.
    var skippedPods: [CoreV1.Pod] { self.skipped.withLock { Array($0.values) } }

    /// Finds a pod by its name. A force-deleted one has none any more: its successor may have the name already.
    func pod(namespace: String, name: String) -> CoreV1.Pod? {
        let present = self.runners.withLock { Array($0.values) }.filter { !$0.isRemoved }
        return present.lazy.map(\.pod).first { $0.metadata.namespace == namespace && $0.metadata.name == name }
    }

    /// Finds a pod by its uid.
    func pod(uid: String) -> CoreV1.Pod? { self.runners.withLock { $0[uid] }?.pod }

    /// The host paths of a pod's volumes, by name.
    func volumePlaces(uid: String) -> [String: String] {
        self.runners.withLock { $0[uid] }?.shared.volumePlaces ?? [:]
    }

    /// The certificates of all pods' projected volumes.
    var certificates: [PodCertificate] {
        let runners = self.runners.withLock { Array($0.values) }
        return runners.flatMap { runner in runner.shared.certificates.withLock { $0.values.joined() } }
    }

    /// True if the pod belongs on this node, so that what it has there must not be cleaned up.
    func knows(uid: String) -> Bool { self.hasRunner(uid: uid) || self.skipped.withLock { $0[uid] != nil } }

    private func hasRunner(uid: String) -> Bool { self.runners.withLock { $0[uid] != nil } }

    /// Ends a pod that only the runtime knows: it was deleted while no kubelet ran.
    func removeOrphan(_ pod: CoreV1.Pod) {
        guard !self.knows(uid: pod.metadata.uid) else { return }
        self.tools.context.logger.info(
            "removing orphaned pod",
            metadata: [LogKey.pod: "\(pod.metadata.name)"]
        )
        self.tearDown(pod)
    }

    /// Stops and removes whatever the runtime has of a pod, without writing to its object.
    private func tearDown(_ pod: CoreV1.Pod) {
        guard !self.hasRunner(uid: pod.metadata.uid) else { return }
        self.deliver(pod)
        self.runners.withLock { $0[pod.metadata.uid] }?.send(.removed)
    }

    /// Completes the deletion of a skipped pod that has been torn down.
    private func deleteIfSkipped(uid: String) async {
        while !Task.isCancelled, let pod = self.skipped.withLock({ $0[uid] }) {
            do {
                return try await self.tools.cluster.delete(pod)
            } catch {
                self.tools.context.logger.warning(
                    "failed to delete skipped pod",
                    metadata: [LogKey.pod: "\(pod.metadata.name)", LogKey.error: "\(error)"]
                )
                try? await self.tools.context.clock.sleep(for: .seconds(5))
            }
        }
    }

    private func forget(_ runner: PodRunner) {
        self.tools.context.counters.forget(podUID: runner.uid)
        let hasSuccessor = self.runners.withLock { runners in
            guard runners[runner.uid] === runner else { return true }
            runners[runner.uid] = self.returned.withLock { $0.removeValue(forKey: runner.uid) }.map(self.start)
            return runners[runner.uid] != nil
        }
        if !hasSuccessor { self.references?.release(uid: runner.uid) }
        self.announce(uid: runner.uid)
    }
}

extension CoreV1.Pod {
    /// The pod as far as it is needed to stop its containers: its names and its grace period.
    fileprivate var withoutSpec: CoreV1.Pod {
        let metadata = self.metadata
        let source = StaticPod.sourceAnnotation
        return CoreV1.Pod {
            $0.metadata.namespace = metadata.namespace
            $0.metadata.name = metadata.name
            $0.metadata.uid = metadata.uid
            $0.metadata.annotations[source] = metadata.annotations[source]
            $0.spec.terminationGracePeriodSeconds =
                metadata.deletionGracePeriodSeconds ?? self.spec.terminationGracePeriodSeconds
        }
    }
}
