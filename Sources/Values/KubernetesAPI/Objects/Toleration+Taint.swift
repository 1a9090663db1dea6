extension CoreV1.Toleration {
    /// Returns true if the toleration matches the taint.
    package func tolerates(_ taint: CoreV1.Taint) -> Bool {
        guard self.effect.isEmpty || self.effect == taint.effect else { return false }
        guard self.key.isEmpty || self.key == taint.key else { return false }
        switch self.operator {
        case .exists: return true
        case .unset, .equal: return !self.key.isEmpty && self.value == taint.value
        default: return false
        }
    }
}
