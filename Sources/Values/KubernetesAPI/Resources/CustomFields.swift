/// The part of a CRD version that the registry and field selectors need. `CustomKind` in APIRules implements it, and
/// adds the schema and its rules.
package protocol CustomFields: AnyObject, Sendable {
    /// True if the version has a `status` subresource.
    var hasStatus: Bool { get }
    /// The version that is stored.
    var storageVersion: String { get }
    /// The paths of the fields that field selectors may use, besides those of the metadata.
    var selectableFields: [String: [String]] { get }

    /// Returns a field's value as field selectors compare it.
    func text(ofField field: String, in object: Unstructured.Object) -> String
}

/// A `CustomFields` that is compared by identity, since a new one is made whenever the CRD changes.
package struct AnyCustomFields: Hashable, Sendable {
    /// The wrapped object.
    package let base: any CustomFields

    package static func == (left: Self, right: Self) -> Bool { left.base === right.base }
    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self.base)) }
}
