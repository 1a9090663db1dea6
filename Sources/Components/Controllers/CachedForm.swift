internal import APIRules
internal import ControllerRuntime
internal import KubernetesAPI
internal import KubernetesClient

/// The form in which the controllers cache the objects of a resource.
///
/// No controller reads managed fields, and an update without them leaves them as they are. Secrets, ConfigMaps and CRDs
/// are most of a cluster's bytes. Each of those is cached as an outline, unless a watch needs it whole.
struct CachedForm: Sendable {
    private var needs: [@Sendable (Message) -> Bool] = []

    /// Returns the transforms for the informers of all built-in resources that the controllers watch.
    static func transforms(for controllers: [any Controller]) -> [InformerScope: SharedInformers.Transform] {
        var forms: [InformerScope: CachedForm] = [:]
        func add(_ controller: some Controller) {
            for watch in controller.watches {
                guard let scope = watch.scope(), scope.customType == nil else { continue }
                forms[scope, default: CachedForm()].needs.append(watch.needsWhole)
            }
        }
        for controller in controllers { add(controller) }
        return forms.mapValues { form in { @Sendable in form.apply(to: $0) } }
    }

    private func apply(to object: Message) -> Message {
        if let outline = Self.outline(of: object), !self.needs.contains(where: { $0(object) }) { return outline }
        var whole = object
        ObjectMetadata.update(&whole) { $0.managedFields = [] }
        return whole
    }

    /// Returns nil for the kinds that have no outline.
    private static func outline(of object: Message) -> Message? {
        switch object.schema {
        case CoreV1.Secret.schema:
            let secret = CoreV1.Secret(underlying: object)
            var outline = CoreV1.Secret(metadata: secret.metadata.outline)
            outline.type = secret.type
            return outline.underlying
        case CoreV1.ConfigMap.schema:
            return CoreV1.ConfigMap(metadata: ObjectMetadata.of(object).outline).underlying
        case APIExtensionsV1.CustomResourceDefinition.schema:
            return APIExtensionsV1.CustomResourceDefinition(underlying: object).outline.underlying
        default:
            return nil
        }
    }
}
