/// An error for an object that does not fit its Swift type, or for a value that has no JSON form.
public struct ObjectCodingError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The object's kind.
    public let kind: String
    /// The object's metadata, which is readable even if the rest is not.
    public let metadata: MetaV1.ObjectMeta
    /// The field and its problem: `spec.replicas: required value is missing`.
    public let reason: String

    /// The kind, the name and the reason.
    public var description: String {
        let name = [self.metadata.namespace, self.metadata.name].filter { !$0.isEmpty }.joined(separator: "/")
        return "\(self.kind) \"\(name)\": \(self.reason)"
    }
}

extension ObjectCodingError {
    /// Describes the problem of an object.
    package init(_ object: Message, reason: String) {
        self.init(kind: object.objectKind.kind, metadata: ObjectMetadata.of(object), reason: reason)
    }
}
