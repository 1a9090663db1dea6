/// The place of a field in an object, as error messages name it: `spec.containers[0].name`.
package struct FieldPath: Hashable, Sendable, ExpressibleByStringLiteral {
    /// The number of levels that `enclosing` lists; built-in kinds have far fewer.
    private static let enclosingMax = 32

    /// Validation makes a path for every field and shows hardly any, so the text is put together only on demand.
    private enum Steps: Sendable {
        case root
        indirect case child(Steps, String)
        indirect case index(Steps, Int)
        indirect case key(Steps, String)

        func write(to text: inout String) {
            switch self {
            case .root: break
            case .child(let parent, let name):
                parent.write(to: &text)
                text += text.isEmpty ? name : "." + name
            case .index(let parent, let index):
                parent.write(to: &text)
                text += "[\(index)]"
            case .key(let parent, let key):
                parent.write(to: &text)
                text += "[\(key)]"
            }
        }
    }

    /// The number of steps at which they are joined, so that the text of a deep path costs little more than a copy.
    private static let stepsMax = 16

    private var steps: Steps
    private var stepCount = 0

    /// The path as text; empty for the root.
    package var text: String {
        var text = ""
        self.steps.write(to: &text)
        return text
    }

    /// Creates the root path, which is the object itself.
    package init() { self.steps = .root }

    /// Creates a path from its text.
    package init(_ text: String) { self.steps = .child(.root, text) }

    /// Creates a path from its text.
    package init(stringLiteral text: String) { self.init(text) }

    private func extended(to steps: Steps) -> FieldPath {
        var path = FieldPath()
        path.steps = steps
        path.stepCount = self.stepCount + 1
        return path.stepCount < Self.stepsMax ? path : FieldPath(path.text)
    }

    /// A field of the object at this place.
    package func child(_ name: String) -> FieldPath { self.extended(to: .child(self.steps, name)) }

    /// An element of the list at this place.
    package func index(_ index: Int) -> FieldPath { self.extended(to: .index(self.steps, index)) }

    /// An entry of the map at this place, or a list's element by its key.
    package func key(_ key: String) -> FieldPath { self.extended(to: .key(self.steps, key)) }

    package static func == (left: FieldPath, right: FieldPath) -> Bool { left.text == right.text }
    package func hash(into hasher: inout Hasher) { hasher.combine(self.text) }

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
