extension CELEvaluator {
    /// Evaluates a call: evaluates the arguments, charges the cost for their sizes, and returns the result.
    mutating func call(
        _ name: String,
        on target: CELExpression?,
        arguments expressions: [CELExpression]
    ) throws(CELEvaluationError) -> CELValue {
        var arguments: [CELValue] = []
        if let target { arguments.append(try self.evaluate(target)) }
        // `a.or(b)` and `a.orValue(b)` cost nothing of their own, and evaluate `b` only if `a` is empty.
        if name == "or" || name == "orValue", case .optional(let held)? = arguments.first, let other = expressions.first
        {
            guard let held else { return try self.evaluate(other) }
            return name == "or" ? .optional(held) : held
        }
        for expression in expressions { arguments.append(try self.evaluate(expression)) }
        // The hidden cost comes first, because it refuses values that are too large even to be measured.
        let left = self.costLimit - self.cost
        try self.spend(CELCosts.hiddenCost(of: name, isMethod: target != nil, arguments, left: left))
        try self.spend(CELCosts.cost(of: name, isMethod: target != nil, arguments))
        let value = try self.value(of: name, isMethod: target != nil, arguments)
        if name == "join" { try self.spend(CELCosts.tenths(UInt64(value.size), times: 2)) }
        return value
    }

    private mutating func value(
        of name: String,
        isMethod: Bool,
        _ arguments: [CELValue]
    ) throws(CELEvaluationError) -> CELValue {
        if ["matches", "find", "findAll"].contains(name) {
            var matching = CELMatching(regexes: self.program.regexes)
            let value = try matching.call(name, arguments)
            // A short pattern with counted repetitions can compile to a long program.
            try self.spend(CELCosts.hiddenCost(ofSteps: UInt64(matching.steps / 10)))
            return value
        }
        if isMethod, let first = arguments.first {
            return try CELMethods.call(name, on: first, arguments: Array(arguments.dropFirst()))
        }
        if let function = self.program.functions[name] { return try function(arguments) }
        return try CELOperators.call(name, arguments)
    }
}

/// Functions that take a regular expression.
private struct CELMatching {
    /// The precompiled regular expressions for the program's literal patterns.
    let regexes: [String: LinearRegex]
    /// The steps that the search took.
    var steps = 0

    mutating func call(_ name: String, _ arguments: [CELValue]) throws(CELEvaluationError) -> CELValue {
        guard arguments.count > 1, case .string(let text) = arguments[0], case .string(let pattern) = arguments[1]
        else { throw .noSuchOverload }
        let regex = try self.regex(pattern)
        switch (name, arguments.count) {
        case ("matches", 2):
            guard let isFound = regex.isFound(in: text, steps: &self.steps) else { throw .costLimitExceeded }
            return .bool(isFound)
        case ("find", 2):
            guard let found = regex.all(in: text, limit: 1, steps: &self.steps) else { throw .costLimitExceeded }
            return .string(found.first ?? "")
        case ("findAll", 2), ("findAll", 3):
            var limit = -1
            if arguments.count == 3 {
                guard case .int(let count) = arguments[2] else { throw .noSuchOverload }
                limit = Int(count)
            }
            guard let found = regex.all(in: text, limit: limit, steps: &self.steps) else { throw .costLimitExceeded }
            return .list(found.map { .string($0) })
        default: throw .noSuchOverload
        }
    }

    private func regex(_ pattern: String) throws(CELEvaluationError) -> LinearRegex {
        if let regex = self.regexes[pattern] { return regex }
        do throws(RegexSyntaxError) {
            return try LinearRegex(pattern)
        } catch {
            throw .message(error.description)
        }
    }
}
