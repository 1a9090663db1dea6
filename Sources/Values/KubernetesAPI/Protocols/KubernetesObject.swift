/// An object whose type knows the resource that serves it: a built-in kind or a ``CustomResource``.
///
/// Clients, informers and controllers are generic over this protocol.
public protocol KubernetesObject: APIObject {
    /// The resource that serves objects of this type.
    static var resource: GroupVersionResource { get }
    /// The group, version and kind that objects of this type carry.
    static var groupVersionKind: GroupVersionKind { get }
    /// True if objects of this type are in namespaces, and false if they belong to the whole cluster.
    static var isNamespaced: Bool { get }
    /// The schema of the messages that ``APIObject/encoded()`` returns.
    static var messageSchema: MessageSchema { get }
}

/// A kind that is part of Kubernetes, such as ``CoreV1/Pod`` or ``AppsV1/Deployment``.
public protocol BuiltInObject: APIValue, KubernetesObject {}

extension BuiltInObject {
    public static var resource: GroupVersionResource { BuiltInResource.of(Self.schema).name }
    /// The group, version and kind that objects of this type carry.
    public static var groupVersionKind: GroupVersionKind { Self.schema.declaredKind }
    public static var isNamespaced: Bool { BuiltInResource.of(Self.schema).isNamespaced }
    public static var messageSchema: MessageSchema { Self.schema }
}

/// The part of a `ResourceDefinition` that every typed read of a cache looks up.
private struct BuiltInResource {
    var name: GroupVersionResource
    var isNamespaced: Bool

    private static let all: [MessageSchema: Self] = ResourceTable.builtIn.resources.reduce(into: [:]) {
        $0[$1.schema] = $0[$1.schema] ?? Self(name: $1.groupVersionResource, isNamespaced: $1.isNamespaced)
    }

    static func of(_ schema: MessageSchema) -> Self {
        guard let resource = Self.all[schema] else { preconditionFailure("\(schema.name) must be in ResourceTable") }
        return resource
    }
}
