internal import APIRules
internal import CEL

/// Evaluates expressions of a policy that share the values of its variables and a cost budget.
struct PolicyRun {
    /// An error evaluating an expression.
    struct EvaluationError: Error {
        var text: String
    }

    private let input: ExpressionInput
    private let variables: PolicyVariables
    private var budget = ExpressionBudget(CELProgram.objectCostLimit)

    init(policy: CompiledPolicy<some AdmissionPolicy>, input: ExpressionInput) {
        self.variables = PolicyVariables(policy.variables, input: input.values)
        self.input = policy.variables.isEmpty ? input : input.adding("variables", .object(self.variables))
    }

    /// - Throws: `ExpressionBudget.Spent`, or an error that aborts the request.
    mutating func value(_ expression: PolicyExpression) async throws -> Result<CELValue, EvaluationError> {
        switch expression.program {
        case .failure(let error): return .failure(EvaluationError(text: "compilation error: \(error.text)"))
        case .success(let program):
            let outcome = try await self.input.evaluate(program)
            try self.budget.spend(self.variables.takeCost())
            try self.budget.spend(outcome.cost)
            return outcome.result.mapError {
                EvaluationError(text: "expression '\(expression.text)' resulted in error: \($0)")
            }
        }
    }
}
