internal import KubernetesAPI

extension CoreV1.PodStatus {
    var hasTerminalPhase: Bool { ["Succeeded", "Failed"].contains(self.phase) }

    /// Nothing of the pod runs any more, nor will.
    var isOver: Bool {
        self.hasTerminalPhase && self.allContainerStatuses.allSatisfy { $0.state.running == nil }
    }
}
