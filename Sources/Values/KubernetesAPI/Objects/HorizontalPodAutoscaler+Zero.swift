extension AutoscalingV2.HorizontalPodAutoscalerStatus {
    /// True if the autoscaler itself has scaled its target to zero, and so may scale it up again.
    package var isScaledToZero: Bool { self.conditions.contains { $0.type == .scaledToZero && $0.status == .true } }
}
