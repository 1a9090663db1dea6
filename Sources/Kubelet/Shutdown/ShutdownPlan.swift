internal import Core
internal import KubernetesAPI

/// In which order pods end when the node shuts down: the least important first, all of one period together. Pure.
struct ShutdownPlan: Equatable {
    static let reason = "Terminated"
    static let message = "Pod was terminated in response to imminent node shutdown."

    /// Pods that end together.
    struct Step: Equatable {
        /// By uid, how long each may take; a pod that wants less gets less.
        var graces: [String: Duration]
        /// The timeout for all of these pods to terminate.
        var limit: Duration
    }

    let steps: [Step]

    /// - Parameter periods: in the order of their priorities, each of another. Pods below the first go with it.
    init(_ pods: [CoreV1.Pod], _ periods: [ShutdownPeriod]) {
        var graces = [[String: Duration]](repeating: [:], count: periods.count)
        for pod in pods where !pod.status.isOver && !periods.isEmpty {
            let index = periods.lastIndex { $0.priority <= pod.spec.priority ?? 0 } ?? 0
            let wanted = Duration.wished(seconds: pod.spec.terminationGracePeriodSeconds ?? 30)
            graces[index][pod.metadata.uid] = min(wanted, periods[index].duration)
        }
        self.steps = zip(graces, periods).filter { !$0.0.isEmpty }.map { Step(graces: $0.0, limit: $0.1.duration) }
    }
}
