internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// Compares a DaemonSet's pods with its nodes, to find the missing, surplus and outdated pods.
struct DaemonPlan {
    private let set: AppsV1.DaemonSet
    private let hash: String
    private let now: Instant
    /// The nodes that a pod belongs on, in order.
    private let wanted: [String]
    /// The pods of each node, oldest first, without those that have ended.
    private let pods: [String: [CoreV1.Pod]]
    let failed: [CoreV1.Pod]
    private let misplaced: [CoreV1.Pod]

    init(
        _ set: AppsV1.DaemonSet,
        _ history: RevisionHistory,
        pods: [CoreV1.Pod],
        nodes: [CoreV1.Node],
        now: Instant
    ) {
        self.set = set
        self.hash = history.hash
        self.now = now
        let placement = DaemonPlacement(set)
        self.wanted = nodes.filter(placement.shouldRun).map(\.metadata.name)
        let staying = Set(nodes.filter(placement.mayStay).map(\.metadata.name))
        self.failed = pods.filter { $0.status.hasTerminalPhase && $0.metadata.deletionTimestamp == nil }
        let living = pods.filter { !$0.status.hasTerminalPhase }
        let sorted = living.sorted {
            ($0.metadata.creationTimestamp.instant, $0.metadata.name)
                < ($1.metadata.creationTimestamp.instant, $1.metadata.name)
        }
        self.pods = Dictionary(grouping: sorted) { DaemonPlacement.node(of: $0) ?? "" }
        self.misplaced = sorted.filter { pod in
            pod.metadata.deletionTimestamp == nil && !staying.contains(DaemonPlacement.node(of: pod) ?? "")
        }
    }

    /// Pods for nodes without one. A node whose pod has failed waits, and so does one whose pod is still stopping,
    /// unless `maxSurge` allows two on a node.
    var creations: [Write] {
        let held = Set(self.failed.compactMap(DaemonPlacement.node))
        let allowsSurge = self.surgeMax > 0
        let empty = self.wanted.filter { allowsSurge ? self.staying(on: $0).isEmpty : self.pods[$0] == nil }
        return empty.filter { !held.contains($0) }.map(self.create)
    }

    /// Pods on nodes that they do not belong on, and those that are too many on one node.
    var deletions: [Write] { (self.misplaced + self.wanted.flatMap(self.surplus)).map(self.delete) }

    /// Returns all but the oldest pod of a node. During a surge update the old pod stays beside the new one until the
    /// new one is available or the old one is no longer ready.
    private func surplus(on node: String) -> [CoreV1.Pod] {
        let pods = self.staying(on: node)
        guard self.surgeMax > 0 else { return Array(pods.dropFirst()) }
        let new = pods.filter(self.isUpdated)
        let old = pods.filter { !self.isUpdated($0) }
        var isReplaced = false
        if let new = new.first, let old = old.first { isReplaced = !old.isReady || self.isAvailable(new) }
        return Array(new.dropFirst()) + old.dropFirst(isReplaced ? 0 : 1)
    }

    /// Replaces pods of an old template as far as that may be done now.
    var updates: [Write] {
        guard self.set.spec.updateStrategy.type != .onDelete else { return [] }
        return self.surgeMax > 0 ? self.surges : self.replacements
    }

    /// The resolved `maxSurge`: the number of nodes that may run a new pod beside an available old one.
    private var surgeMax: Int {
        guard self.set.spec.updateStrategy.type != .onDelete else { return 0 }
        return self.set.spec.updateStrategy.rollingUpdate?.maxSurge?.scaled(of: self.wanted.count, roundUp: true) ?? 0
    }

    /// The writes that create new pods beside old ones, within `maxSurge`.
    private var surges: [Write] {
        let outdated = self.wanted.filter { node in self.staying(on: node).contains { !self.isUpdated($0) } }
        let waiting = outdated.filter { node in !self.staying(on: node).contains(where: self.isUpdated) }
        var budget = self.surgeMax - (outdated.count - waiting.count)
        return waiting.filter { node in
            if !self.isAvailable(on: node) { return true }
            budget -= 1
            return budget >= 0
        }.map(self.create)
    }

