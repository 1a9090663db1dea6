extension CELTypeChecker {
    /// Returns the common type of a literal's elements, and notes their own types in `aggregates`.
    mutating func join(_ elements: [(expression: CELExpression, isOptional: Bool)], isMap: Bool = false) -> CELType {
        var joined: CELType?
        var found: [(type: CELType, offset: Int)] = []
        for (expression, isOptional) in elements {
            let type = self.entryType(expression, isOptional: isOptional)
            found.append((type, expression.offset))
            joined =
                joined.map { self.bindings.assign($0, from: type) ? CELTypeBindings.general($0, type) : .dyn } ?? type
        }
        self.aggregates.append((found, isMap))
        return joined ?? self.freshType()
    }

    /// The type that an entry of a literal contributes. For one marked with `?`, it is what the optional holds.
    private mutating func entryType(_ expression: CELExpression, isOptional: Bool) -> CELType {
        let type = self.bindings.substitute(self.check(expression))
        guard isOptional, type != .dyn, type != .error else { return type }
        if case .optional(let inner) = type { return inner }
        return self.fail("expected type 'optional_type(dyn)' but found '\(type.shown)'", expression.offset)
    }

    mutating func record(_ name: String, entries: [CELEntry], at offset: Int) -> CELType {
        guard let record = self.environment.recordType(name) else {
            return self.fail("undeclared reference to '\(name)' (in container '')", offset)
        }
        for entry in entries {
            guard let key = entry.key, case .string(let field)? = key.literal else { continue }
            let given = self.entryType(entry.value, isOptional: entry.isOptional)
            let wanted = self.field(field, of: .object(record), isOptional: false, key.offset)
            guard !self.bindings.assign(wanted, from: given) else { continue }
            let text = "expected type of field '\(field)' is '\(wanted.shown)' but provided type is '\(given.shown)'"
            _ = self.fail(text, key.offset)
        }
        return .object(record)
    }

    mutating func map(_ entries: [CELEntry]) -> CELType {
        let key = self.join(entries.compactMap { entry in entry.key.map { ($0, false) } }, isMap: true)
        return .map(key, self.join(entries.map { ($0.value, $0.isOptional) }, isMap: true))
    }

    mutating func comprehend(_ comprehension: CELComprehension, _ offset: Int) -> CELType {
        let range = self.bindings.substitute(self.check(comprehension.range))
        let (key, element): (CELType, CELType)
        switch range {
        case .list(let part):
            key = .int
            element = part
        case .map(let mapKey, let value):
            key = mapKey
            element = value
        case .dyn, .error, .parameter:
            key = .dyn
            element = .dyn
        default:
            key = .error
            element = .error
            let text = "expression of type '\(range.shown)' cannot be range of a comprehension"
            _ = self.fail("\(text) (must be list, map, or dynamic)", comprehension.range.offset)
        }
        var isMap = false
        if case .map = range { isMap = true }
        let single = isMap ? key : element
        let names = comprehension.variables
        let variables = names.count == 1 ? [names[0]: single] : [names[0]: key, names[1]: element]
        // The predicate comes first, since it may settle the types of the variables.
        let condition = comprehension.predicate.map { self.check($0, with: variables) }
        let transformed = comprehension.transform.map { self.check($0, with: variables) } ?? single
        let result = self.result(comprehension.macro, element: transformed, key: key)
        if let predicate = comprehension.predicate, let type = condition {
            if [.all, .exists].contains(comprehension.macro) {
                _ = self.requireBool(type, at: predicate.offset)
            } else {
                // cel-go expands the other macros into a condition, and reports the error as that of the operator.
                let branch = result == .bool ? .int : result
                _ = self.resolve("_?_:_", types: [type, branch, branch], isMethod: false, at: offset)
            }
        }
        return result
    }

    private mutating func result(_ macro: CELComprehension.Macro, element: CELType, key: CELType) -> CELType {
        switch macro {
        case .all, .exists, .existsOne: return .bool
        case .map, .filter, .transformList: return .list(element)
        case .transformMap: return .map(key, element)
        case .transformMapEntry:
            if case .map = self.bindings.substitute(element) { return element }
            return .map(.dyn, .dyn)
        }
    }

    mutating func optionalMap(
        _ target: CELExpression,
        name: String,
        body: CELExpression,
        isFlat: Bool,
        at offset: Int
    ) -> CELType {
        let type = self.bindings.substitute(self.check(target))
        let inner: CELType
        switch type {
        case .optional(let value): inner = value
        case .dyn, .error, .parameter: inner = .dyn
        default: return self.resolve("hasValue", types: [type], isMethod: true, at: offset)
        }
        let mapped = self.check(body, with: [name: inner])
        guard isFlat else { return .optional(mapped) }
        let none: CELType = .optional(self.freshType())
        return self.resolve("_?_:_", types: [.bool, mapped, none], isMethod: false, at: offset)
    }
}
