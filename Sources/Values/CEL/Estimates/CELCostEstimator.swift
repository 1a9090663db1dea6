internal import Core

/// Estimates an expression's worst-case cost from the size bounds of its variables (cel-go's `checker/cost.go` as in
/// Kubernetes 1.36). Kubernetes rejects rules based on this number, so it matches exactly, quirks included.
struct CELCostEstimator {
    /// A value's origin within the variable declarations.
    enum Place {
        /// The value does not come from a variable.
        case nowhere
        case at(CELBounds)
        /// The value comes from a variable, but from a part that the declarations do not describe.
        case lost
    }

    struct Node {
        var cost: UInt64
        var type: CELType
        var place = Place.nowhere
        /// The size, if the expression itself determines it.
        var size: CELSizeEstimate?
        var literal: CELValue?
        /// The size of each element or value, if the expression itself determines it.
        var elementSize: CELSizeEstimate?
    }

    private static let listCost: UInt64 = 10
    private static let mapCost: UInt64 = 30
    private static let recordCost: UInt64 = 40

    var checker: CELTypeChecker
    private let root: CELBounds
    private var scopes: [[String: Node]] = []

    /// - Parameter root: the bounds that all variables have.
    init(environment: CELEnvironment, root: CELBounds) {
        self.checker = CELTypeChecker(source: [], environment: environment)
        self.root = root
    }

    mutating func estimate(_ expression: CELExpression) -> Node {
        switch expression.kind {
        case .literal(let value): return Self.literal(value)
        case .name(let name): return self.variable(name)
        case .select(let operand, let field, let isOptional):
            return self.select(self.estimate(operand), field, isOptional: isOptional)
        case .has(let operand, _): return Node(cost: self.estimate(operand).cost, type: .bool)
        case .index(let operand, let index, let isOptional):
            return self.index(self.estimate(operand), self.estimate(index), isOptional: isOptional)
        case .call(let name, let target, let arguments):
            let targetNode = target.map { self.estimate($0) }
            return self.call(name, on: targetNode, arguments: arguments.map { self.estimate($0) })
        case .all(let parts), .any(let parts):
            return Node(cost: parts.reduce(0) { $0.plus(self.estimate($1).cost) }, type: .bool)
        case .conditional(let condition, let first, let second):
            return self.choose(
                if: self.estimate(condition).cost,
                then: self.estimate(first),
                else: self.estimate(second)
            )
        case .list(let entries): return self.list(entries)
        case .map(let entries): return self.map(entries)
        case .record(let name, let entries):
            let cost = entries.reduce(Self.recordCost) { $0.plus(self.estimate($1.value).cost) }
            return Node(cost: cost, type: self.checker.environment.recordType(name).map { .object($0) } ?? .dyn)
        case .bind(let name, let value, let body): return self.bind(name, to: self.estimate(value), in: body)
        case .comprehension(let comprehension): return self.comprehend(comprehension)
        case .optionalMap(let target, let name, let body, let isFlat):
            return self.optionalMap(self.estimate(target), name: name, body: body, isFlat: isFlat)
        }
    }

    private static func literal(_ value: CELValue) -> Node {
        let (type, size): (CELType, UInt64?) =
            switch value {
            case .bool: (.bool, 1)
            case .int: (.int, 1)
            case .uint: (.uint, 1)
            case .double: (.double, 1)
            case .string(let text): (.string, UInt64(text.unicodeScalars.count))
            case .bytes(let bytes): (.bytes, UInt64(bytes.count))
            case .null: (.null, 1)
            default: (.dyn, nil)
            }
        return Node(cost: 0, type: type, size: size.map { .exactly($0) }, literal: value)
    }

    private func variable(_ name: String) -> Node {
        if let node = self.scopes.last(where: { $0[name] != nil })?[name] { return node }
        return Node(cost: 1, type: self.checker.environment.variables[name] ?? .dyn, place: .at(self.root))
    }

    /// Follows one step of a path. A step from `.nowhere` counts as the first one, which names the variable.
    private func step(from place: Place, _ next: (CELBounds) -> CELBounds?) -> Place {
        switch place {
        case .nowhere: .at(self.root)
        case .at(let bounds): next(bounds).map { .at($0) } ?? .lost
        case .lost: .lost
        }
    }

    private mutating func select(_ operand: Node, _ field: String, isOptional: Bool) -> Node {
        let type = self.checker.bindings.substitute(operand.type)
        let found = self.checker.field(field, of: type, isOptional: isOptional, 0)
        guard !isOptional else { return Node(cost: operand.cost.plus(1), type: found) }
        let place = self.step(from: operand.place) { $0.fields[field] ?? $0.otherFields }
        switch type {
        case .map, .object, .parameter: return Node(cost: operand.cost.plus(1), type: found, place: place)
        default: return Node(cost: operand.cost, type: found, place: place)
        }
    }

    private mutating func index(_ operand: Node, _ index: Node, isOptional: Bool) -> Node {
        let cost = operand.cost.plus(index.cost).plus(1)
        let name = isOptional ? "_[?_]" : "_[_]"
        let type = self.checker.resolve(name, types: [operand.type, index.type], isMethod: false, at: 0)
        guard !isOptional else { return Node(cost: cost, type: type) }
        if case .optional = self.checker.bindings.substitute(operand.type) { return Node(cost: cost, type: type) }
        let place = self.step(from: operand.place, \.element)
        return Node(cost: cost, type: type, place: place, size: operand.elementSize)
    }

