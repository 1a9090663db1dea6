package import Documents
package import KubernetesAPI
internal import Synchronization
internal import Wire

/// The schema of one version of a CRD. Its structural form is built at its first use, because that takes several times
/// the memory of its text, and most CRDs of a cluster have no objects. State: `Mutex`.
package final class VersionSchema: Sendable {
    /// The schema for versions that have none: it allows and keeps every field.
    static let open = VersionSchema { ["type": "object", "x-kubernetes-preserve-unknown-fields": true] }

    private let load: @Sendable () -> JSONValue
    private let built = Mutex<StructuralSchema?>(nil)

    /// - Parameter load: returns the `JSONSchemaProps`, from whatever form the caller keeps them in.
    package init(load: @escaping @Sendable () -> JSONValue) { self.load = load }

    /// The schema as it is written in the CRD, with its descriptions. It is loaded at each use.
    package var declared: JSONValue { self.load() }

    /// The structural schema, which is the same instance at each use.
    package var structural: StructuralSchema {
        self.built.withLock { built in
            let schema = built ?? StructuralSchema(self.declared, isRoot: true)
            built = schema
            return schema
        }
    }
}

extension APIExtensionsV1.CustomResourceDefinition {
    /// The `openAPIV3Schema` of each version that has one, by the version's name.
    package var declaredSchemas: [String: JSONValue] {
        let schemas = self.spec.versions.compactMap { version in
            version.schema?.openAPIV3Schema.map { (version.name, $0.underlying.jsonValue) }
        }
        return Dictionary(schemas) { first, _ in first }
    }

    /// The CRD without its schemas, which are nearly all of its size. It must not be written back.
    package var outline: Self {
        var outline = self
        outline.metadata = self.metadata.outline
        outline.spec.versions.updateEach { $0.schema = nil }
        return outline
    }
}

extension MetaV1.ObjectMeta {
    /// The metadata without the two parts that grow with the rest of the object.
    package var outline: Self {
        var outline = self
        outline.managedFields = []
        outline.annotations[LastApplied.annotation] = nil
        return outline
    }
}
