package import CEL

/// Compiles the expressions of one policy, or of the match conditions of one webhook.
package struct AdmissionCompiler: Sendable {
    /// A CEL compilation error, in Kubernetes' wording.
    package struct CompileError: Error, Equatable {
        package var text: String
        /// The compiler's own error text; nil if the expression compiled.
        package var diagnostics: String?
    }

    private let environment: CELEnvironment
    /// The environment for message expressions, which may not use the authorizer.
    private let messageEnvironment: CELEnvironment
    /// The types of the policy's variables compiled so far.
    private var variables: [String: CELType]?

    /// - Parameter hasVariables: whether the policy has variables.
    package init(object: CELType = .dyn, params: CELType? = nil, hasVariables: Bool = false) {
        self.environment = .admission(object: object, params: params)
        self.messageEnvironment = .admission(object: object, params: params, hasAuthorizer: false)
        self.variables = hasVariables ? [:] : nil
    }

    /// Prepares to compile a policy. Its variables are not declared yet.
    package init(for spec: some AdmissionPolicySpec) {
        self.init(params: spec.paramKind == nil ? nil : .dyn, hasVariables: !spec.variables.isEmpty)
    }

    /// Compiles a match condition or a validation, which must return a Boolean.
    package func condition(_ text: String) throws(CompileError) -> CELProgram {
        try self.compile(text, environment: self.environment, results: [.bool])
    }

    /// Compiles a message expression, which must return a string.
    package func message(_ text: String) throws(CompileError) -> CELProgram {
        try self.compile(text, environment: self.messageEnvironment, results: [.string])
    }

    /// Compiles an audit annotation, which must return a string or null.
    package func annotation(_ text: String) throws(CompileError) -> CELProgram {
        try self.compile(text, environment: self.environment, results: [.string, .null])
    }

    /// Compiles a mutation that returns a partial object.
    package func applyConfiguration(_ text: String) throws(CompileError) -> CELProgram {
        try self.compile(text, environment: self.environment.mutating, results: [.object(CELObjectType("Object", [:]))])
    }

    /// Compiles a mutation that returns the operations of a JSON patch.
    package func jsonPatch(_ text: String) throws(CompileError) -> CELProgram {
        try self.compile(
            text,
            environment: self.environment.mutating,
            results: [.list(.object(PolicyPatch.operationType))]
        )
    }

    /// Compiles an expression of any result type.
    package func any(_ text: String) throws(CompileError) -> CELProgram {
        try self.compile(text, environment: self.environment, results: [])
    }

    /// Compiles a variable and declares it for later expressions. If it fails to compile, it is still declared, as
    /// `dyn`.
    package mutating func variable(_ name: String, _ text: String) throws(CompileError) -> CELProgram {
        do throws(CompileError) {
            let program = try self.any(text)
            self.variables?[name] = program.type
            return program
        } catch {
            self.variables?[name] = .dyn
            throw error
        }
    }

    private func compile(
        _ text: String,
        environment: CELEnvironment,
        results: [CELType]
    ) throws(CompileError) -> CELProgram {
        var environment = environment
        if let variables {
            environment.variables["variables"] = .object(CELObjectType("kubernetes.variables", variables))
        }
        let program: CELProgram
        do throws(CELCompileError) {
            program = try CELProgram(text, environment: environment)
        } catch {
            throw CompileError(text: "compilation failed: \(error)", diagnostics: error.description)
        }
        guard !results.isEmpty, !results.contains(program.type) else { return program }
        let wanted =
            results.count == 1 ? "\(results[0])" : "one of [\(results.map(\.description).joined(separator: " "))]"
        throw CompileError(text: "must evaluate to \(wanted) but got \(program.type)")
    }
}