    private mutating func choose(if condition: UInt64, then first: Node, else second: Node) -> Node {
        let size = self.size(first).union(self.size(second))
        let type = self.checker.resolve("_?_:_", types: [.bool, first.type, second.type], isMethod: false, at: 0)
        let cost = condition.plus(max(first.cost, second.cost))
        return Node(cost: cost, type: type, size: size, elementSize: Self.elementSize(of: first, or: second))
    }

    static func elementSize(of one: Node, or other: Node) -> CELSizeEstimate? {
        one.elementSize.flatMap { other.elementSize?.union($0) }
    }

    private mutating func list(_ entries: [CELEntry]) -> Node {
        var cost = Self.listCost
        var element: CELType?
        var sizes = CELSizeEstimate.exactly(0)
        for entry in entries {
            let node = self.estimate(entry.value)
            cost = cost.plus(node.cost)
            element = element ?? node.type
            sizes = sizes.union(self.size(node))
        }
        let type = CELType.list(element ?? self.checker.freshType())
        return Node(cost: cost, type: type, size: .exactly(UInt64(entries.count)), elementSize: sizes)
    }

    private mutating func map(_ entries: [CELEntry]) -> Node {
        var cost = Self.mapCost
        var types: (key: CELType, value: CELType)?
        var sizes = CELSizeEstimate.exactly(0)
        for entry in entries {
            let key = entry.key.map { self.estimate($0) }
            let value = self.estimate(entry.value)
            cost = cost.plus(key?.cost ?? 0).plus(value.cost)
            types = types ?? (key?.type ?? .dyn, value.type)
            sizes = sizes.union(self.size(value))
        }
        let known = types ?? (self.checker.freshType(), self.checker.freshType())
        return Node(
            cost: cost,
            type: .map(known.key, known.value),
            size: .exactly(UInt64(entries.count)),
            elementSize: sizes
        )
    }

    /// Estimates a comprehension: each iteration costs the same as in cel-go's expansion of the macro into a fold.
    private mutating func comprehend(_ comprehension: CELComprehension) -> Node {
        let range = self.estimate(comprehension.range)
        self.scopes.append(self.variables(comprehension.variables, of: range))
        let predicate = comprehension.predicate.map { self.estimate($0).cost }
        let transform = comprehension.transform.map { self.estimate($0) }
        let collected = self.size(transform ?? self.variable(comprehension.variables[0])).union(.exactly(0))
        self.scopes.removeLast()
        let element = self.parts(of: range.type).single
        let result: (start: UInt64, round: UInt64, end: UInt64, type: CELType)
        switch comprehension.macro {
        case .all: result = (0, 3, 1, .bool)
        case .exists: result = (0, 4, 1, .bool)
        case .existsOne: result = (0, 2, 2, .bool)
        case .filter: result = (Self.listCost, 3 + Self.listCost, 1, .list(element))
        case .map, .transformList: result = (Self.listCost, 2 + Self.listCost, 1, .list(transform?.type ?? element))
        case .transformMap: result = (Self.mapCost, 3, 1, .map(.dyn, transform?.type ?? .dyn))
        case .transformMapEntry: result = (Self.mapCost, 2, 1, .map(.dyn, transform?.type ?? .dyn))
        }
        let count = self.size(range)
        let round = result.round.plus(predicate ?? 0).plus(transform?.cost ?? 0)
        let cost = range.cost.plus(result.start).plus(result.end).plus(count.max.times(round))
        switch result.type {
        case .bool: return Node(cost: cost, type: .bool)
        case .list: return Node(cost: cost, type: result.type, size: count, elementSize: collected)
        default: return Node(cost: cost, type: result.type, size: count)
        }
    }

    private func variables(_ names: [String], of range: Node) -> [String: Node] {
        let parts = self.parts(of: range.type)
        let elements = self.step(from: range.place, \.element)
        let keys = parts.isList ? Place.lost : self.step(from: range.place, \.key)
        guard names.count == 2 else {
            return [names[0]: Node(cost: 1, type: parts.single, place: parts.isList ? elements : keys)]
        }
        return [
            names[0]: Node(cost: 1, type: parts.key, place: keys),
            names[1]: Node(cost: 1, type: parts.value, place: elements),
        ]
    }

    private func parts(of type: CELType) -> (key: CELType, value: CELType, single: CELType, isList: Bool) {
        switch self.checker.bindings.substitute(type) {
        case .list(let element): (.int, element, element, true)
        case .map(let key, let value): (key, value, key, false)
        default: (.dyn, .dyn, .dyn, false)
        }
    }

    private mutating func bind(_ name: String, to value: Node, in body: CELExpression) -> Node {
        var variable = value
        variable.cost = 1
        variable.literal = nil
        self.scopes.append([name: variable])
        let result = self.estimate(body)
        self.scopes.removeLast()
        let cost = value.cost.plus(Self.listCost).plus(result.cost)
        return Node(cost: cost, type: result.type, size: self.size(result), elementSize: result.elementSize)
    }

    /// `target.hasValue() ? optional.of(body with target.value()) : optional.none()`
    private mutating func optionalMap(_ target: Node, name: String, body: CELExpression, isFlat: Bool) -> Node {
        var inner = CELType.dyn
        if case .optional(let value) = self.checker.bindings.substitute(target.type) { inner = value }
        let mapped = self.bind(name, to: Node(cost: target.cost.plus(1), type: inner), in: body)
        let bound = mapped.cost.plus(isFlat ? 0 : 1)
        let cost = target.cost.plus(1).plus(max(bound, 1))
        return Node(cost: cost, type: isFlat ? mapped.type : .optional(mapped.type))
    }
}
