/// A compiled expression, which may be evaluated many times.
///
/// The engine knows nothing about its caller, which binds variables to values by name.
package struct CELProgram: Sendable {
    /// Expressions longer than this are refused: cel-go's limit, in code points.
    package static let maximumLength = 100_000
    /// The cost limit of one evaluation in Kubernetes: `PerCallLimit` of `k8s.io/apiserver/pkg/apis/cel`.
    package static let callCostLimit: UInt64 = 1_000_000
    /// The cost budget for all rules of one object: `RuntimeCELCostBudget`.
    package static let objectCostLimit: UInt64 = 10_000_000
    /// The cost budget for the match conditions of one webhook or policy: `RuntimeCELCostBudgetMatchConditions`.
    package static let matchCostLimit: UInt64 = 2_500_000
    /// The maximum number of issues reported for one expression.
    static let issuesMax = 100

    /// The expression's text.
    package let text: String
    /// The result type.
    package let type: CELType
    let expression: CELExpression
    /// The expression to evaluate. Estimates use the expression as it was written.
    private let folded: CELExpression
    let functions: [String: CELLibrary.Function]
    let regexes: [String: LinearRegex]

    /// Parses an expression and type-checks it against the environment's declarations.
    package init(_ text: String, environment: CELEnvironment) throws(CELCompileError) {
        let source = Array(text.unicodeScalars)
        guard source.count <= Self.maximumLength else {
            let message = "expression code point size exceeds limit: size: \(source.count), limit \(Self.maximumLength)"
            throw CELCompileError(issues: [CELSyntaxError(message, at: 0, in: Array(source.prefix(80)))])
        }
        do throws(CELSyntaxError) {
            var parser = CELParser(source, environment.declarations)
            self.expression = try parser.parse()
        } catch {
            throw CELCompileError(issues: [error])
        }
        var checker = CELTypeChecker(source: source, environment: environment)
        self.text = text
        self.type = checker.result(self.expression)
        try Self.refuse(checker.issues)
        var literals = CELLiteralCheck(source: source)
        literals.check(self.expression)
        try Self.refuse(literals.issues)
        if let firstError = literals.firstError { throw CELCompileError(issues: [], constantError: firstError) }
        self.folded = self.expression.folded
        self.regexes = literals.regexes
        self.functions = environment.functions
    }

    private static func refuse(_ issues: [(offset: Int, issue: CELSyntaxError)]) throws(CELCompileError) {
        guard !issues.isEmpty else { return }
        let ordered = issues.enumerated().sorted { ($0.element.offset, $0.offset) < ($1.element.offset, $1.offset) }
        throw CELCompileError(issues: ordered.prefix(Self.issuesMax).map(\.element.issue))
    }

    /// True if the expression refers to a variable of this name.
    package func uses(_ variable: String) -> Bool {
        var rest = [self.expression]
        while let next = rest.popLast() {
            if case .name(variable) = next.kind { return true }
            rest += next.parts
        }
        return false
    }

    /// The estimated worst-case cost of an evaluation.
    /// - Parameters:
    ///   - environment: the one that the expression was compiled in.
    ///   - bounds: how large the values of all variables may be.
    package func estimatedCost(in environment: CELEnvironment, bounds: CELBounds) -> UInt64 {
        var estimator = CELCostEstimator(environment: environment, root: bounds)
        return estimator.estimate(self.expression).cost
    }

    /// Evaluates with these variables, spending no more than the limit.
    package func evaluate(_ variables: [String: CELValue], costLimit: UInt64 = Self.callCostLimit) -> CELOutcome {
        var evaluator = CELEvaluator(program: self, variables: variables, costLimit: costLimit)
        let expression = self.folded
        let result = Result { () throws(CELEvaluationError) in try evaluator.evaluate(expression) }
        return CELOutcome(result: result, cost: evaluator.cost)
    }
}
