internal import Documents
internal import KubernetesAPI
package import KubernetesClient

extension KubernetesClient {
    /// Creates the missing CRDs of a group, and leaves existing ones unchanged.
    /// - Parameters:
    ///   - specs: the `spec` of each CRD without its group, as YAML.
    ///   - approval: the URL of the API review, which a group under k8s.io must have.
    package func installDefinitions(_ specs: [String], group: String, approval: String? = nil) async throws {
        for spec in specs {
            var definition = APIExtensionsV1.CustomResourceDefinition()
            definition.spec = try .init(json: YAMLReader.value(Array(spec.utf8)).encoded)
            definition.spec.group = group
            definition.metadata.name = "\(definition.spec.names.plural).\(group)"
            definition.metadata.annotations["api-approved.kubernetes.io"] = approval
            try await self.createIfMissing(definition)
        }
    }
}
