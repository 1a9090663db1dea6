internal import APIRules
package import ControllerRuntime
package import Core
internal import Documents
internal import KubernetesAPI
package import KubernetesClient

/// Type-checks a ValidatingAdmissionPolicy's expressions against the kinds it matches, and reports warnings in its
/// status.
package struct AdmissionPolicyStatusController: Controller {
    package static let name = "validatingadmissionpolicy-status-controller"
    private static let fieldManager = "validatingadmissionpolicy-status"

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(AdmissionRegistrationV1.ValidatingAdmissionPolicy.self),
            .reading(APIExtensionsV1.CustomResourceDefinition.self),
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let policy = world.get(AdmissionRegistrationV1.ValidatingAdmissionPolicy.self, key),
            policy.status.typeChecking == nil || policy.status.observedGeneration != policy.metadata.generation
        else { return Reconciliation() }
        let definitions = world.list(APIExtensionsV1.CustomResourceDefinition.self)
        let warnings = PolicyTypeCheck.warnings(policy, .builtIn, definitions: definitions).map(\.underlying.jsonValue)
        let status: JSONValue = [
            "observedGeneration": .integer(policy.metadata.generation),
            "typeChecking": ["expressionWarnings": .array(warnings)],
        ]
        return Reconciliation([
            .apply(["status": status], to: policy, subresource: "status", manager: Self.fieldManager)
        ])
    }
}
