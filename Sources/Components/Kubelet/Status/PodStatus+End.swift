internal import KubernetesAPI

extension CoreV1.PodStatus {
    /// True if the pod has a terminal phase and none of its containers is running.
    var isOver: Bool {
        self.hasTerminalPhase && self.allContainerStatuses.allSatisfy { $0.state.running == nil }
    }
}
