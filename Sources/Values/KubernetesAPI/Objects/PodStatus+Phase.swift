extension CoreV1.PodStatus {
    /// True in the phases `Succeeded` and `Failed`, after which no container of the pod starts again.
    package var hasTerminalPhase: Bool { self.phase == .succeeded || self.phase == .failed }
}
