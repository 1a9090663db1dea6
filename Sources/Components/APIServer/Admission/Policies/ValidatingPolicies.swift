internal import Documents
internal import KubernetesAPI

/// The ValidatingAdmissionPolicy plugin: evaluates policies and their bindings to deny, warn of or audit writes.
struct ValidatingPolicies: AdmissionStep {
    private typealias Binding = AdmissionRegistrationV1.ValidatingAdmissionPolicyBinding

    private static let failureKey = "validation.policy.admission.k8s.io/validation_failure"
    /// The maximum length of an audit annotation's value; a longer one is truncated.
    private static let annotationMax = 10 * 1024
    /// The most failed validations that one audit event lists.
    private static let auditedMax = 50

    let policies: PolicySet<AdmissionRegistrationV1.ValidatingAdmissionPolicy>
    let authorizer: any Authorizer

    var seesParts: Bool { true }

    func validate(_ attributes: inout AdmissionAttributes) async throws {
        let invocations = try await self.policies.invocations(for: attributes)
        guard !invocations.isEmpty else { return }
        var inputs = ExpressionInputCache(
            namespace: try await self.policies.namespace(of: attributes),
            authorizer: self.authorizer,
            stored: self.policies.stored
        )
        var denial: StatusError?
        var annotations: [String: [String]] = [:]
        var audited: [JSONValue] = []
        for result in invocations {
            switch result {
            case .failure(let failure):
                let refused = PolicyDenial(message: failure.text)
                denial = denial ?? refused.error(failure.policy, binding: failure.binding, attributes)
            case .success(let invocation):
                let input = invocation.input(try await inputs.of(attributes, as: invocation.definition).input)
                let outcome = try await PolicyEvaluation(policy: invocation.policy).evaluate(input)
                let policy = invocation.policy.name
                let refused = Self.act(on: outcome, policy: policy, binding: invocation.binding, attributes: attributes)
                denial = denial ?? refused
                if invocation.binding.spec.validationActions.contains(.audit) {
                    let listed = outcome.denials.prefix(Self.auditedMax - audited.count)
                    audited += listed.map { Self.auditEntry($0, policy: policy, binding: invocation.binding) }
                }
                for (key, value) in outcome.annotations where annotations["\(policy)/\(key)"]?.contains(value) != true {
                    annotations["\(policy)/\(key)", default: []].append(Self.cut(value))
                }
            }
        }
        for (key, values) in annotations { attributes.notes.annotate(key, values.joined(separator: ", ")) }
        if !audited.isEmpty { attributes.notes.annotate(Self.failureKey, JSONValue.array(audited).text) }
        if let denial { throw denial }
    }

    /// Denies and warns of failed validations as the binding says. Returns the first denial, if any.
    private static func act(
        on outcome: PolicyEvaluation.Outcome,
        policy: String,
        binding: Binding,
        attributes: AdmissionAttributes
    ) -> StatusError? {
        let name = binding.metadata.name
        var refused: StatusError?
        for denial in outcome.denials {
            for action in binding.spec.validationActions {
                switch action {
                case .deny: refused = refused ?? denial.error(policy, binding: name, attributes)
                case .audit: break
                default:
                    let start = "Validation failed for ValidatingAdmissionPolicy '\(policy)' with binding '\(name)'"
                    attributes.notes.warn("\(start): \(denial.message)")
                }
            }
        }
        for text in outcome.annotationErrors {
            refused = refused ?? PolicyDenial(message: text).error(policy, binding: name, attributes)
        }
        return refused
    }

    private static func auditEntry(_ denial: PolicyDenial, policy: String, binding: Binding) -> JSONValue {
        .object([
            "message": .string(denial.message), "policy": .string(policy),
            "binding": .string(binding.metadata.name), "expressionIndex": .integer(Int64(denial.index)),
            "validationActions": .array(binding.spec.validationActions.map { .string($0.rawValue) }),
        ])
    }

    private static func cut(_ value: String) -> String {
        String(decoding: value.utf8.prefix(Self.annotationMax), as: UTF8.self)
    }
}
