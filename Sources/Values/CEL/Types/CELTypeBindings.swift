/// The type parameter bindings inferred by the checker so far.
final class CELTypeBindings {
    /// The maximum number of type nodes to visit for one expression. Macros can double the size of a type with a few
    /// characters.
    private static let stepsMax = 1_000_000

    private var steps = 0
    private var types: [String: CELType] = [:]
    /// The value that each binding replaced, so that a failed attempt can be undone.
    private var history: [(name: String, previous: CELType?)] = []

    /// True once the work limit is reached. From then on every type resolves to `error`.
    var isExhausted: Bool { self.steps > Self.stepsMax }

    /// True if the given type is assignable to the wanted one; binds type parameters along the way.
    func assign(_ wanted: CELType, from given: CELType) -> Bool {
        self.assign([wanted], from: [given])
    }

    func assign(_ wanted: [CELType], from given: [CELType]) -> Bool {
        guard wanted.count == given.count else { return false }
        let before = self.history.count
        for (one, other) in zip(wanted, given) where !self.isAssignable(one, other) {
            for (name, previous) in self.history[before...].reversed() { self.types[name] = previous }
            self.history.removeSubrange(before...)
            return false
        }
        return true
    }

    private func isAssignable(_ wanted: CELType, _ given: CELType) -> Bool {
        // A parameter that is bound already becomes `dyn`, too: `true ? 1 : dyn(2)` is not known to be an `int`.
        if case .parameter(let name) = wanted, given == .dyn { return self.bind(name, to: .dyn) }
        let wanted = self.resolved(wanted)
        let given = self.resolved(given)
        if case .parameter(let name) = given { return self.bind(name, to: wanted) }
        if case .parameter(let name) = wanted { return self.bind(name, to: given) }
        switch (wanted, given) {
        case (.dyn, _), (_, .dyn), (.error, _), (_, .error): return true
        case (.null, let other), (let other, .null): return Self.takesNull(other)
        case (.list(let one), .list(let other)), (.optional(let one), .optional(let other)):
            return self.isAssignable(one, other)
        case (.map(let key, let value), .map(let otherKey, let otherValue)):
            return self.isAssignable(key, otherKey) && self.isAssignable(value, otherValue)
        case (.type, .type): return true
        // A library's declarations refer to a record type only by its name.
        case (.object(let record), .opaque(let name)), (.opaque(let name), .object(let record)):
            return record.name == name
        default: return wanted == given
        }
    }

    /// Returns the less specific of two types that are assignable to each other.
    static func general(_ one: CELType, _ other: CELType) -> CELType {
        func covers(_ one: CELType, _ other: CELType) -> Bool {
            switch (one, other) {
            case (.dyn, _), (.parameter, _), (.type, .type): true
            case (.list(let one), .list(let other)), (.optional(let one), .optional(let other)): covers(one, other)
            case (.map(let key, let value), .map(let otherKey, let otherValue)):
                covers(key, otherKey) && covers(value, otherValue)
            default: one == other
            }
        }
        return covers(one, other) ? one : other
    }

    private static func takesNull(_ type: CELType) -> Bool {
        switch type {
        case .null, .timestamp, .duration, .object, .opaque, .optional: true
        default: false
        }
    }

    private func bind(_ name: String, to type: CELType) -> Bool {
        if type == .parameter(name) { return true }
        guard !self.holds(type, name) else { return false }
        self.history.append((name, self.types.updateValue(type, forKey: name)))
        return true
    }

    /// The occurs check: true if a type contains a parameter, which then cannot be bound to it.
    private func holds(_ type: CELType, _ name: String) -> Bool {
        switch self.resolved(type) {
        case .parameter(let other): other == name
        case .list(let part), .optional(let part), .type(let part): self.holds(part, name)
        case .map(let key, let value): self.holds(key, name) || self.holds(value, name)
        default: false
        }
    }

    private func resolved(_ type: CELType) -> CELType {
        self.steps += 1
        guard !self.isExhausted else { return .error }
        var type = type
        while case .parameter(let name) = type, let bound = self.types[name] { type = bound }
        return type
    }

    /// Returns the type with its parameters replaced by their bindings.
    /// - Parameter isFinal: true to replace unbound parameters with `dyn`.
    func substitute(_ type: CELType, isFinal: Bool = false) -> CELType {
        switch self.resolved(type) {
        case .parameter(let name): isFinal ? .dyn : .parameter(name)
        case .list(let part): .list(self.substitute(part, isFinal: isFinal))
        case .optional(let part): .optional(self.substitute(part, isFinal: isFinal))
        case .type(let part): .type(self.substitute(part, isFinal: isFinal))
        case .map(let key, let value):
            .map(self.substitute(key, isFinal: isFinal), self.substitute(value, isFinal: isFinal))
        case let other: other
        }
    }
}
