internal import KubernetesAPI

/// Describes a write as webhooks and expressions see it (admission.k8s.io/v1, `AdmissionRequest`).
enum AdmissionRequestMaker {
    /// The request without its objects.
    /// - Parameter definition: the resource in the version in which the object is shown.
    static func request(
        _ attributes: AdmissionAttributes,
        as definition: ResourceDefinition
    ) -> AdmissionV1.AdmissionRequest {
        let asked = attributes.call.definition
        func kind(_ definition: ResourceDefinition) -> MetaV1.GroupVersionKind {
            let part = attributes.isOnPart ? definition.subresource(attributes.subresource) : nil
            let kind = part?.kind ?? definition.groupVersionKind
            return MetaV1.GroupVersionKind {
                $0.group = kind.group
                $0.version = kind.version
                $0.kind = kind.kind
            }
        }
        func resource(_ definition: ResourceDefinition) -> MetaV1.GroupVersionResource {
            MetaV1.GroupVersionResource {
                $0.group = definition.group
                $0.version = definition.version
                $0.resource = definition.plural
            }
        }
        let name = attributes.name
        let namespace = attributes.namespace
        return AdmissionV1.AdmissionRequest {
            $0.kind = kind(definition)
            $0.resource = resource(definition)
            $0.subResource = attributes.subresource
            $0.requestKind = kind(asked)
            $0.requestResource = resource(asked)
            $0.requestSubResource = attributes.subresource
            $0.name = name
            $0.namespace = definition.kind == "Namespace" && definition.group.isEmpty ? name : namespace
            $0.operation = .init(rawValue: attributes.operation.rawValue)
            $0.userInfo = attributes.user.info
            $0.dryRun = attributes.isDryRun
            if let options = Self.options(attributes) { $0.options.raw = MessageJSONEncoder.encode(options) }
        }
    }

    /// The options of the write as its client gave them; those of a patch are an update's.
    private static func options(_ attributes: AdmissionAttributes) -> Message? {
        let query = attributes.call.query
        switch attributes.operation {
        case .create:
            return MetaV1.CreateOptions {
                $0.dryRun = query.dryRun
                $0.fieldManager = query["fieldManager"] ?? ""
                $0.fieldValidation = query["fieldValidation"] ?? ""
            }.underlying
        case .update:
            return MetaV1.UpdateOptions {
                $0.dryRun = query.dryRun
                $0.fieldManager = query["fieldManager"] ?? ""
                $0.fieldValidation = query["fieldValidation"] ?? ""
            }.underlying
        case .delete: return attributes.deletion.underlying
        // For a connection, the options are the object itself.
        case .connect: return nil
        }
    }
}
