/// A CEL compilation error, listing all issues in the expression.
package struct CELCompileError: Error, Equatable, CustomStringConvertible {
    /// The issues in source order; never empty.
    package var issues: [CELSyntaxError]

    /// The form in which cel-go, and so Kubernetes, shows them.
    package var description: String { self.issues.map(\.description).joined(separator: "\n") }
}
