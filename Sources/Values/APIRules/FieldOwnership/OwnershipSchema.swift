package import Documents

/// A value's schema for field ownership; built-in kinds and custom resources each implement it.
package protocol OwnershipSchema: Sendable {
    /// The granularity of ownership within the value.
    var structure: FieldStructure { get }
    /// The schema of a member of an object; nil where the object may not have it.
    func member(_ name: String) -> Self?
    /// True if the member is a declared struct field, as opposed to a map key.
    func declares(_ name: String) -> Bool
    /// The schema of a list's elements.
    var element: Self? { get }
    /// Returns the default of a key member, for list elements that omit it.
    func keyDefault(_ name: String) -> JSONValue?
}

extension OwnershipSchema {
    /// Returns a value's structure. If the schema does not describe it, the value's own type decides.
    func structure(of value: JSONValue) -> FieldStructure {
        let structure = self.structure
        guard case .free = structure else { return structure }
        switch value {
        case .object, .null: return .members
        case .bool, .integer, .double, .string, .array: return .whole(.any)
        }
    }
}
