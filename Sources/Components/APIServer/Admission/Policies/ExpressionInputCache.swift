internal import KubernetesAPI

/// The CEL variables of one write. They are converted again only if the object or the wanted version has changed.
struct ExpressionInputCache {
    private let namespace: CoreV1.Namespace?
    private let checks: AuthorizationChecks
    private let stored: StoredObjects
    private var latest: (object: Message, view: AdmissionView, input: ExpressionInput)?

    init(namespace: CoreV1.Namespace?, authorizer: any Authorizer, stored: StoredObjects) {
        self.namespace = namespace
        self.checks = AuthorizationChecks(authorizer)
        self.stored = stored
    }

    mutating func of(_ attributes: AdmissionAttributes, as definition: ResourceDefinition) async throws
        -> (view: AdmissionView, input: ExpressionInput)
    {
        if let latest, latest.view.definition.groupVersionKind == definition.groupVersionKind,
            latest.object == attributes.object
        {
            return (latest.view, latest.input)
        }
        let view = try await AdmissionView(attributes, as: definition, stored: self.stored)
        let input = ExpressionInput(attributes, in: view, namespace: self.namespace, checks: self.checks)
        self.latest = (attributes.object, view, input)
        return (view, input)
    }
}
