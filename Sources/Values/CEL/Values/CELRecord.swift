/// The value of an expression of the form `Name{field: value}`.
package struct CELRecord: CELObject {
    package let typeName: String
    /// The fields that are set, in the order in which they were written.
    package let fields: CELMap

    package func field(_ name: String) -> CELValue? { self.fields[key: .string(name)] }

    package func equals(_ other: any CELObject) -> Bool {
        guard let other = other as? CELRecord else { return false }
        return other.typeName == self.typeName && CELValue.map(other.fields) == .map(self.fields)
    }
}
