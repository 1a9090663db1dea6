internal import KubernetesAPI

/// Keeps the names of webhook configurations, policies and bindings from files apart from those in the API, so that a
/// denial or an audit event tells where its cause is.
enum ReservedAdmissionName {
    static let suffix = ".static.k8s.io"

    private static let detail =
        "names ending with \"\(Self.suffix)\" are reserved for static manifest-based configurations and cannot be "
        + "managed via the API"

    /// Returns the errors of an object that is created through the API.
    static func errors(_ object: Message, _ definition: ResourceDefinition) -> [FieldError] {
        let name = object.objectMeta.name
        return Self.isReserved(name, definition) ? [.invalid("metadata.name", name, Self.detail)] : []
    }

    /// Returns the warning for the update of an object that got such a name before it was reserved.
    static func warning(_ name: String, _ definition: ResourceDefinition) -> String? {
        Self.isReserved(name, definition) ? "metadata.name: \(Self.detail)" : nil
    }

    private static func isReserved(_ name: String, _ definition: ResourceDefinition) -> Bool {
        definition.configuresAdmission && name.hasSuffix(Self.suffix)
    }
}
