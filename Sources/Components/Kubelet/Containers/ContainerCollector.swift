internal import Core
internal import KubernetesAPI
internal import Logging

/// Removes containers, sandboxes and logs of pods that have ended, as far as nobody needs them any more (container
/// garbage collection).
struct ContainerCollector: Sendable {
    let context: KubeletContext
    let pods: PodManager

    private static let interval = Duration.seconds(60)

    /// Collects until cancelled.
    func run() async {
        while (try? await self.context.clock.tick(every: Self.interval)) != nil { await self.collect() }
    }

    /// Runs one round of garbage collection.
    /// - Parameter isShort: true under disk pressure, when pods that have ended keep only their status.
    func collect(isShort: Bool = false) async {
        let collection = ContainerCollection(isShort: isShort)
        do throws(CRIError) {
            // Sandboxes are listed first: a container created between the two calls is then in a sandbox that stays.
            let sandboxes = try await self.context.cri.listPodSandboxes()
            let containers = try await self.context.cri.listContainers()
            for id in collection.replaced(sandboxes, containers) { try await self.context.cri.removePodSandbox(id) }
            let over = collection.pods(in: sandboxes, self.state(ofPod:))
            for sandbox in sandboxes {
                guard let uid = sandbox.labels[KubernetesLabel.podUID], over.contains(uid) else { continue }
                try await self.remove(sandbox, ofPod: uid, containers)
            }
        } catch {
            self.context.logger.warning("container garbage collection failed", metadata: [LogKey.error: "\(error)"])
        }
    }

    private func state(ofPod uid: String) -> ContainerCollection.PodState {
        guard let pod = self.pods.pod(uid: uid) else { return .unknown }
        guard pod.status.isOver else { return .present }
        return pod.status.reason == PodEnd.evicted ? .evicted : .ended
    }

    private func remove(
        _ sandbox: CRI.PodSandbox,
        ofPod uid: String,
        _ containers: [CRI.Container]
    ) async throws(CRIError) {
        // A sandbox that is still ready is in the middle of being stopped.
        guard sandbox.state == .sandboxNotready else { return }
        for container in containers where container.podSandboxId == sandbox.id {
            try await self.context.cri.removeContainer(container.id)
        }
        try await self.context.cri.removePodSandbox(sandbox.id)
        guard let pod = self.pods.pod(uid: uid) else { return }
        await self.context.removeLogs(PodPaths(self.context.configuration, pod.metadata).logs)
    }
}

/// Decides which containers and sandboxes may be removed from the runtime (container garbage collection). Pure.
///
/// For a running pod, `PodMachine` keeps the two newest containers of each name; replaced sandboxes are removed here,
/// once they hold no container. A pod that has ended keeps its containers and logs until it is deleted, unless it was
/// evicted or the node is under disk pressure.
struct ContainerCollection {
    /// The known state of a pod.
    enum PodState { case unknown, present, ended, evicted }

    /// True if the node is under disk pressure.
    var isShort = false

    /// Returns the UIDs of the pods that may be removed from the runtime entirely.
    func pods(in sandboxes: [CRI.PodSandbox], _ state: (String) -> PodState) -> Set<String> {
        Set(sandboxes.compactMap { $0.labels[KubernetesLabel.podUID] }).filter { uid in
            switch state(uid) {
            // `OrphanCleaner` stops unknown pods first.
            case .unknown, .present: false
            case .ended: self.isShort
            case .evicted: true
            }
        }
    }

    /// The ids of sandboxes that were replaced, and in which nothing is left.
    func replaced(_ sandboxes: [CRI.PodSandbox], _ containers: [CRI.Container]) -> [String] {
        let used = Set(containers.map(\.podSandboxId))
        let byPod = Dictionary(grouping: sandboxes) { $0.labels[KubernetesLabel.podUID] ?? "" }
        return byPod.filter { !$0.key.isEmpty }.values.flatMap { sandboxes in
            let oldestFirst = sandboxes.sorted {
                ($0.metadata.attempt, $0.createdAt) < ($1.metadata.attempt, $1.createdAt)
            }
            return oldestFirst.dropLast().filter { $0.state == .sandboxNotready && !used.contains($0.id) }.map(\.id)
        }.sorted()
    }
}
