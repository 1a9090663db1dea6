internal import KubernetesAPI

/// A workload's pod counts by phase: "1 Running / 0 Waiting / 0 Succeeded / 0 Failed".
struct PodCounts: CustomStringConvertible {
    var pods: [CoreV1.Pod]

    var description: String {
        [("Running", "Running"), ("Pending", "Waiting"), ("Succeeded", "Succeeded"), ("Failed", "Failed")]
            .map { phase, title in "\(self.pods.count { $0.status.phase == phase }) \(title)" }
            .joined(separator: " / ")
    }
}
