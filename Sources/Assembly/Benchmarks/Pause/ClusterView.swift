/// The user-visible state of a cluster: Service responses and pod states. Pure.
struct ClusterView: Equatable, Sendable {
    struct Pod: Equatable, Sendable {
        var uid: String
        var isReady = true
        var restarts: Int32 = 0
        /// True if the pod is being deleted, as after an eviction.
        var isEnding = false

        /// Describes the change to the pod; nil when it is unchanged.
        fileprivate func change(since before: Pod) -> String? {
            if self.uid != before.uid { return "was replaced" }
            if self.isEnding { return "is being deleted" }
            if self.restarts != before.restarts { return "was restarted \(self.restarts - before.restarts) times" }
            return self.isReady == before.isReady ? nil : "is not ready"
        }
    }

    /// The Services' responses, by namespace and name.
    var answers: [String: String] = [:]
    var pods: [String: Pod] = [:]

    /// The differences from an earlier view: one line per changed Service and per changed pod.
    func changes(since before: ClusterView) -> (services: [String], pods: [String]) {
        var changes: (services: [String], pods: [String]) = ([], [])
        for (name, answer) in before.answers.sorted(by: { $0.key < $1.key }) {
            let now = self.answers[name] ?? "nothing"
            if now != answer { changes.services.append("Service \(name) answers \(now), and not \(answer)") }
        }
        for (name, pod) in before.pods.sorted(by: { $0.key < $1.key }) {
            let change = if let now = self.pods[name] { now.change(since: pod) } else { "is gone" as String? }
            if let change { changes.pods.append("pod \(name) \(change)") }
        }
        return changes
    }
}
