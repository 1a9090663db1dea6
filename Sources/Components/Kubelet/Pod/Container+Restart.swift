internal import KubernetesAPI

/// A container's own restart rules (KEP-5307).
extension CoreV1.Container {
    /// Returns the first rule that matches an exit code.
    func restartRule(for exitCode: Int32) -> CoreV1.ContainerRestartRule? {
        self.restartPolicyRules.first { rule in
            guard let codes = rule.exitCodes else { return false }
            return codes.operator == (codes.values.contains(exitCode) ? .in : .notIn)
        }
    }
}
