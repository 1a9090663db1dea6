/// The CEL environment: the typed variables and the functions available to an expression.
package struct CELEnvironment: Sendable {
    /// The types of the variables, by name.
    package var variables: [String: CELType]
    /// Returns the type that `Name{field: value}` constructs; nil if expressions cannot construct one of that name.
    package var recordType: @Sendable (String) -> CELObjectType? = { _ in nil }
    private(set) var declarations: CELDeclarations
    private(set) var functions: [String: CELLibrary.Function]

    /// Creates an environment with the standard language, cel-go's and Kubernetes' libraries, and `libraries`.
    package init(variables: [String: CELType] = [:], libraries: [CELLibrary] = []) {
        self.variables = variables
        self.declarations = .standard
        self.functions = [:]
        for library in libraries {
            self.declarations.add(library.declarations)
            self.functions.merge(library.functions) { $1 }
        }
    }

    /// Returns this environment with additional variables.
    package func adding(_ variables: [String: CELType]) -> CELEnvironment {
        var environment = self
        environment.variables.merge(variables) { $1 }
        return environment
    }
}
