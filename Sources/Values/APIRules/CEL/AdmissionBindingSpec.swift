package import KubernetesAPI

/// The fields that the bindings of validating and mutating admission policies have in common.
package protocol AdmissionBindingSpec: Sendable {
    /// The policy that the binding puts into effect.
    var policyName: String { get }
    /// The objects to pass as `params`.
    var paramRef: AdmissionRegistrationV1.ParamRef? { get }
    /// The writes to which the policy is limited; nil for all that the policy matches.
    var matchResources: AdmissionRegistrationV1.MatchResources? { get }
}

extension AdmissionRegistrationV1.ValidatingAdmissionPolicyBindingSpec: AdmissionBindingSpec {}
extension AdmissionRegistrationV1.MutatingAdmissionPolicyBindingSpec: AdmissionBindingSpec {}
