/// A `Codable` type whose values are the objects of a custom resource.
///
/// A type needs a ``group``, a `metadata` property and its own fields. Clients, informers and controllers then take it
/// like a built-in kind, and ``definition()`` derives its CustomResourceDefinition.
///
/// Fields that the type does not declare survive when an object is read, changed and written. They travel with the
/// `metadata`, so change that value rather than replacing it. An element of an array is recognized by its `name`, `id`,
/// `key` or `type`, so that with another one it is a new element. One without such a key is recognized by its place and
/// its other fields, so that replacing it in place counts as changing it.
///
/// ```swift
/// struct Greeting: CustomResource {
///     static let group = "example.com"
///
///     struct Spec: Codable { var text: String }
///     var metadata: MetaV1.ObjectMeta
///     var spec: Spec
/// }
/// print(try Greeting.definition().yaml())
/// ```
public protocol CustomResource: KubernetesObject, Codable {
    /// The API group, which is a domain name: `example.com`.
    static var group: String { get }
    /// The API version. The default is `v1`.
    static var version: String { get }
    /// The kind. The default is the name of the type.
    static var kind: String { get }
    /// The name of the resource in paths and RBAC rules. The default is the kind's regular plural, in lower case.
    static var plural: String { get }
    /// The abbreviations that kubectl accepts. The default is none.
    static var shortNames: [String] { get }
    /// The groups of resources, such as `all`, with which `kubectl get` lists this one. The default is none.
    static var categories: [String] { get }
    /// The columns that `kubectl get` shows between the name and the age. The default is none.
    static var printerColumns: [PrinterColumn] { get }
    /// The descriptions, defaults and limits that are added to the derived schema. The default is none.
    static var fieldRules: [FieldRule] { get }
}

extension CustomResource {
    public static var version: String { "v1" }
    public static var kind: String { String(describing: Self.self) }
    public static var shortNames: [String] { [] }
    public static var categories: [String] { [] }
    public static var printerColumns: [PrinterColumn] { [] }
    public static var fieldRules: [FieldRule] { [] }
    /// True, unless the type declares otherwise.
    public static var isNamespaced: Bool { true }
    public static var messageSchema: MessageSchema { Unstructured.Object.schema }

    public static var plural: String {
        let name = Self.kind.lowercased()
        if ["s", "x", "z", "ch", "sh"].contains(where: { name.hasSuffix($0) }) { return name + "es" }
        let keepsEnding = !name.hasSuffix("y") || ["ay", "ey", "oy", "uy"].contains { name.hasSuffix($0) }
        return keepsEnding ? name + "s" : "\(name.dropLast())ies"
    }

    public static var resource: GroupVersionResource {
        GroupVersionResource(group: Self.group, version: Self.version, resource: Self.plural)
    }

    public static var groupVersionKind: GroupVersionKind {
        GroupVersionKind(group: Self.group, version: Self.version, kind: Self.kind)
    }

    /// Decodes the object with its `Codable` conformance, and remembers the fields that it has no property for.
    /// - Throws: ``ObjectCodingError`` if the message is of another kind, or a field does not fit its property.
    public init(decoding message: Message) throws(ObjectCodingError) {
        guard var object = message.unstructured, message.objectKind.groupKind == Self.groupVersionKind.groupKind else {
            throw ObjectCodingError(message, reason: "it is not a \(Self.groupVersionKind.groupKind)")
        }
        // The metadata are decoded already, and are often the larger part.
        var metadata = object.metadata
        object.metadata = MetaV1.ObjectMeta()
        do {
            self = try CodableJSON.decode(Self.self, from: object.json())
        } catch {
            throw ObjectCodingError(message, reason: CodableJSON.reason(for: error))
        }
        metadata.origin = ObjectOrigin(object, readAs: Self.self)
        self.metadata = metadata
    }

    /// Encodes the object with its `Codable` conformance, and restores the fields that it has no property for.
    /// - Throws: ``ObjectCodingError`` if a property has no JSON form, as an infinite number has none.
    public func encoded() throws(ObjectCodingError) -> Message {
        var object = Unstructured.Object {
            $0.apiVersion = Self.groupVersionKind.apiVersion
            $0.kind = Self.kind
        }
        let fields = try self.fields()
        if let original = self.metadata.origin.object(readAs: Self.self) {
            object = original
            let known = try Self(decoding: original.underlying).fields()
            for name in TextSet(known.keys + fields.keys) where fields[name] != known[name] {
                object[member: name] = fields[name]?.restoringFields(of: original[member: name], unknownTo: known[name])
            }
        } else {
            for field in fields { object[member: field.key] = field.value }
        }
        object.metadata = self.metadata
        return object.underlying
    }

    /// Returns the JSON of the properties beside the kind and the metadata.
    private func fields() throws(ObjectCodingError) -> JSONObject {
        var bare = self
        bare.metadata = MetaV1.ObjectMeta()
        do {
            let members = try CodableJSON.encode(bare).object ?? [:]
            return JSONObject(distinct: members.filter { !DynamicObject.isTyped($0.key) })
        } catch {
            throw ObjectCodingError(kind: Self.kind, metadata: self.metadata, reason: CodableJSON.reason(for: error))
        }
    }
}
