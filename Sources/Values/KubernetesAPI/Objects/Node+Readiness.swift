extension CoreV1.NodeStatus {
    /// True if the condition `Ready` is true.
    package var isReady: Bool { self.conditions.contains { $0.type == .ready && $0.status == .true } }
}