    /// The writes that delete old pods to make room for new ones, within `maxUnavailable`.
    private var replacements: [Write] {
        let limit = self.set.spec.updateStrategy.rollingUpdate?.maxUnavailable
        let scaled = limit?.scaled(of: self.wanted.count, roundUp: true) ?? 1
        // A node that would get no new pod counts, too, until its old one is gone.
        let nodes = self.wanted + self.unwanted
        var budget = max(1, scaled) - nodes.count { !self.isAvailable(on: $0) }
        var gone: [CoreV1.Pod] = []
        for node in nodes {
            guard let pod = self.current(on: node), !self.isUpdated(pod) else { continue }
            if !self.isAvailable(on: node) {
                gone.append(pod)
            } else if budget > 0 {
                budget -= 1
                gone.append(pod)
            }
        }
        return gone.map(self.delete)
    }

    var status: AppsV1.DaemonSetStatus {
        var status = self.set.status
        // A node's oldest pod counts until it is gone, so that an update is not complete while old pods are stopping.
        let current = self.wanted.compactMap { self.pods[$0]?.first }
        status.desiredNumberScheduled = Int32(self.wanted.count)
        status.currentNumberScheduled = Int32(current.count)
        status.numberMisscheduled = Int32(self.unwanted.count)
        status.numberReady = Int32(current.count(where: \.isReady))
        status.numberAvailable = Int32(current.count(where: self.isAvailable))
        status.numberUnavailable = status.desiredNumberScheduled - status.numberAvailable
        status.updatedNumberScheduled = Int32(current.count(where: self.isUpdated))
        status.observedGeneration = self.set.metadata.generation
        return status
    }

    /// The time at which the next pod becomes available (`minReadySeconds`).
    var nextAvailability: Instant? {
        let moments = self.wanted.flatMap(self.staying).compactMap {
            $0.availableFrom(minReadySeconds: self.set.spec.minReadySeconds, now: self.now)
        }
        return moments.filter { $0 > self.now }.min()
    }

    /// The time at which the next failed pod's replacement delay ends.
    func nextFailure(delay: Duration) -> Instant? {
        self.failed.map { $0.metadata.creationTimestamp.instant.happened(by: self.now) + delay }
            .filter { $0 > self.now }.min()
    }

    /// The nodes that have a pod and would get no new one, in order.
    private var unwanted: [String] { Set(self.pods.keys).subtracting(self.wanted + [""]).sorted() }

    /// The pods of a node that are not stopping, the oldest first.
    private func staying(on node: String) -> [CoreV1.Pod] {
        (self.pods[node] ?? []).filter { $0.metadata.deletionTimestamp == nil }
    }

    private func current(on node: String) -> CoreV1.Pod? { self.staying(on: node).first }

    private func isAvailable(on node: String) -> Bool { self.current(on: node).map(self.isAvailable) ?? false }

    private func isAvailable(_ pod: CoreV1.Pod) -> Bool {
        let moment = pod.availableFrom(minReadySeconds: self.set.spec.minReadySeconds, now: self.now)
        return moment.map { $0 <= self.now } ?? false
    }

    private func isUpdated(_ pod: CoreV1.Pod) -> Bool {
        pod.metadata.labels[RevisionHistory.hashLabel] == self.hash
    }

    private func create(on node: String) -> Write {
        var pod = CoreV1.Pod(
            template: self.set.spec.template,
            owner: self.set,
            namePrefix: "\(self.set.metadata.name)-"
        )
        pod.metadata.labels[RevisionHistory.hashLabel] = self.hash
        pod.metadata.labels["pod-template-generation"] =
            self.set.metadata.annotations[AppsV1.DaemonSet.templateGenerationAnnotation]
        DaemonPlacement.bind(&pod, to: node)
        return .create(
            pod,
            onSuccess: EventNote(
                object: self.set,
                type: .normal,
                reason: "SuccessfulCreate",
                message: "Created pod: ",
                suffix: .name
            ),
            onFailure: EventNote(
                object: self.set,
                type: .warning,
                reason: "FailedCreate",
                message: "Error creating: ",
                suffix: .error
            )
        )
    }

    private func delete(_ pod: CoreV1.Pod) -> Write { .delete(pod, of: self.set) }
}
