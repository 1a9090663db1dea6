internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Synchronization

/// Keeps the node from running out of memory, disk, inodes and PIDs: reports pressure conditions, reclaims unused
/// containers and images, and evicts pods one at a time.
///
/// State: belongs to `run`; other parts read only `pressure`.
struct EvictionManager: Sendable {
    let context: KubeletContext
    let cgroups: CgroupLayout
    let pressure: NodePressureState
    let pods: PodManager
    let images: ImageCollector
    let recorder: EventRecorder?

    private static let interval = Duration.seconds(10)
    /// The time beyond its grace period that an evicted pod gets to terminate before the next eviction.
    private static let evictionTime = Duration.seconds(30)

    /// The state carried from one eviction check to the next.
    struct State {
        var machine: EvictionMachine
        /// The pod that was evicted last, and the time until which the next eviction waits for it.
        var leaving: (uid: String, until: Instant)?
        /// The UIDs of the evicted pods that have not terminated. One that is stuck must not be chosen again and again.
        var evicted: Set<String> = []
        /// The mount point of the image file system, once the runtime has reported it.
        var imageFS: String?
    }

    /// Watches over the node until cancelled.
    func run() async {
        var state = self.begin()
        while !Task.isCancelled {
            await self.look(&state)
            try? await self.context.clock.tick(every: Self.interval)
        }
    }

    /// Returns the state before the first check.
    func begin() -> State {
        let configuration = self.context.configuration
        return State(
            machine: EvictionMachine(
                thresholds: configuration.evictionThresholds,
                transitionPeriod: configuration.evictionPressureTransitionPeriod
            )
        )
    }

    /// Runs one check, and evicts at most one pod for node pressure.
    func look(_ state: inout State) async {
        if state.imageFS == nil { state.imageFS = await self.images.mountPoint() }
        var usage = await self.nodeUsage(imageFS: state.imageFS)
        if let reclaim = self.context.configuration.reclaimDisk, self.isOnlyDiskShort(usage) {
            await reclaim { await self.removeGarbage() }
            usage = await self.nodeUsage(imageFS: state.imageFS)
        }
        let now = self.context.clock.steady()
        let shortage = state.machine.observe(usage, now: now)
        self.pressure.pressures = state.machine.pressures
        state.evicted = state.evicted.filter { !self.isOver(uid: $0) }
        if let one = state.leaving, now < one.until, self.holdsResources(uid: one.uid) { return }
        state.leaving = nil
        guard let shortage, let victim = await self.relieve(shortage, except: state.evicted) else { return }
        state.evicted.insert(victim.uid)
        state.leaving = (victim.uid, self.context.clock.steady() + victim.grace + Self.evictionTime)
    }

    private func nodeUsage(imageFS: String?) async -> NodeUsage {
        let reader = NodeUsageReader(
            system: self.context.system,
            configuration: self.context.configuration,
            cgroups: self.cgroups,
            imageFS: imageFS
        )
        return (try? await FileThreads.run { reader.read() }) ?? NodeUsage()
    }

    /// Reclaiming disk space may take long, and must not hold up the relief of memory.
    private func isOnlyDiskShort(_ usage: NodeUsage) -> Bool {
        let met = self.context.configuration.evictionThresholds.filter { threshold in
            usage.readings[threshold.signal].map { threshold.isMet(by: $0) } == true
        }
        return !met.isEmpty && met.allSatisfy { $0.signal.pressure == .disk }
    }

    /// True until a pod's volumes are gone. Removing a large emptyDir takes longer than stopping the containers.
    private func holdsResources(uid: String) -> Bool {
        !self.isOver(uid: uid) || !self.pods.volumePlaces(uid: uid).isEmpty
    }

    private func isOver(uid: String) -> Bool {
        self.pods.pod(uid: uid)?.status.hasTerminalPhase ?? true
    }

    // MARK: Shortage

    private func removeGarbage() async {
        await ContainerCollector(context: self.context, pods: self.pods).collect(isShort: true)
        await self.images.removeAllUnused()
    }

    /// A pod whose end is to relieve the node, with the time that it has to stop.
    private typealias Victim = (uid: String, grace: Duration)

    /// Reclaims the resource that is short.
    /// - Returns: nil if no eviction was needed or possible.
    private func relieve(_ shortage: EvictionMachine.Shortage, except evicted: Set<String>) async -> Victim? {
        self.announce("Attempting to reclaim \(shortage.resource)")
        if shortage.threshold.signal.pressure == .disk { return await self.relieveDisk(shortage, except: evicted) }
        let candidates = self.candidates(except: evicted)
        let usage = await PodUsageReader(context: self.context).readContainersAndProcesses()
        guard await self.persists(shortage) else { return nil }
        return self.evictFirst(of: candidates, for: shortage, usage: usage)
    }

