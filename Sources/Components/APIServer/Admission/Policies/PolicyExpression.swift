internal import APIRules
internal import CEL

/// An expression of a policy. One that does not compile fails when it is evaluated, subject to the failure policy.
struct PolicyExpression: Sendable {
    let text: String
    let program: Result<CELProgram, AdmissionCompiler.CompileError>

    init(_ text: String, _ compile: (String) throws(AdmissionCompiler.CompileError) -> CELProgram) {
        self.text = text
        self.program = Result { () throws(AdmissionCompiler.CompileError) in try compile(text) }
    }
}
