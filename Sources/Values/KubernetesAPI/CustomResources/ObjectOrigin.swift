/// The object from which a `CustomResource` was decoded, kept for the fields that its type does not declare.
///
/// It is part of `ObjectMeta`, the one property that every such type has. It does not count in comparisons, and is
/// dropped when the metadata are assigned to a built-in object.
struct ObjectOrigin: Hashable, Sendable {
    /// A class, so that the metadata of all other objects grow by only one word.
    private final class Storage: Sendable {
        let object: Unstructured.Object
        let type: ObjectIdentifier

        init(object: Unstructured.Object, type: ObjectIdentifier) {
            self.object = object
            self.type = type
        }
    }

    private var storage: Storage?

    init() {}

    init(_ object: Unstructured.Object, readAs type: Any.Type) {
        self.storage = Storage(object: object, type: ObjectIdentifier(type))
    }

    /// Returns the object; nil if the metadata are new, or were copied from an object of another type.
    func object(readAs type: Any.Type) -> Unstructured.Object? {
        self.storage?.type == ObjectIdentifier(type) ? self.storage?.object : nil
    }

    static func == (left: Self, right: Self) -> Bool { true }
    func hash(into hasher: inout Hasher) {}
}
