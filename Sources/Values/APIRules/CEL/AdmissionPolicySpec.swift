package import KubernetesAPI

/// The fields that validating and mutating admission policies have in common.
package protocol AdmissionPolicySpec: Sendable {
    /// The kind of the objects that bindings pass as `params`.
    var paramKind: AdmissionRegistrationV1.ParamKind? { get }
    /// The writes that the policy is about.
    var matchConstraints: AdmissionRegistrationV1.MatchResources? { get }
    /// The expressions that narrow those writes further.
    var matchConditions: [AdmissionRegistrationV1.MatchCondition] { get }
    /// The named expressions that later ones may use.
    var variables: [AdmissionRegistrationV1.Variable] { get }
    /// The effect of an error in the policy: it refuses the write, or is ignored.
    var failurePolicy: AdmissionRegistrationV1.FailurePolicy? { get }
}

extension AdmissionRegistrationV1.ValidatingAdmissionPolicySpec: AdmissionPolicySpec {}
extension AdmissionRegistrationV1.MutatingAdmissionPolicySpec: AdmissionPolicySpec {}
