internal import KubernetesAPI

/// A workload's pod counts by phase: "1 Running / 0 Waiting / 0 Succeeded / 0 Failed".
struct PodCounts: CustomStringConvertible {
    var pods: [CoreV1.Pod]

    var description: String {
        let titles: [(CoreV1.PodPhase, String)] = [
            (.running, "Running"), (.pending, "Waiting"), (.succeeded, "Succeeded"), (.failed, "Failed"),
        ]
        return
            titles
            .map { phase, title in "\(self.pods.count { $0.status.phase == phase }) \(title)" }
            .joined(separator: " / ")
    }
}
