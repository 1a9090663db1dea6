/// The reasons why an expression cannot be compiled.
package struct CELCompileError: Error, Equatable, CustomStringConvertible {
    /// The errors, in the order of their positions.
    package var issues: [CELSyntaxError]
    /// The error of a constant part of a well-typed expression, such as `int('x')`. It has no position.
    package var constantError: String?

    /// The errors in cel-go's format.
    package var description: String { self.constantError ?? self.issues.map(\.description).joined(separator: "\n") }

    /// The errors behind the name of the step that failed, as Kubernetes reports them.
    package var report: String {
        "\(self.constantError == nil ? "compilation" : "program instantiation") failed: \(self)"
    }
}
