internal import APIRules
internal import CEL

/// An expression of a policy. One that does not compile fails when it is evaluated, subject to the failure policy.
struct PolicyExpression: Sendable {
    let text: String
    let program: Result<CELProgram, AdmissionCompiler.Fault>

    init(_ text: String, _ compile: (String) throws(AdmissionCompiler.Fault) -> CELProgram) {
        self.text = text
        self.program = Result { () throws(AdmissionCompiler.Fault) in try compile(text) }
    }
}
