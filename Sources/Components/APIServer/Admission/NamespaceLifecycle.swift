internal import KubernetesAPI

/// Rejects new objects in missing or terminating namespaces, and the deletion of the system namespaces.
struct NamespaceLifecycle: AdmissionStep {
    private static let permanent: Set<String> = ["default", "kube-system", "kube-public"]

    let stored: StoredObjects

    var seesParts: Bool { true }

    func admit(_ attributes: inout AdmissionAttributes) async throws {
        if attributes.isOn(CoreV1.Namespace.self) {
            let name = attributes.object.objectMeta.name
            guard attributes.operation == .delete, Self.permanent.contains(name) else { return }
            throw attributes.forbidden("this namespace may not be deleted")
        }
        guard attributes.operation == .create, attributes.definition.isNamespaced else { return }
        let name = attributes.namespace
        guard let namespace = try await self.stored.find(CoreV1.Namespace.self, name: name) else {
            throw StatusError.notFound(GroupResource(group: "", resource: "namespaces"), name)
        }
        guard namespace.metadata.deletionTimestamp != nil else { return }
        var error = attributes.forbidden(
            "unable to create new content in namespace \(name) because it is being terminated"
        )
        error.status.details?.causes = [
            MetaV1.StatusCause {
                $0.reason = .namespaceTerminating
                $0.message = "namespace \(name) is being terminated"
                $0.field = "metadata.namespace"
            }
        ]
        throw error
    }
}
