internal import Core
internal import KubernetesAPI

/// The two plugins for admission policies.
struct AdmissionPolicies: Sendable {
    let mutating: MutatingPolicies
    let validating: ValidatingPolicies

    /// Nil when the kinds are not served.
    init?(
        _ stored: StoredObjects,
        _ watchCaches: WatchCaches,
        manifests: AdmissionManifests,
        authorizer: any Authorizer,
        metrics: MetricRegistry
    ) {
        guard let mutating = PolicySet(stored, watchCaches, manifests: manifests.mutatingPolicies),
            let validating = PolicySet(stored, watchCaches, manifests: manifests.validatingPolicies)
        else { return nil }
        self.mutating = MutatingPolicies(policies: mutating, authorizer: authorizer, metrics: metrics)
        self.validating = ValidatingPolicies(policies: validating, authorizer: authorizer)
    }

    /// Returns once the policies that were there when `run()` began are known.
    func waitUntilFilled() async throws {
        try await self.mutating.policies.waitUntilFilled()
        try await self.validating.policies.waitUntilFilled()
    }

    /// Follows the policies and bindings until the task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.mutating.policies.run() }
            group.addTask { await self.validating.policies.run() }
        }
    }
}
