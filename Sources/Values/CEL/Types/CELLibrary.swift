/// Functions that an environment adds to the language: their declarations, and the implementations of those without a
/// target. Methods are implemented by the values that they are called on.
package struct CELLibrary: Sendable {
    package typealias Function = @Sendable ([CELValue]) throws(CELEvaluationError) -> CELValue

    /// Enables the macro `cel.bind(name, value, body)`.
    package static let bindings = CELLibrary(declarations: "cel.bind(A, A, B) B")

    /// The declarations, in the text format of `CELDeclarations`.
    package let declarations: String
    /// The implementations by name. Each is called only with values of the declared types.
    package let functions: [String: Function]

    package init(declarations: String, functions: [String: Function] = [:]) {
        self.declarations = declarations
        self.functions = functions
    }
}
