extension CELExpression {
    /// The functions that are computed ahead of evaluation if their argument is constant.
    static let conversions: Set = [
        "bool", "bytes", "double", "duration", "dyn", "int", "string", "timestamp", "type", "uint",
    ]
    /// The name of `in` with a constant list, whose elements have become the keys of a map.
    static let setMembership = "@in_set"

    /// The value of a literal; nil for any other node.
    var literal: CELValue? {
        guard case .literal(let value) = self.kind else { return nil }
        return value
    }

    /// The expression with constant lists, maps and conversions replaced by their values, which then cost nothing.
    /// Kubernetes does the same through cel-go's `OptOptimize`.
    var folded: CELExpression {
        var result = self
        result.kind = self.foldedKind
        return result
    }

    private var foldedKind: Kind {
        switch self.kind {
        case .literal, .name: self.kind
        case .select(let operand, let field, let isOptional): .select(operand.folded, field, isOptional: isOptional)
        case .has(let operand, let field): .has(operand.folded, field)
        case .index(let operand, let index, let isOptional):
            .index(operand.folded, index.folded, isOptional: isOptional)
        case .call(let name, nil, let arguments): Self.foldedCall(name, arguments)
        case .call(let name, let target, let arguments): .call(name, target: target?.folded, arguments.map(\.folded))
        case .all(let parts): .all(parts.map(\.folded))
        case .any(let parts): .any(parts.map(\.folded))
        case .conditional(let condition, let first, let second):
            .conditional(condition.folded, first.folded, second.folded)
        case .list(let entries): Self.list(entries.map(Self.folded))
        case .map(let entries): Self.map(entries.map(Self.folded))
        case .record(let name, let entries): .record(name, entries.map(Self.folded))
        case .bind(let name, let value, let body): .bind(name, value.folded, body.folded)
        case .comprehension(let comprehension): .comprehension(Self.folded(comprehension))
        case .optionalMap(let target, let name, let body, let isFlat):
            .optionalMap(target.folded, name, body.folded, isFlat: isFlat)
        }
    }

    private static func folded(_ entry: CELEntry) -> CELEntry {
        CELEntry(key: entry.key?.folded, value: entry.value.folded, isOptional: entry.isOptional)
    }

    private static func folded(_ comprehension: CELComprehension) -> CELComprehension {
        var result = comprehension
        result.range = comprehension.range.folded
        result.predicate = comprehension.predicate?.folded
        result.transform = comprehension.transform?.folded
        return result
    }

    private static func foldedCall(_ name: String, _ written: [CELExpression]) -> Kind {
        var arguments = written.map(\.folded)
        if Self.conversions.contains(name), arguments.count == 1, let argument = arguments[0].literal,
            let value = try? CELOperators.call(name, [argument])
        {
            return .literal(value)
        }
        guard name == "@in", case .list = written[1].kind, case .list(let elements)? = arguments[1].literal else {
            return .call(name, target: nil, arguments)
        }
        if elements.isEmpty { return .literal(.bool(false)) }
        var set = CELMap()
        for element in elements {
            guard let key = CELKey(element) else { return .call(name, target: nil, arguments) }
            set[key: key] = .null
        }
        arguments[1].kind = .literal(.map(set))
        return .call(Self.setMembership, target: nil, arguments)
    }

    private static func list(_ entries: [CELEntry]) -> Kind {
        let values = entries.compactMap { $0.isOptional ? nil : $0.value.literal }
        return values.count == entries.count ? .literal(.list(values)) : .list(entries)
    }

    private static func map(_ entries: [CELEntry]) -> Kind {
        var map = CELMap()
        for entry in entries {
            guard !entry.isOptional, let key = entry.key?.literal.flatMap(CELKey.init), let value = entry.value.literal
            else { return .map(entries) }
            map[key: key] = value
        }
        return .literal(.map(map))
    }
}
