internal import APIRules
internal import CEL
internal import KubernetesAPI
internal import Synchronization

/// The admission policies of one kind and their bindings. It finds those that concern a write. State: `Mutex`.
final class PolicySet<Policy: AdmissionPolicy>: Sendable {
    /// A policy to evaluate, with one of its bindings and one of that binding's parameter objects.
    struct Invocation: Sendable {
        var policy: CompiledPolicy<Policy>
        var binding: Policy.Binding
        var params: Message?
        /// The resource in the version that the policy expects.
        var definition: ResourceDefinition

        /// Adds `params` to the variables of a write.
        func input(_ shared: ExpressionInput) -> ExpressionInput {
            shared.adding("params", self.params.map { CELValue($0) } ?? .null)
        }
    }

    /// An error of a policy whose failure policy is `Fail`.
    struct Failure: Error {
        var policy: String
        var binding: String?
        var text: String
    }

    private let policies: ObjectMirror<Policy>
    private let bindings: ObjectMirror<Policy.Binding>
    private let manifests: ManifestRules<BoundPolicy<Policy>>
    let stored: StoredObjects
    /// The compiled policies by their UIDs, each kept until the policy changes.
    private let cache = Mutex<[String: CompiledPolicy<Policy>]>([:])
    private let programs = ProgramCache()

    /// Nil when the kinds are not served.
    init?(_ stored: StoredObjects, _ watchCaches: WatchCaches, manifests: ManifestRules<BoundPolicy<Policy>>) {
        guard let policies = stored.of(Policy.self), let bindings = stored.of(Policy.Binding.self) else { return nil }
        self.policies = ObjectMirror(policies, watchCaches)
        self.bindings = ObjectMirror(bindings, watchCaches)
        self.manifests = manifests
        self.stored = stored
    }

    /// Returns once the policies that were there when `run()` began are known: until then a write could slip past them.
    func waitUntilFilled() async throws {
        try await self.policies.waitUntilFilled()
        try await self.bindings.waitUntilFilled()
    }

    /// Follows the policies and bindings until the task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.policies.run() }
            group.addTask { await self.bindings.run() }
        }
    }

    /// Returns what is to be evaluated for a write: first the policies from files and then those from the API, each
    /// ordered by the names of policies, bindings and parameters.
    func invocations(for attributes: AdmissionAttributes) async throws -> [Result<Invocation, Failure>] {
        var found: [Result<Invocation, Failure>] = []
        for bound in self.manifests.all(for: attributes.definition, fromAPI: self.fromAPI) {
            found += try await self.invocations(of: bound.policy, bindings: bound.bindings, for: attributes)
        }
        return found
    }

    private var fromAPI: [BoundPolicy<Policy>] {
        let policies = self.policies.all
        return policies.isEmpty ? [] : BoundPolicy.all(self.compiled(policies), bindings: self.bindings.all)
    }

    /// The value of `namespaceObject` for a write.
    func namespace(of attributes: AdmissionAttributes) async throws -> CoreV1.Namespace? {
        guard attributes.definition.isNamespaced, !attributes.namespace.isEmpty else { return nil }
        return try await self.stored.find(CoreV1.Namespace.self, name: attributes.namespace)
    }

    private func invocations(
        of policy: CompiledPolicy<Policy>,
        bindings: [Policy.Binding],
        for attributes: AdmissionAttributes
    ) async throws -> [Result<Invocation, Failure>] {
        func failure(_ error: PolicyParameters.ParameterError, binding: String?) -> [Result<Invocation, Failure>] {
            let text = "failed to configure \(binding == nil ? "policy" : "binding"): \(error.text)"
            return policy.ignoresFailures ? [] : [.failure(Failure(policy: policy.name, binding: binding, text: text))]
        }
        let matcher = AdmissionMatcher(stored: self.stored)
        let parameters = PolicyParameters(stored: self.stored)
        guard let definition = try await matcher.match(policy.criteria, attributes) else { return [] }
        let kind = policy.policy.spec.paramKind
        let codec: StorageCodec?
        do throws(PolicyParameters.ParameterError) {
            codec = try parameters.codec(kind)
        } catch {
            return failure(error, binding: nil)
        }
        // A namespace is taken to lie within itself.
        let namespace = attributes.object.as(CoreV1.Namespace.self)?.metadata.name ?? attributes.call.namespace
        var found: [Result<Invocation, Failure>] = []
        for binding in bindings {
            if let resources = binding.spec.matchResources {
                let criteria = AdmissionCriteria(resources, fitsWithoutRules: true)
                guard try await matcher.match(criteria, attributes) != nil else { continue }
            }
            do {
                let values = try await parameters.values(
                    codec,
                    reference: binding.spec.paramRef,
                    kind: kind,
                    namespace: namespace
                )
                found += values.map {
                    .success(Invocation(policy: policy, binding: binding, params: $0, definition: definition))
                }
            } catch let error as PolicyParameters.ParameterError {
                found += failure(error, binding: binding.metadata.name)
            }
        }
        return found
    }

    /// Returns the policies compiled and sorted by name, and evicts all others from the cache.
    private func compiled(_ policies: [Policy]) -> [CompiledPolicy<Policy>] {
        let known = self.cache.withLock { $0 }
        var current: [String: CompiledPolicy<Policy>] = [:]
        var isChanged = known.count != policies.count
        for policy in policies {
            let key = policy.metadata.uid
            if let before = known[key], before.policy.metadata.generation == policy.metadata.generation {
                current[key] = before
            } else {
                current[key] = CompiledPolicy(policy, programs: self.programs)
                isChanged = true
            }
        }
        if isChanged { self.cache.withLock { [current] in $0 = current } }
        return current.values.sorted { $0.name < $1.name }
    }
}
