/// Infers the type of each part of an expression and reports errors: unknown names, calls without a matching overload,
/// and fields that a record does not have.
struct CELTypeChecker {
    let source: [Unicode.Scalar]
    let environment: CELEnvironment
    private(set) var issues: [(offset: Int, issue: CELSyntaxError)] = []
    /// The variables of the enclosing macros, innermost last.
    private var scopes: [[String: CELType]] = []
    let bindings = CELTypeBindings()
    private var parameterCount = 0
    /// The overloads that matched the latest call.
    private(set) var matches: [CELOverload] = []
    /// The elements of each list literal, and the keys and the values of each map literal.
    var aggregates: [(elements: [(type: CELType, offset: Int)], isMap: Bool)] = []

    init(source: [Unicode.Scalar], environment: CELEnvironment) {
        self.source = source
        self.environment = environment
    }

    /// The type of a whole expression.
    mutating func result(_ expression: CELExpression) -> CELType {
        let type = self.check(expression)
        if self.issues.isEmpty { self.checkAggregates() }
        let result = self.bindings.substitute(type, isFinal: true)
        return self.bindings.isExhausted ? self.fail("expression is too complex to type check", 0) : result
    }

    mutating func check(_ expression: CELExpression) -> CELType {
        switch expression.kind {
        case .literal(let value): return Self.type(of: value)
        case .name(let name): return self.variable(name, expression.offset)
        case .select(let operand, let field, let isOptional):
            return self.select(operand, field: field, isOptional: isOptional, at: expression.offset)
        case .has(let operand, let field):
            _ = self.select(operand, field: field, isOptional: false, at: expression.offset)
            return .bool
        case .index(let operand, let index, let isOptional):
            let types = [self.check(operand), self.check(index)]
            return self.resolve(isOptional ? "_[?_]" : "_[_]", types: types, isMethod: false, at: expression.offset)
        case .call(let name, let target, let arguments):
            return self.call(name, on: target, arguments: arguments, at: expression.offset)
        case .all(let parts), .any(let parts): return self.junction(parts)
        case .conditional(let condition, let first, let second):
            let types = [self.check(condition), self.check(first), self.check(second)]
            return self.resolve("_?_:_", types: types, isMethod: false, at: expression.offset)
        case .list(let entries): return .list(self.join(entries.map { ($0.value, $0.isOptional) }))
        case .map(let entries): return self.map(entries)
        case .record(let name, let entries): return self.record(name, entries: entries, at: expression.offset)
        case .bind(let name, let value, let body):
            let type = self.check(value)
            return self.check(body, with: [name: type])
        case .comprehension(let comprehension): return self.comprehend(comprehension, expression.offset)
        case .optionalMap(let target, let name, let body, let isFlat):
            return self.optionalMap(target, name: name, body: body, isFlat: isFlat, at: expression.offset)
        }
    }

    private static func type(of value: CELValue) -> CELType {
        switch value {
        case .null: .null
        case .bool: .bool
        case .int: .int
        case .uint: .uint
        case .double: .double
        case .string: .string
        case .bytes: .bytes
        default: .dyn
        }
    }

    private mutating func variable(_ name: String, _ offset: Int) -> CELType {
        if let type = self.scopes.last(where: { $0[name] != nil })?[name] { return type }
        if let type = self.environment.variables[name] { return type }
        if let type = CELFunctions.types[name] { return .type(type) }
        return self.fail("undeclared reference to '\(name)' (in container '')", offset)
    }

    private mutating func select(
        _ operand: CELExpression,
        field: String,
        isOptional: Bool,
        at offset: Int
    ) -> CELType {
        let type = self.check(operand)
        return self.field(field, of: type, isOptional: isOptional, offset)
    }

    /// The result type of selecting a field from a type.
    mutating func field(_ field: String, of type: CELType, isOptional: Bool, _ offset: Int) -> CELType {
        let type = self.bindings.substitute(type)
        if case .optional(let inner) = type {
            return .optional(self.field(field, of: self.bindings.substitute(inner), offset))
        }
        let found = self.field(field, of: type, offset)
        return isOptional ? .optional(found) : found
    }

    private mutating func field(_ name: String, of type: CELType, _ offset: Int) -> CELType {
        switch type {
        case .dyn, .error, .parameter: return .dyn
        case .map(_, let value): return value
        case .object(let record):
            return record.field(name) ?? self.fail("undefined field '\(name)'", offset)
        default:
            return self.fail("type '\(type.shown)' does not support field selection", offset)
        }
    }

