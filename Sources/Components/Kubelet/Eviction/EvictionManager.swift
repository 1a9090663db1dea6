internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Synchronization
internal import Wire

/// Keeps the node from running out of memory, disk, inodes and processes: tells what it is short of, wins back what
/// nobody needs, and evicts pods one after the other.
///
/// State: belongs to `run`; what others read lies in `pressure`.
struct EvictionManager: Sendable {
    let context: KubeletContext
    let pressure: NodePressureBoard
    let pods: PodManager
    let images: ImageCollector
    let recorder: EventRecorder?

    private static let interval = Duration.seconds(10)
    /// Timeout for an evicted pod to terminate before the next eviction.
    private static let evictionTime = Duration.seconds(30)

    /// The state carried from one eviction check to the next.
    struct State {
        var machine: EvictionMachine
        /// The pod that went last, and how long the next one waits for it.
        var leaving: (uid: String, until: Instant)?
        /// The mount point of the runtime's images, once it has told.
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

    /// The state before the first look.
    func begin() -> State {
        let configuration = self.context.configuration
        return State(
            machine: EvictionMachine(
                thresholds: configuration.evictionThresholds,
                transitionPeriod: configuration.evictionPressureTransitionPeriod
            )
        )
    }

    /// Looks once, and evicts at most one pod for the node's sake.
    func look(_ state: inout State) async {
        if state.imageFS == nil { state.imageFS = await self.images.mountPoint() }
        let usage = await self.nodeUsage(imageFS: state.imageFS)
        let now = self.context.clock.steady()
        let shortage = state.machine.observe(usage, now: now)
        self.pressure.pressures = state.machine.pressures
        let isAnyBeyondLimits = await self.evictBeyondLimits()
        if let one = state.leaving, now < one.until, !self.isOver(uid: one.uid) { return }
        state.leaving = nil
        guard !isAnyBeyondLimits, let shortage, let uid = await self.relieve(shortage) else { return }
        state.leaving = (uid, now + Self.evictionTime)
    }

    private func nodeUsage(imageFS: String?) async -> NodeUsage {
        let reader = NodeUsageReader(
            system: self.context.system,
            nodeFS: self.context.configuration.rootDirectory,
            imageFS: imageFS
        )
        return (try? await FileThreads.run { reader.read() }) ?? NodeUsage()
    }

    private func isOver(uid: String) -> Bool {
        guard let pod = self.pods.pod(uid: uid) else { return true }
        return ["Succeeded", "Failed"].contains(pod.status.phase)
    }

    // MARK: Shortage

    /// Wins something back.
    /// - Returns: the uid of the pod that had to go for it; nil when none had to, or none could.
    private func relieve(_ shortage: EvictionMachine.Shortage) async -> String? {
        let resource = shortage.resource
        self.announce("Attempting to reclaim \(resource)")
        if shortage.threshold.signal.pressure == .disk {
            await ContainerCollector(context: self.context, pods: self.pods).collect(isShort: true)
            await self.images.removeAllUnused()
            let threshold = shortage.threshold
            let reading = await self.nodeUsage(imageFS: self.images.mountPoint()).readings[threshold.signal]
            guard let reading, threshold.isMet(by: reading) else { return nil }
        }
        let all = self.pods.pods
        let usage = await PodUsageReader(context: self.context).read(
            all,
            withFiles: shortage.threshold.signal.pressure == .disk
        )
        guard let victim = EvictionRanking(resource: resource, usage: usage).ranked(all).first else {
            self.context.logger.warning(
                "eviction threshold met, but no pod can be evicted",
                metadata: ["resource": "\(resource)"]
            )
            return nil
        }
        let uid = victim.metadata.uid
        let message = EvictionMessage.shortage(shortage, pod: victim, usage: usage[uid] ?? PodUsage())
        let soft = Duration.wished(
            seconds: min(
                self.context.configuration.evictionMaxPodGraceSeconds,
                victim.spec.terminationGracePeriodSeconds ?? .max
            )
        )
        self.evict(victim, message, grace: shortage.threshold.isHard ? Self.immediateGrace : soft)
        return uid
    }

    /// A second, for zero would mean the pod's own.
    private static let immediateGrace = Duration.seconds(1)

    private func evict(_ pod: CoreV1.Pod, _ message: String, grace: Duration) {
        self.context.logger.info(
            "evicting a pod",
            metadata: [LogKey.pod: "\(pod.metadata.namespace)/\(pod.metadata.name)", "reason": "\(message)"]
        )
        let end = PodEnd(reason: PodEnd.evicted, message: message, grace: grace, isDisruption: true)
        self.pods.end(uid: pod.metadata.uid, end)
    }

    private func announce(_ message: String) {
        self.recorder?.record(self.context.node.reference, .warning, reason: "EvictionThresholdMet", message: message)
    }

    // MARK: Limits

    /// Evicts the pods that have outgrown their own limits on the node's disk.
    /// - Returns: whether there were any.
    private func evictBeyondLimits() async -> Bool {
        let limited = self.pods.pods.filter { pod in
            StorageLimits.areSet(in: pod.spec) && !EvictionRanking.isCritical(pod)
                && !self.isOver(uid: pod.metadata.uid)
        }
        guard !limited.isEmpty else { return false }
        let usage = await PodUsageReader(context: self.context).read(limited, withFiles: true)
        var isAny = false
        for pod in limited {
            let used = usage[pod.metadata.uid] ?? PodUsage()
            guard let message = StorageLimits.excess(of: pod, used) else { continue }
            self.evict(pod, message, grace: Self.immediateGrace)
            isAny = true
        }
        return isAny
    }
}
