internal import Wire

/// Decides what of pods that have ended may go from the runtime (container garbage collection). Pure.
///
/// Of a pod that runs, its machine keeps the newest container of each name and the one before it; sandboxes that were
/// replaced go here, once no container is left in them. A pod that has ended keeps its containers and logs until it is
/// deleted, unless it was evicted or the node is short of disk.
struct ContainerCollection {
    /// The known state of a pod.
    enum PodState { case unknown, present, ended, evicted }

    /// True if the node is under disk pressure.
    var isShort = false

    /// The pods, by uid, of which nothing has to stay.
    func pods(in sandboxes: [CRI.PodSandbox], _ state: (String) -> PodState) -> Set<String> {
        Set(sandboxes.compactMap { $0.labels[KubernetesLabel.podUID] }).filter { uid in
            switch state(uid) {
            // What nobody knows is ended first (`OrphanCleaner`).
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
