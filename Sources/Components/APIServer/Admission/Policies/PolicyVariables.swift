internal import APIRules
internal import CEL
internal import Synchronization

/// The variable `variables` of a policy's expressions: each is evaluated when it is first asked for, once.
final class PolicyVariables: CELObject {
    /// A variable by its name, or why it cannot be compiled.
    typealias Programs = [String: Result<CELProgram, AdmissionCompiler.CompileError>]

    private struct State {
        var values: [String: Result<CELValue, CELEvaluationError>] = [:]
        /// The variables being evaluated, tracked so that one that refers to itself does not recurse.
        var begun: Set<String> = []
        var cost: UInt64 = 0
    }

    private let programs: Programs
    private let input: [String: CELValue]
    private let state = Mutex(State())

    init(_ programs: Programs, input: [String: CELValue]) {
        self.programs = programs
        self.input = input
    }

    var typeName: String { "kubernetes.variables" }

    func field(_ name: String) throws(CELEvaluationError) -> CELValue? {
        guard let program = self.programs[name] else { return nil }
        if let known = self.state.withLock({ $0.values[name] }) { return try known.get() }
        guard self.state.withLock({ $0.begun.insert(name).inserted }) else {
            throw .message("composited variable \(GoSyntax.quoted(name)) refers to itself")
        }
        let result = self.evaluate(name, program)
        self.state.withLock { _ = $0.begun.remove(name) }
        if result == .failure(.suspended) { throw .suspended }
        self.state.withLock { $0.values[name] = result }
        return try result.get()
    }

    private func evaluate(
        _ name: String,
        _ program: Result<CELProgram, AdmissionCompiler.CompileError>
    ) -> Result<CELValue, CELEvaluationError> {
        switch program {
        case .failure(let error):
            return .failure(.message("composited variable \(GoSyntax.quoted(name)) fails to compile: \(error.text)"))
        case .success(let program):
            // A variable sees those before it through the same value.
            let outcome = program.evaluate(self.input.merging(["variables": .object(self)]) { $1 })
            self.state.withLock { $0.cost += outcome.cost }
            return outcome.result.mapError { error in
                guard error != .suspended else { return error }
                return .message("composited variable \(GoSyntax.quoted(name)) fails to evaluate: \(error)")
            }
        }
    }

    /// Returns the CEL cost accumulated since the last call.
    func takeCost() -> UInt64 {
        self.state.withLock { state in
            defer { state.cost = 0 }
            return state.cost
        }
    }
}
