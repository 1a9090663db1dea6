extension CELParser {
    private static let reserved: Set<String> = [
        "as", "break", "const", "continue", "else", "for", "function", "if", "import", "in", "let", "loop", "package",
        "namespace", "return", "var", "void", "while",
    ]

    /// Parses a primary expression and the selections, calls and indices that follow it.
    mutating func member(isNegative: Bool = false) throws(CELSyntaxError) -> CELExpression {
        var operand = try self.primary(isNegative: isNegative)
        while true {
            let start = self.offset
            if try self.take("[") {
                let isOptional = try self.take("?")
                let index = try self.expression()
                try self.expect("]")
                operand = try self.node(
                    .index(operand, index, isOptional: isOptional),
                    at: start,
                    parts: [operand, index]
                )
            } else if try self.take(".") {
                let isOptional = try self.take("?")
                guard case .name(let name) = self.token else { throw self.unexpected("IDENTIFIER") }
                try self.advance()
                let open = self.offset
                if !isOptional, try self.take("(") {
                    let arguments = try self.list(until: ")").map(\.value)
                    operand = try self.method(name, of: operand, arguments: arguments, at: open)
                } else if !isOptional, let type = Self.typeName(operand, name) {
                    operand = try self.node(.name(type), at: start, parts: [])
                } else {
                    operand = try self.node(.select(operand, name, isOptional: isOptional), at: start, parts: [operand])
                }
            } else if case .mark("{") = self.token, let type = operand.qualifiedName {
                try self.advance()
                operand = try self.record(type, at: start)
            } else {
                return operand
            }
        }
    }

    /// Returns the name of the type that a selection spells, such as `net.IP`; nil if it selects a field.
    private static func typeName(_ operand: CELExpression, _ last: String) -> String? {
        guard operand.height <= 2, let first = operand.qualifiedName else { return nil }
        return CELFunctions.types["\(first).\(last)"] == nil ? nil : "\(first).\(last)"
    }

    private mutating func primary(isNegative: Bool) throws(CELSyntaxError) -> CELExpression {
        let start = self.offset
        switch self.token {
        case .literal(let value):
            if case .int(.min) = value, !isNegative { throw self.lexer.error("invalid int literal", at: start) }
            try self.advance()
            return try self.node(.literal(value), at: start, parts: [])
        case .name(let name):
            guard !Self.reserved.contains(name) else {
                throw self.lexer.error("reserved identifier: \(name)", at: start)
            }
            try self.advance()
            let open = self.offset
            guard try self.take("(") else { return try self.node(.name(name), at: start, parts: []) }
            return try self.function(name, arguments: try self.list(until: ")").map(\.value), at: open)
        case .mark("."):
            // A leading dot looks a name up in the root scope, which is the only one.
            try self.advance()
            guard case .name = self.token else { throw self.unexpected("IDENTIFIER") }
            return try self.primary(isNegative: false)
        case .mark("("):
            try self.advance()
            let inner = try self.expression()
            try self.expect(")")
            return inner
        case .mark("["):
            try self.advance()
            let elements = try self.list(until: "]")
            return try self.node(.list(elements), at: start, parts: elements.map(\.value))
        case .mark("{"):
            try self.advance()
            return try self.map(start)
        default:
            throw self.unexpected()
        }
    }

    /// Expressions with commas between them, up to the closing bracket; a list may end in a comma.
    private mutating func list(until close: String) throws(CELSyntaxError) -> [CELEntry] {
        var elements: [CELEntry] = []
        while true {
            if elements.isEmpty || close == "]", try self.take(close) { return elements }
            let isOptional = close == "]" ? try self.take("?") : false
            elements.append(CELEntry(value: try self.expression(), isOptional: isOptional))
            if try self.take(close) { return elements }
            try self.expect(",")
        }
    }

    private mutating func map(_ start: Int) throws(CELSyntaxError) -> CELExpression {
        var entries: [CELEntry] = []
        while try !self.take("}") {
            let isOptional = try self.take("?")
            let key = try self.expression()
            try self.expect(":")
            entries.append(CELEntry(key: key, value: try self.expression(), isOptional: isOptional))
            if try self.take("}") { break }
            try self.expect(",")
        }
        return try self.node(.map(entries), at: start, parts: entries.flatMap { [$0.key, $0.value].compactMap { $0 } })
    }

    private mutating func record(_ type: String, at start: Int) throws(CELSyntaxError) -> CELExpression {
        var entries: [CELEntry] = []
        while try !self.take("}") {
            let isOptional = try self.take("?")
            guard case .name(let name) = self.token else { throw self.unexpected("IDENTIFIER") }
            try self.advance()
            let key = try self.node(.literal(.string(name)), at: self.offset, parts: [])
            try self.expect(":")
            entries.append(CELEntry(key: key, value: try self.expression(), isOptional: isOptional))
            if try self.take("}") { break }
            try self.expect(",")
        }
        return try self.node(.record(type, entries), at: start, parts: entries.map(\.value))
    }

    private func function(
        _ name: String,
        arguments: [CELExpression],
        at start: Int
    ) throws(CELSyntaxError) -> CELExpression {
        guard name == "has", arguments.count == 1 else {
            return try self.node(.call(name, target: nil, arguments), at: start, parts: arguments)
        }
        guard case .select(let operand, let field, isOptional: false) = arguments[0].kind else {
            throw self.lexer.error("invalid argument to has() macro", at: arguments[0].offset)
        }
        return try self.node(.has(operand, field), at: start, parts: [operand])
    }

    private func method(
        _ name: String,
        of target: CELExpression,
        arguments: [CELExpression],
        at start: Int
    ) throws(CELSyntaxError) -> CELExpression {
        if let macro = try self.macro(name, of: target, arguments: arguments, at: start) { return macro }
        if case .name(let space) = target.kind, self.declarations.isFunction("\(space).\(name)") {
            return try self.node(.call("\(space).\(name)", target: nil, arguments), at: start, parts: arguments)
        }
        return try self.node(.call(name, target: target, arguments), at: start, parts: [target] + arguments)
    }

    /// Returns a macro's expansion; nil if the call is not a macro.
    private func macro(
        _ name: String,
        of target: CELExpression,
        arguments: [CELExpression],
        at start: Int
    ) throws(CELSyntaxError) -> CELExpression? {
        if name == "optMap" || name == "optFlatMap", arguments.count == 2 {
            let variable = try self.simpleName(arguments[0], "optMap() variable name must be a simple identifier")
            let isFlat = name == "optFlatMap"
            let kind = CELExpression.Kind.optionalMap(target, variable, arguments[1], isFlat: isFlat)
            return try self.node(kind, at: start, parts: [target, arguments[1]])
        }
        if name == "bind", arguments.count == 3, case .name("cel") = target.kind,
            self.declarations.isFunction("cel.bind")
        {
            let variable = try self.simpleName(arguments[0], "cel.bind() variable names must be simple identifiers")
            return try self.node(.bind(variable, arguments[1], arguments[2]), at: start, parts: arguments)
        }
        if name == "sortBy", arguments.count == 2 { return try self.sort(target, by: arguments, at: start) }
        guard let macro = CELComprehension.Macro(rawValue: name == "exists_one" ? "existsOne" : name) else {
            return nil
        }
        // The spelling `existsOne` takes only two variables.
        if name == "existsOne", arguments.count == 2 { return nil }
        for count in 1...2 where macro.arguments(variables: count)?.contains(arguments.count) == true {
            var variables: [String] = []
            for argument in arguments.prefix(count) {
                let problem = macro == .map || macro == .filter ? "is not an identifier" : "must be a simple name"
                variables.append(try self.simpleName(argument, "argument \(problem)"))
            }
            guard Set(variables).count == count else {
                let text = "duplicate variable name: \(variables[0])"
                throw self.lexer.error(text, at: arguments[1].offset)
            }
            let rest = arguments.dropFirst(count)
            let comprehension = CELComprehension(
                macro: macro,
                range: target,
                variables: variables,
                predicate: macro.isTransforming && rest.count == 1 ? nil : rest.first,
                transform: macro.isTransforming ? rest.last : nil
            )
            return try self.node(.comprehension(comprehension), at: start, parts: [target] + arguments)
        }
        return nil
    }

    /// Expands `list.sortBy(x, key)`: the list is evaluated once, mapped to its keys, and sorted by them.
    private func sort(_ target: CELExpression, by arguments: [CELExpression], at start: Int) throws(CELSyntaxError)
        -> CELExpression
    {
        let variable = "@unsorted"
        let list = try self.node(.name(variable), at: start, parts: [])
        let keys = try self.method("map", of: list, arguments: arguments, at: start)
        let sorted = try self.method(CELLists.sortByKeys, of: list, arguments: [keys], at: start)
        return try self.node(.bind(variable, target, sorted), at: start, parts: [target, sorted])
    }

    private func simpleName(_ expression: CELExpression, _ message: String) throws(CELSyntaxError) -> String {
        guard case .name(let name) = expression.kind else {
            throw self.lexer.error(message, at: expression.offset)
        }
        return name
    }
}

extension CELValue {
    /// The negated value of a number literal; nil if a minus cannot be part of the literal.
    var negativeLiteral: CELValue? {
        switch self {
        case .int(let value): .int(0 &- value)
        case .double(let value): .double(-value)
        default: nil
        }
    }
}
