internal import APIRules
internal import CEL
internal import Documents

/// The expressions of a claim mapping, compiled.
struct ClaimPrograms: Sendable {
    /// An error mapping a token's claims to a user.
    struct ExpressionError: Error {
        var text: String
    }

    private struct Check: Sendable {
        var program: CELProgram
        var rule: ClaimMapping.Rule
    }

    private static let claims = CELEnvironment.kubernetes.adding(["claims": .map(.string, .dyn)])
    private static let user = CELEnvironment.kubernetes.adding([
        "user": .object(
            CELObjectType(
                "kubernetes.UserInfo",
                [
                    "username": .string, "uid": .string, "groups": .list(.string),
                    "extra": .map(.string, .list(.string)),
                ]
            )
        )
    ])

    private let username: CELProgram?
    private let groups: CELProgram?
    private let uid: CELProgram?
    private let extra: [(key: String, program: CELProgram)]
    private let claimRules: [Check]
    private let userRules: [Check]

    /// - Throws: `ExpressionError`, naming the expression that can not be compiled.
    init(_ mapping: ClaimMapping) throws {
        self.username = try mapping.username.map { try Self.compile($0, Self.claims) }
        self.groups = try mapping.groups.map { try Self.compile($0, Self.claims) }
        self.uid = try mapping.uid.map { try Self.compile($0, Self.claims) }
        self.extra = try mapping.extra.map { ($0.key, try Self.compile($0.expression, Self.claims)) }
        self.claimRules = try mapping.claimRules.map { rule in
            Check(program: try Self.compile(rule.expression, Self.claims, isCondition: true), rule: rule)
        }
        self.userRules = try mapping.userRules.map { rule in
            Check(program: try Self.compile(rule.expression, Self.user, isCondition: true), rule: rule)
        }
    }

    private static func compile(
        _ text: String,
        _ environment: CELEnvironment,
        isCondition: Bool = false
    ) throws -> CELProgram {
        let program: CELProgram
        do throws(CELCompileError) {
            program = try CELProgram(text, environment: environment)
        } catch {
            throw ExpressionError(text: "\(GoSyntax.quoted(text)): compilation failed: \(error)")
        }
        guard !isCondition || program.type == .bool else {
            throw ExpressionError(text: "\(GoSyntax.quoted(text)): must evaluate to bool")
        }
        return program
    }

    /// Throws the message of the first claim validation rule that fails.
    func check(_ claims: JSONValue) throws {
        try Self.check(self.claimRules, ["claims": CELValue(claims)])
    }

    /// Throws the message of the first user validation rule that fails.
    func check(_ user: User) throws {
        guard !self.userRules.isEmpty else { return }
        var info: [(String, CELValue)] = [("username", .string(user.name))]
        if !user.uid.isEmpty { info.append(("uid", .string(user.uid))) }
        if !user.groups.isEmpty { info.append(("groups", .list(user.groups.map(CELValue.string)))) }
        let extra = user.extra.sorted { $0.key < $1.key }.map { key, values in
            (key, CELValue.list(values.map(CELValue.string)))
        }
        if !extra.isEmpty { info.append(("extra", .map(CELMap(extra)))) }
        try Self.check(self.userRules, ["user": .map(CELMap(info))])
    }

    private static func check(_ checks: [Check], _ variables: [String: CELValue]) throws {
        for check in checks {
            let value = try Self.value(check.program, variables)
            guard value != .bool(true) else { continue }
            let text = check.rule.message
            throw ExpressionError(text: text.isEmpty ? "validation expression '\(check.rule.expression)' failed" : text)
        }
    }

    private static func value(_ program: CELProgram, _ variables: [String: CELValue]) throws -> CELValue {
        switch program.evaluate(variables).result {
        case .success(let value): return value
        case .failure(let error):
            throw ExpressionError(text: "expression '\(program.text)' resulted in error: \(error)")
        }
    }

    /// The user's name by its expression; nil where there is none.
    func username(_ claims: JSONValue) throws -> String? { try self.text(self.username, claims) }

    /// The user's uid by its expression; nil where there is none.
    func uid(_ claims: JSONValue) throws -> String? { try self.text(self.uid, claims) }

    private func text(_ program: CELProgram?, _ claims: JSONValue) throws -> String? {
        guard let program else { return nil }
        guard case .string(let text) = try Self.value(program, ["claims": CELValue(claims)]) else {
            throw ExpressionError(text: "expression '\(program.text)' must evaluate to a string")
        }
        return text
    }

    /// The user's groups by their expression; nil where there is none.
    func groups(_ claims: JSONValue) throws -> [String]? {
        try self.groups.map { try Self.texts($0, claims) }
    }

    /// Returns the user's extra attributes, omitting those without values.
    func extra(_ claims: JSONValue) throws -> TextMap<[String]> {
        var extra = TextMap<[String]>()
        for (key, program) in self.extra {
            let values = try Self.texts(program, claims)
            if !values.isEmpty { extra[key] = values }
        }
        return extra
    }

    /// Evaluates an expression that yields a string, a list of strings or null. Empty strings are dropped.
    private static func texts(_ program: CELProgram, _ claims: JSONValue) throws -> [String] {
        let error = ExpressionError(text: "expression '\(program.text)' must evaluate to a string or a list of strings")
        switch try Self.value(program, ["claims": CELValue(claims)]) {
        case .null: return []
        case .string(let text): return text.isEmpty ? [] : [text]
        case .list(let values):
            return try values.compactMap { value in
                guard case .string(let text) = value else { throw error }
                return text.isEmpty ? nil : text
            }
        default: throw error
        }
    }
}