    private mutating func call(
        _ name: String,
        on target: CELExpression?,
        arguments: [CELExpression],
        at offset: Int
    ) -> CELType {
        let before = self.aggregates.count
        let types = ([target].compactMap(\.self) + arguments).map { self.check($0) }
        if name == "format" {
            if case .literal(.string(let text))? = target?.kind, case .list? = arguments.last?.kind {
                self.checkFormat(text, values: self.aggregates.last?.elements ?? [], at: offset)
            }
            // The values to format may differ in type.
            self.aggregates.removeSubrange(before...)
        }
        return self.resolve(name, types: types, isMethod: target != nil, at: offset)
    }

    /// Reports the first clause of a literal format that does not fit its value.
    private mutating func checkFormat(_ text: String, values: [(type: CELType, offset: Int)], at offset: Int) {
        var place = offset
        var used = 0
        let bindings = self.bindings
        do throws(CELEvaluationError) {
            _ = try CELFormatText.expand(text, count: values.count) { verb, _, index throws(CELEvaluationError) in
                used += 1
                let type = bindings.substitute(values[index].type, isFinal: true)
                guard type != .dyn, type != .error else { return "" }
                place = values[index].offset
                try CELFormatText.check(verb, typeName: String(type.description.prefix { $0 != "(" }))
                place = offset
                return ""
            }
            guard used < values.count else { return }
            throw .message("too many arguments supplied to string.format (expected \(used), got \(values.count))")
        } catch {
            _ = self.fail(error.description, place)
        }
    }

    /// Reports the literals whose elements differ in type, which Kubernetes forbids.
    private mutating func checkAggregates() {
        for (elements, isMap) in self.aggregates {
            let types = elements.map { self.bindings.substitute($0.type, isFinal: true).shown }
            for odd in types.indices where types[odd] != types[0] {
                _ = self.fail("expected type '\(types[0])' but found '\(types[odd])'", elements[odd].offset)
                // cel-go reports every such entry of a map, but only the first of a list.
                if !isMap { break }
            }
        }
    }

    /// Reports an operand that is not a `bool`.
    mutating func requireBool(_ type: CELType, at offset: Int) -> CELType {
        guard !self.bindings.assign(.bool, from: type) else { return .bool }
        return self.fail("expected type 'bool' but found '\(self.bindings.substitute(type).shown)'", offset)
    }

    /// Returns the result type of the matching overload, or `dyn` if several match with different result types.
    mutating func resolve(_ name: String, types: [CELType], isMethod: Bool, at offset: Int) -> CELType {
        guard let overloads = self.environment.declarations.functions[name] else {
            return self.fail("undeclared reference to '\(name)' (in container '')", offset)
        }
        var result: CELType?
        self.matches = []
        for overload in overloads where overload.isMethod == isMethod {
            self.parameterCount += 1
            let fresh = overload.renamed("_\(self.parameterCount)")
            guard self.bindings.assign(fresh.parameters, from: types) else { continue }
            self.matches.append(overload)
            let type = self.bindings.substitute(fresh.result)
            result = result == nil || result == type ? type : .dyn
        }
        if let result { return result }
        let signature = CELType.signature(types.map { self.bindings.substitute($0) }, isMethod: isMethod)
        return self.fail("found no matching overload for '\(name)' applied to '\(signature)'", offset)
    }

    private mutating func junction(_ parts: [CELExpression]) -> CELType {
        let types = parts.map { self.requireBool(self.check($0), at: $0.offset) }
        return types.contains(.error) ? .error : .bool
    }

    // MARK: the checker's own means

    mutating func fail(_ message: String, _ offset: Int) -> CELType {
        // Each issue holds a copy of its line of the source.
        guard self.issues.count < CELProgram.issuesMax else { return .error }
        self.issues.append((offset, CELSyntaxError(message, at: offset, in: self.source)))
        return .error
    }

    /// Returns a new, unbound type parameter.
    mutating func freshType() -> CELType {
        defer { self.parameterCount += 1 }
        return .parameter("_var\(self.parameterCount)")
    }

    mutating func check(_ expression: CELExpression, with variables: [String: CELType]) -> CELType {
        self.scopes.append(variables)
        defer { self.scopes.removeLast() }
        return self.check(expression)
    }
}
