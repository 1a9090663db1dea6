package import Documents

/// A value with its schema, for the field ownership algorithms: a message, or JSON of any kind.
package protocol OwnershipTree: Sendable {
    var structure: FieldStructure { get }
    func isEqual(to other: Self) -> Bool
    /// The members of an object, sorted by the bytes of their names; empty for null.
    var members: [OwnershipMember<Self>] { get }
    /// One of `members`.
    func member(_ name: String) -> Self?
    /// The elements of a list; empty for null.
    var elements: [Self] { get }
    /// The scalar as JSON; nil if the value is not a scalar.
    var scalar: JSONValue? { get }
    /// Returns the default of a key member, for list elements that omit it.
    func keyDefault(_ name: String) -> JSONValue?
}

/// A member of an object with its name.
package struct OwnershipMember<Tree: OwnershipTree>: Sendable {
    package var name: String
    package var value: Tree

    package init(name: String, value: Tree) {
        self.name = name
        self.value = value
    }
}

extension OwnershipTree {
    /// Returns the path element for each of this list's elements.
    /// - Returns: nil if an element has none, because it omits a key or is not an object.
    func steps(to elements: [Self]) -> [FieldPathElement]? {
        guard !elements.isEmpty else { return [] }
        switch self.structure {
        case .set:
            let values = elements.compactMap(\.scalar)
            return values.count == elements.count ? values.map { .value($0) } : nil
        case .keyed(let names):
            var steps: [FieldPathElement] = []
            steps.reserveCapacity(elements.count)
            for element in elements {
                guard let keys = self.keys(names, of: element) else { return nil }
                steps.append(.keyed(keys))
            }
            return steps
        case .members, .whole, .free: return elements.indices.map { .index($0) }
        }
    }

    private func keys(_ names: [String], of element: Self) -> [FieldPathElement.Key]? {
        var keys: [FieldPathElement.Key] = []
        keys.reserveCapacity(names.count)
        for name in names {
            guard let value = element.member(name)?.scalar ?? self.keyDefault(name) else { continue }
            keys.append(FieldPathElement.Key(name: name, value: value))
        }
        // An object may leave out some of its keys, but not all.
        return keys.count == names.count || (!keys.isEmpty && !element.members.isEmpty) ? keys : nil
    }
}
