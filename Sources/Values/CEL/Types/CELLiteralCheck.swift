/// Finds literal arguments that would make a call fail at every evaluation, and precompiles literal regular
/// expressions.
struct CELLiteralCheck {
    let source: [Unicode.Scalar]
    private(set) var regexes: [String: LinearRegex] = [:]
    private(set) var issues: [(offset: Int, issue: CELSyntaxError)] = []
    /// The first error that evaluating a constant gave.
    private(set) var firstError: String?

    mutating func check(_ expression: CELExpression) {
        if case .call(let name, let target, let arguments) = expression.kind {
            self.checkCall(name, on: target, arguments: arguments)
        }
        for part in expression.parts { self.check(part) }
        if case .failure(let error)? = expression.constant { self.firstError = self.firstError ?? error.description }
        if case .index(_, let index, _) = expression.kind, self.firstError == nil {
            switch index.constant {
            case .success(.bytes)?: self.firstError = "invalid qualifier type: types.Bytes"
            case .success(.null)?: self.firstError = "invalid qualifier type: types.Null"
            default: break
            }
        }
    }

    private mutating func checkCall(_ name: String, on target: CELExpression?, arguments: [CELExpression]) {
        guard let first = arguments.first else { return }
        if ["matches", "find", "findAll"].contains(name) {
            let pattern = target == nil ? arguments[arguments.count - 1] : first
            guard case .literal(.string(let text)) = pattern.kind else { return }
            do throws(RegexSyntaxError) {
                self.regexes[text] = try LinearRegex(text)
            } catch {
                self.firstError = self.firstError ?? error.description
                if name == "matches", target != nil { self.refuse(first, of: name) }
            }
        } else if name == "duration" || name == "timestamp", case .literal(let value) = first.kind {
            if (try? CELConversions.call(name, value)) == nil { self.refuse(first, of: name) }
        }
    }

    private mutating func refuse(_ argument: CELExpression, of name: String) {
        guard self.issues.count < CELProgram.issuesMax else { return }
        let offset = argument.offset
        self.issues.append((offset, CELSyntaxError("invalid \(name) argument", at: offset, in: self.source)))
    }
}

extension CELExpression {
    /// The value of a literal, or of a conversion of a constant, which cel-go computes before any evaluation.
    fileprivate var constant: Result<CELValue, CELEvaluationError>? {
        switch self.kind {
        case .literal(let value): return .success(value)
        case .call(let name, nil, let arguments) where arguments.count == 1:
            guard Self.conversions.contains(name), case .success(let value)? = arguments[0].constant else { return nil }
            return Result { () throws(CELEvaluationError) in try CELOperators.call(name, [value]) }
        default: return nil
        }
    }

    /// The direct subexpressions.
    var parts: [CELExpression] {
        switch self.kind {
        case .literal, .name: []
        case .select(let operand, _, _), .has(let operand, _): [operand]
        case .index(let operand, let index, _): [operand, index]
        case .call(_, let target, let arguments): (target.map { [$0] } ?? []) + arguments
        case .all(let parts), .any(let parts): parts
        case .conditional(let condition, let first, let second): [condition, first, second]
        case .list(let entries), .map(let entries): entries.flatMap { [$0.key, $0.value].compactMap { $0 } }
        case .record(_, let entries): entries.map(\.value)
        case .bind(_, let value, let body): [value, body]
        case .comprehension(let comprehension):
            [comprehension.range] + [comprehension.predicate, comprehension.transform].compactMap { $0 }
        case .optionalMap(let target, _, let body, _): [target, body]
        }
    }
}
