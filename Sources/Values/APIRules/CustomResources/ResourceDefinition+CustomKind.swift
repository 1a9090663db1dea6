package import KubernetesAPI

extension ResourceDefinition {
    /// The CRD's description of its objects; nil for built-in kinds.
    package var custom: CustomKind? { self.customFields?.base as? CustomKind }

    /// Returns the resources that a CRD defines: one per served version, and none until the CRD is established.
    /// - Parameter schemas: the schemas by their versions' names. Those in `definition` are not read.
    package static func custom(
        _ definition: APIExtensionsV1.CustomResourceDefinition,
        schemas: [String: VersionSchema]
    ) -> [ResourceDefinition] {
        guard definition.isTrue(.established) else { return [] }
        return definition.spec.versions.filter(\.served).map { version in
            Self(definition: definition, version: version, custom: CustomKind(definition, version, schemas: schemas))
        }
    }

    /// The resource in the version that is stored, served or not.
    /// - Parameter schemas: the schemas by their versions' names. Those in `definition` are not read.
    package static func stored(
        by definition: APIExtensionsV1.CustomResourceDefinition,
        schemas: [String: VersionSchema]
    ) -> ResourceDefinition? {
        definition.spec.versions.first(where: \.storage).map { version in
            Self(definition: definition, version: version, custom: CustomKind(definition, version, schemas: schemas))
        }
    }
}
