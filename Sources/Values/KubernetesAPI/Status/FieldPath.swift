/// The place of a field in an object, as error messages name it: `spec.containers[0].name`.
package struct FieldPath: Hashable, Sendable, ExpressibleByStringLiteral {
    /// The number of levels that `enclosing` lists; built-in kinds have far fewer.
    private static let enclosingMax = 32

    /// The path as text; empty for the root.
    private var text: String

    /// Creates the root path, which is the object itself.
    package init() {
        self.text = ""
    }

    /// Creates a path from its text.
    package init(_ text: String) {
        self.text = text
    }

    /// Creates a path from its text.
    package init(stringLiteral text: String) {
        self.text = text
    }

    /// A field of the object at this place.
    package func child(_ name: String) -> FieldPath {
        FieldPath(self.text.isEmpty ? name : "\(self.text).\(name)")
    }

    /// An element of the list at this place.
    package func index(_ index: Int) -> FieldPath { FieldPath("\(self.text)[\(index)]") }

    /// An entry of the map at this place, or a list's element by its key.
    package func key(_ key: String) -> FieldPath { FieldPath("\(self.text)[\(key)]") }

    /// This path and all its ancestors, except the root.
    package var enclosing: [FieldPath] {
        let bytes = self.text.utf8
        // The number is limited because a map key may have any number of dots, and each ancestor is a new string.
        let ends = bytes.indices.lazy.filter { ".[".utf8.contains(bytes[$0]) }.prefix(Self.enclosingMax)
        return Array(ends).map { FieldPath(String(decoding: bytes[..<$0], as: UTF8.self)) } + [self]
    }

    /// True for the root path: the object itself.
    package var isRoot: Bool { self.text.isEmpty }
}

extension FieldPath: CustomStringConvertible {
    package var description: String { self.text.isEmpty ? "<nil>" : self.text }
}
