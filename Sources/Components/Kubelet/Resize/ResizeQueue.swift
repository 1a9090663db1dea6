internal import KubernetesAPI

/// The resizes of a node's pods that wait for admission, and the sizes that were granted. Pure.
struct ResizeQueue: Sendable {
    /// An answer for the pod with the size that it asked for.
    struct Decision: Sendable {
        let pod: CoreV1.Pod
        let admission: PodResize.Admission
        /// True if the same size was deferred before.
        let wasDeferred: Bool
    }

    private struct Entry {
        var pod: CoreV1.Pod
        /// The answer that the pod has for its latest request.
        var answer: PodResize.Admission?
        var wasDeferred = false
    }

    /// At most one for each pod, the oldest first.
    private var entries: [Entry] = []
    /// The pods with granted resizes by UID, because their runners may not have seen the grant yet.
    private var granted: [String: CoreV1.Pod] = [:]

    var isEmpty: Bool { self.entries.isEmpty }

    /// Returns a pod with the size that is allocated to it.
    func allocated(_ pod: CoreV1.Pod) -> CoreV1.Pod { self.granted[pod.metadata.uid] ?? pod }

    /// Adds a request. It takes the place of the pod's earlier one.
    /// - Returns: whether it only repeats that one.
    @discardableResult mutating func add(_ pod: CoreV1.Pod) -> Bool {
        guard let index = self.entries.firstIndex(where: { $0.pod.metadata.uid == pod.metadata.uid }) else {
            self.entries.append(Entry(pod: pod))
            return false
        }
        let isRepeated = self.entries[index].pod.spec.hasSize(of: pod.spec)
        self.entries[index] = Entry(pod: pod, wasDeferred: isRepeated)
        return isRepeated
    }

    /// Forgets the pods that have left.
    mutating func retain(where isPresent: (_ uid: String) -> Bool) {
        self.entries.removeAll { !isPresent($0.pod.metadata.uid) }
        self.granted = self.granted.filter { isPresent($0.key) }
    }

    /// Judges every request: first those that need no more room, then by priority, then Guaranteed pods, then by age.
    /// One that is deferred stays in the queue, and does not block the others.
    /// - Parameter pods: all pods that take room on the node.
    /// - Returns: the answers that are new to their pods.
    mutating func decide(
        among pods: [CoreV1.Pod],
        by judge: (_ wanted: CoreV1.Pod, _ allocated: CoreV1.Pod, _ others: [CoreV1.Pod]) -> PodResize.Admission
    ) -> [Decision] {
        var ranked: [(rank: (Int, Int64, Int, Int), allocated: CoreV1.Pod)] = []
        for (index, entry) in self.entries.enumerated() {
            guard let present = pods.first(where: { $0.metadata.uid == entry.pod.metadata.uid }) else { continue }
            let spec = entry.pod.spec
            let allocated = self.allocated(present)
            let growth = Self.grows(from: allocated.spec, to: spec) ? 1 : 0
            let quality = CoreV1.PodQOSClass.of(spec) == .guaranteed ? 0 : 1
            ranked.append(((growth, -Int64(spec.priority ?? 0), quality, index), allocated))
        }
        var decisions: [Decision] = []
        for (rank, allocated) in ranked.sorted(by: { $0.rank < $1.rank }) {
            let entry = self.entries[rank.3]
            let uid = allocated.metadata.uid
            let answer = judge(entry.pod, allocated, pods.filter { $0.metadata.uid != uid }.map { self.allocated($0) })
            if answer == .granted { self.granted[uid] = entry.pod }
            self.entries[rank.3] = Entry(pod: entry.pod, answer: answer, wasDeferred: true)
            guard answer != entry.answer else { continue }
            decisions.append(Decision(pod: entry.pod, admission: answer, wasDeferred: entry.wasDeferred))
        }
        self.entries.removeAll { if case .deferred = $0.answer { false } else { true } }
        return decisions
    }

    /// True if a resize requests more CPU or more memory.
    static func grows(from old: CoreV1.PodSpec, to new: CoreV1.PodSpec) -> Bool {
        let before = PodResources.requests(of: old)
        let after = PodResources.requests(of: new)
        return CoreV1.ResourceRequirements.resizable.contains { after[$0] ?? .zero > before[$0] ?? .zero }
    }
}
