internal import APIRules
internal import KubernetesAPI

/// A policy with its bindings, which are sorted by their names.
struct BoundPolicy<Policy: AdmissionPolicy>: Sendable {
    let policy: CompiledPolicy<Policy>
    let bindings: [Policy.Binding]

    /// Returns the policies that have bindings, in the given order.
    static func all(_ policies: [CompiledPolicy<Policy>], bindings: [Policy.Binding]) -> [Self] {
        let byPolicy = Dictionary(grouping: bindings) { $0.spec.policyName }
        return policies.compactMap { policy in
            byPolicy[policy.name].map {
                Self(policy: policy, bindings: $0.sorted { $0.metadata.name < $1.metadata.name })
            }
        }
    }
}