    private func relieveDisk(_ shortage: EvictionMachine.Shortage, except evicted: Set<String>) async -> Victim? {
        await self.removeGarbage()
        guard await self.persists(shortage) else { return nil }
        let candidates = self.candidates(except: evicted)
        let usage = await PodUsageReader(context: self.context).readDisk(of: candidates)
        guard await self.persists(shortage) else { return nil }
        // A pod that has filled the disk beyond its own limits goes for that reason, and nobody else for it.
        for pod in candidates where self.isLimited(pod) {
            let uid = pod.metadata.uid
            if self.evictIfBeyondLimits(pod, usage[uid] ?? PodUsage()) { return (uid, Self.immediateGrace) }
        }
        return self.evictFirst(of: candidates, for: shortage, usage: usage)
    }

    private func candidates(except uids: Set<String>) -> [CoreV1.Pod] {
        self.pods.pods.filter { !uids.contains($0.metadata.uid) }
    }

    /// Measures the node again. Collecting garbage and measuring pods take time, in which a shortage may end.
    private func persists(_ shortage: EvictionMachine.Shortage) async -> Bool {
        let threshold = shortage.threshold
        let imageFS = threshold.signal.pressure == .disk ? await self.images.mountPoint() : nil
        let reading = await self.nodeUsage(imageFS: imageFS).readings[threshold.signal]
        return reading.map { threshold.isMet(by: $0, withReclaim: true) } ?? false
    }

    /// Evicts the pod that ranks first for a shortage.
    private func evictFirst(
        of all: [CoreV1.Pod],
        for shortage: EvictionMachine.Shortage,
        usage: [String: PodUsage]
    ) -> Victim? {
        let resource = shortage.resource
        guard let victim = EvictionRanking(resource: resource, usage: usage).ranked(all).first else {
            self.context.logger.warning(
                "eviction threshold met, but no pod can be evicted",
                metadata: ["resource": "\(resource)"]
            )
            return nil
        }
        let uid = victim.metadata.uid
        // It has ended while it was measured, and what it frees may be enough.
        if self.isOver(uid: uid) { return (uid, .zero) }
        let message = EvictionMessage.shortage(shortage, pod: victim, usage: usage[uid] ?? PodUsage())
        let soft = Duration.wished(
            seconds: min(
                self.context.configuration.evictionMaxPodGraceSeconds,
                victim.spec.terminationGracePeriodSeconds ?? .max
            )
        )
        self.context.counters.evictions.add(to: [shortage.threshold.signal.rawValue])
        let grace = shortage.threshold.isHard ? Self.immediateGrace : soft
        self.evict(victim, message, grace: grace, isDisruption: true)
        return (uid, grace)
    }

    /// The grace period of an immediate eviction. It is one second, because zero would mean the pod's own.
    private static let immediateGrace = Duration.seconds(1)

    private func evict(_ pod: CoreV1.Pod, _ message: String, grace: Duration, isDisruption: Bool) {
        self.context.logger.info(
            "evicting a pod",
            metadata: [LogKey.pod: "\(pod.metadata.namespace)/\(pod.metadata.name)", "reason": "\(message)"]
        )
        let end = PodEnd(reason: PodEnd.evicted, message: message, grace: grace, isDisruption: isDisruption)
        self.pods.end(uid: pod.metadata.uid, end)
    }

    private func announce(_ message: String) {
        self.recorder?.record(self.context.nodeReference, .warning, reason: "EvictionThresholdMet", message: message)
    }

    // MARK: Limits

    /// The UIDs of the pods whose files are being measured, or which are stopping for what was measured.
    private final class Measurements: Sendable {
        let pods = Mutex<Set<String>>([])
    }

    /// Enforces the pods' own limits on storage until cancelled. A pod with very many files takes long to measure. So
    /// each is measured by a task of its own, and holds up neither other pods nor the relief of memory.
    func enforceLimits() async {
        let reader = PodUsageReader(context: self.context)
        let measuring = Measurements()
        await withDiscardingTaskGroup { group in
            while !Task.isCancelled {
                measuring.pods.withLock { $0 = $0.filter { !self.isOver(uid: $0) } }
                let due = self.pods.pods.filter { pod in
                    self.isLimited(pod) && measuring.pods.withLock { $0.insert(pod.metadata.uid).inserted }
                }
                let usage = due.isEmpty ? [:] : await reader.readContainers()
                for pod in due {
                    group.addTask {
                        let usage = await reader.addingFiles(of: pod, to: usage[pod.metadata.uid])
                        if self.evictIfBeyondLimits(pod, usage) { return }
                        measuring.pods.withLock { _ = $0.remove(pod.metadata.uid) }
                    }
                }
                try? await self.context.clock.tick(every: Self.interval)
            }
        }
    }

    private func isLimited(_ pod: CoreV1.Pod) -> Bool {
        StorageLimits.areSet(in: pod.spec) && !EvictionRanking.isCritical(pod) && !self.isOver(uid: pod.metadata.uid)
    }

    /// Returns true if it has evicted the pod.
    private func evictIfBeyondLimits(_ pod: CoreV1.Pod, _ usage: PodUsage) -> Bool {
        guard let message = StorageLimits.excess(of: pod, usage) else { return false }
        // The fault is the pod's own, so a Job that ignores disruptions must not retry it for ever.
        self.evict(pod, message, grace: Self.immediateGrace, isDisruption: false)
        return true
    }
}
