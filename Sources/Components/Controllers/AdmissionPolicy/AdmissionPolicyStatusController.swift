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
            .reading(APIExtensionsV1.CustomResourceDefinition.self).outlines(),
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let policy = world.get(AdmissionRegistrationV1.ValidatingAdmissionPolicy.self, key),
            policy.status.typeChecking == nil || policy.status.observedGeneration != policy.metadata.generation
        else { return Reconciliation() }
        let definitions = world.list(APIExtensionsV1.CustomResourceDefinition.self)
        // A CRD that has come with the policy is served in a moment, and each generation is checked only once.
        guard definitions.allSatisfy({ !$0.status.conditions.isEmpty }) else {
            var later = Reconciliation()
            later.requeue(at: now + .seconds(1))
            return later
        }
        let check = PolicyTypeCheck(policy, .builtIn, definitions: definitions)
        let versions = Set(check.customKinds.map(\.apiVersion)).sorted()
        guard !versions.isEmpty else { return Self.report(check.warnings(schemas: [:]), on: policy) }
        // The cache has no schemas. As in Kubernetes, they come from the OpenAPI documents.
        return Reconciliation(asking: versions.map { APIRequest(path: "/openapi/v3/apis/\($0)") }) { answers in
            do {
                let schemas = Self.schemas(in: try answers.map { try $0.get() })
                if let missing = check.customKinds.first(where: { schemas[$0] == nil }) {
                    return Reconciliation(failure: "the schema of \(missing) is not published yet")
                }
                return Self.report(check.warnings(schemas: schemas), on: policy)
            } catch {
                return Reconciliation(
                    failure: "cannot read the schemas of \(versions.joined(separator: ", ")): \(error)"
                )
            }
        }
    }

    /// Returns the schemas of the kinds that OpenAPI 3 documents describe.
    private static func schemas(in documents: [JSONValue]) -> [GroupVersionKind: JSONValue] {
        var schemas: [GroupVersionKind: JSONValue] = [:]
        let all = documents.flatMap { $0["components"]?["schemas"]?.object ?? [:] }
        let metadata = all.first { $0.key == "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta" }?.value
        for schema in all.map(\.value) {
            guard let name = schema["x-kubernetes-group-version-kind"]?.array?.first,
                let group = name["group"]?.string, let version = name["version"]?.string,
                let kind = name["kind"]?.string
            else { continue }
            schemas[GroupVersionKind(group: group, version: version, kind: kind)] = Self.inlining(metadata, in: schema)
        }
        return schemas
    }

    /// Gives embedded resources the schema of their metadata, to which a document only refers.
    private static func inlining(_ metadata: JSONValue?, in schema: JSONValue) -> JSONValue {
        guard let members = schema.object else { return schema }
        var result = JSONObject(members.map { ($0.key, Self.inlining(metadata, in: $0.value)) })
        if result["x-kubernetes-embedded-resource"] == true, var properties = result["properties"]?.object {
            properties["metadata"] = metadata
            result["properties"] = .object(properties)
        }
        return .object(result)
    }

    private static func report(
        _ warnings: [AdmissionRegistrationV1.ExpressionWarning],
        on policy: AdmissionRegistrationV1.ValidatingAdmissionPolicy
    ) -> Reconciliation {
        let status: JSONValue = [
            "observedGeneration": .integer(policy.metadata.generation),
            "typeChecking": ["expressionWarnings": .array(warnings.map(\.underlying.jsonValue))],
        ]
        return Reconciliation([
            .apply(["status": status], to: policy, subresource: "status", manager: Self.fieldManager)
        ])
    }
}
