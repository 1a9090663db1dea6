internal import Core
internal import KubernetesAPI
internal import Logging
internal import Wire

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

    /// Looks once.
    /// - Parameter isShort: the node is short of disk, so that pods that have ended keep their status alone.
    func collect(isShort: Bool = false) async {
        let collection = ContainerCollection(isShort: isShort)
        do throws(CRIError) {
            // In this order: a container that comes in between is in a sandbox that stays.
            let sandboxes = try await self.context.cri.listPodSandboxes()
            let containers = try await self.context.cri.listContainers()
            for id in collection.replaced(sandboxes, containers) { try await self.context.cri.removePodSandbox(id) }
            let over = collection.pods(in: sandboxes, self.state(ofPod:))
            for sandbox in sandboxes {
                guard let uid = sandbox.labels[KubernetesLabel.podUID], over.contains(uid) else { continue }
                try await self.remove(sandbox, ofPod: uid, containers)
            }
        } catch {
            self.context.logger.warning("could not remove what pods have left", metadata: [LogKey.error: "\(error)"])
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
        // One that is still ready is being stopped.
        guard sandbox.state == .sandboxNotready else { return }
        for container in containers where container.podSandboxId == sandbox.id {
            try await self.context.cri.removeContainer(container.id)
        }
        try await self.context.cri.removePodSandbox(sandbox.id)
        guard let pod = self.pods.pod(uid: uid) else { return }
        await PodOperation.removeLogs(PodPaths(self.context.configuration, pod.metadata).logs)
    }
}
