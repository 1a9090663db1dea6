internal import KubernetesAPI

/// The CEL variables of one write. They are converted again only if the object or the wanted version has changed.
struct ExpressionInputCache {
    private let namespace: CoreV1.Namespace?
    private let checks: AuthorizationChecks
    private var latest: (kind: GroupVersionKind, object: Message, input: ExpressionInput)?

    init(namespace: CoreV1.Namespace?, authorizer: any Authorizer) {
        self.namespace = namespace
        self.checks = AuthorizationChecks(authorizer)
    }

    mutating func of(_ attributes: AdmissionAttributes, as definition: ResourceDefinition) -> ExpressionInput {
        if let latest, latest.kind == definition.groupVersionKind, latest.object == attributes.object {
            return latest.input
        }
        let input = ExpressionInput(attributes, as: definition, namespace: self.namespace, checks: self.checks)
        self.latest = (definition.groupVersionKind, attributes.object, input)
        return input
    }
}
