internal import APIRules
internal import KubernetesAPI

/// A ValidatingAdmissionPolicy or a MutatingAdmissionPolicy.
protocol AdmissionPolicy: TypedMessage {
    associatedtype Spec: AdmissionPolicySpec
    associatedtype Binding: AdmissionPolicyBinding
    /// The compiled expressions that only this kind of policy has.
    associatedtype Rules: Sendable

    var metadata: MetaV1.ObjectMeta { get }
    var spec: Spec { get }
    func rules(compiledBy compiler: AdmissionCompiler) -> Rules
}

/// The binding of either kind of policy.
protocol AdmissionPolicyBinding: TypedMessage {
    associatedtype Spec: AdmissionBindingSpec

    var metadata: MetaV1.ObjectMeta { get }
    var spec: Spec { get }
}

extension AdmissionRegistrationV1.ValidatingAdmissionPolicyBinding: AdmissionPolicyBinding {}
extension AdmissionRegistrationV1.MutatingAdmissionPolicyBinding: AdmissionPolicyBinding {}

extension AdmissionRegistrationV1.ValidatingAdmissionPolicy: AdmissionPolicy {
    typealias Binding = AdmissionRegistrationV1.ValidatingAdmissionPolicyBinding

    func rules(compiledBy compiler: AdmissionCompiler) -> PolicyEvaluation.Rules {
        PolicyEvaluation.Rules(
            validations: self.spec.validations.map {
                PolicyEvaluation.Validation(
                    source: $0,
                    condition: PolicyExpression($0.expression, compiler.condition),
                    message: $0.messageExpression.isEmpty
                        ? nil : PolicyExpression($0.messageExpression, compiler.message)
                )
            },
            annotations: self.spec.auditAnnotations.map {
                ($0.key, PolicyExpression($0.valueExpression, compiler.annotation))
            }
        )
    }
}

extension AdmissionRegistrationV1.MutatingAdmissionPolicy: AdmissionPolicy {
    typealias Binding = AdmissionRegistrationV1.MutatingAdmissionPolicyBinding

    func rules(compiledBy compiler: AdmissionCompiler) -> [PolicyExpression] {
        self.spec.mutations.map { mutation in
            if let patch = mutation.jsonPatch { return PolicyExpression(patch.expression, compiler.jsonPatch) }
            return PolicyExpression(mutation.applyConfiguration?.expression ?? "", compiler.applyConfiguration)
        }
    }
}
