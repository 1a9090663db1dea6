internal import Core

extension CELCostEstimator {
    private static let tenth = 0.1
    private static let quarter = 0.25
    /// The maximum size of a format's name and, below, of the regular expression that checks a format.
    private static let formatSizeMax: UInt64 = 64
    private static let formatRegexSizeMax: UInt64 = 128

    /// Returns a value's size, derived from the expression, else from its declaration, else from its type.
    func size(_ node: Node) -> CELSizeEstimate {
        if let size = self.declaredSize(node) { return size }
        var type = self.checker.bindings.substitute(node.type)
        while case .optional(let held) = type { type = held }
        return [.bool, .int, .uint, .double, .timestamp, .duration].contains(type) ? .exactly(1) : .unknown
    }

    private func declaredSize(_ node: Node) -> CELSizeEstimate? {
        if let size = node.size { return size }
        guard case .at(let bounds) = node.place else { return nil }
        return CELSizeEstimate(min: 0, max: bounds.sizeMax)
    }

    mutating func call(_ name: String, on target: Node?, arguments: [Node]) -> Node {
        let all = [target].compactMap(\.self) + arguments
        let type = self.checker.resolve(name, types: all.map(\.type), isMethod: target != nil, at: 0)
        let own =
            self.listCost(name, all) ?? target.map { self.methodCost(name, on: $0, arguments: arguments) }
            ?? self.functionCost(name, arguments)
        let cost = all.reduce(own.cost) { $0.plus($1.cost) }
        var node = Node(cost: cost, type: type, size: own.size)
        if name == "dyn" {
            node.size = self.size(all[0])
            node.elementSize = all[0].elementSize
        }
        if name == "_+_" { node.elementSize = Self.elementSize(of: all[0], or: all[1]) }
        return node
    }

    /// The cost of a function of the extension for lists; nil for any other.
    private func listCost(_ name: String, _ operands: [Node]) -> (cost: UInt64, size: CELSizeEstimate?)? {
        func number(_ node: Node) -> UInt64? {
            guard case .int(let value)? = node.literal else { return nil }
            return UInt64(clamping: value)
        }
        guard let first = operands.first, let last = operands.last else { return nil }
        var size = self.size(first)
        var factor = 1.0
        switch name {
        case "reverse": break
        case "lists.range": size = .exactly(number(first) ?? .max)
        case "slice": size = .exactly((number(last) ?? size.max) &- (number(operands[1]) ?? 0))
        case "flatten": factor = operands.count == 1 ? 1 : Double(number(last) ?? .max)
        case "distinct", "sort", CELLists.sortByKeys:
            let keys = self.checker.matches.compactMap(\.parameters.last)
            size = self.size(last) * self.size(last)
            factor = keys.contains(.list(.string)) || keys.contains(.list(.bytes)) ? 2 + Self.tenth : 2
        default: return nil
        }
        return (size.cost(factor).plus(CELCosts.listCall), size)
    }

    /// Returns a value's size as Kubernetes' library estimates see it: the declared size, or else unbounded.
    private func librarySize(_ node: Node) -> CELSizeEstimate { self.declaredSize(node) ?? .unknown }

    private func functionCost(_ name: String, _ arguments: [Node]) -> (cost: UInt64, size: CELSizeEstimate?) {
        let types = arguments.map { self.checker.bindings.substitute($0.type) }
        guard let first = arguments.first, let last = arguments.last else { return (1, nil) }
        let left = self.size(first)
        let right = self.size(last)
        // An operand of type `dyn` matches several overloads, of which the most expensive counts.
        let operands = self.checker.matches.compactMap(\.parameters.first)
        let isText = operands.contains { $0 == .string || $0 == .bytes }
        let least: UInt64 = operands.allSatisfy { $0 == .string || $0 == .bytes } ? 0 : 1
        switch name {
        case "_==_", "_!=_":
            // Kubernetes has special estimates for comparing its own types, but only for `==`.
            if name == "_==_", types.first == types.last, case .opaque(let type) = types.first {
                return (Self.comparison(type, last), nil)
            }
            return (Self.comparison(left, right), nil)
        case "_<_", "_<=_", "_>_", "_>=_": return (max(isText ? Self.comparison(left, right) : 0, least), nil)
        case "@in":
            if case .map = types.last { return (1, nil) }
            return (max(right.cost(1), types.last == .dyn ? 1 : 0), nil)
        case "_+_" where isText: return (max((left + right).cost(Self.tenth), least), left + right)
        case "_+_" where operands.contains(.list(.parameter("A"))): return (1, left + right)
        case "bytes" where operands.contains(.string):
            return (max(left.cost(Self.tenth), types.first == .dyn ? 1 : 0), .init(min: left.min, max: left.max &* 4))
        case "string" where operands.contains(.bytes):
            return (max(left.cost(Self.tenth), least), CELSizeEstimate(min: left.min / 4, max: left.max))
        case "ip", "isIP", "cidr", "isCIDR", "quantity", "isQuantity", "semver", "isSemver":
            return (left.cost(Self.tenth), nil)
        case "ip.isCanonical": return (left.cost(2 * Self.tenth), nil)
        case "strings.quote":
            let size = CELSizeEstimate(min: left.min.plus(2), max: left.max.times(2).plus(2))
            return (left.cost(Self.tenth), size)
        case "url":
            let size = self.librarySize(first)
            return (size.cost(Self.tenth), size)
        case "sets.contains", "sets.intersects": return ((left * right).max.plus(1), nil)
        case "sets.equivalent": return ((left * right).cost(2).plus(1), nil)
        default: return (1, nil)
        }
    }

    /// Two values are compared up to the end of the shorter one.
    private static func comparison(_ left: CELSizeEstimate, _ right: CELSizeEstimate) -> UInt64 {
        CELSizeEstimate(min: 0, max: min(left.max, right.max)).cost(Self.tenth)
    }

    /// Returns the cost of comparing two values of a library type: 1, except for named formats and URLs.
    private static func comparison(_ type: String, _ last: Node) -> UInt64 {
        switch type {
        case "kubernetes.NamedFormat": CELSizeEstimate.exactly(Self.formatSizeMax).cost(Self.tenth)
        case CELURL.typeName: (last.size ?? .exactly(1)).cost(Self.tenth)
        default: 1
        }
    }

    private func methodCost(
        _ name: String,
        on target: Node,
        arguments: [Node]
    ) -> (cost: UInt64, size: CELSizeEstimate?) {
        let own = self.size(target)
        let size = self.librarySize(target)
        let argument = arguments.first.map { self.size($0) } ?? .exactly(0)
        switch name {
        case "startsWith", "endsWith": return (argument.cost(Self.tenth), nil)
        case "contains": return (own.cost(Self.tenth).times(argument.cost(Self.tenth)), nil)
        case "matches":
            let text = (own + .exactly(1)).cost(Self.tenth)
            return (text.times(argument.cost(Self.quarter)), nil)
        case "find", "findAll":
            let text = (size + .exactly(1)).cost(Self.tenth)
            return (text.times(argument.cost(Self.quarter)), CELSizeEstimate(min: 0, max: size.max))
        case "format": return (own.cost(Self.tenth), nil)
        case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf": return (self.walk(target), nil)
        case "lowerAscii", "upperAscii", "substring", "trim": return (size.cost(Self.tenth), size)
        case "replace" where arguments.count >= 2:
            let longest = Self.replaced(size, old: argument, new: self.librarySize(arguments[1]))
            return (size.cost(2 * Self.tenth), longest)
        case "split": return (size.cost(2 * Self.tenth), Self.pieces(size, arguments))
        case "join":
            let joined = self.joined(target, arguments)
            return (joined.cost(Self.tenth), joined)
        case "containsIP", "containsCIDR":
            // The cost of comparing two 16-byte addresses, and for a network its mask too.
            let compared: UInt64 = name == "containsIP" ? 4 : 7
            let isText = self.checker.matches.contains { $0.parameters.last == .string }
            return (isText ? compared.plus(argument.cost(Self.tenth)) : compared, nil)
        case "validate":
            let regex = CELSizeEstimate.exactly(Self.formatRegexSizeMax).cost(Self.quarter)
            return (argument.cost(Self.tenth).times(regex), nil)
        case "check": return (350_000, nil)
        default: return (1, nil)
        }
    }

    /// The cost of traversing a list: each element, and its full length if it is a string.
    private func walk(_ target: Node) -> UInt64 {
        guard case .list(let element) = self.checker.bindings.substitute(target.type) else {
            return self.librarySize(target).cost(Self.tenth)
        }
        var cost: UInt64 = 1
        if element == .string || element == .bytes {
            cost = cost.plus(self.elementSize(target).cost(Self.tenth))
        }
        return self.librarySize(target).max.times(cost)
    }

    private func elementSize(_ list: Node) -> CELSizeEstimate {
        guard case .at(let bounds) = list.place, let element = bounds.element else { return .unknown }
        return CELSizeEstimate(min: 0, max: element.sizeMax)
    }

    private static func replaced(
        _ size: CELSizeEstimate,
        old: CELSizeEstimate,
        new: CELSizeEstimate
    ) -> CELSizeEstimate {
        func count(_ size: UInt64, _ old: UInt64) -> UInt64 {
            (Double(size) / Double(old)).rounded(.up).saturated(to: UInt64.self)
        }
        var times = CELSizeEstimate.exactly(0)
        var kept = CELSizeEstimate.exactly(0)
        // An empty string matches before and after every character.
        if old.min == 0 {
            times.max = size.max.plus(1)
            kept.max = size.max
        } else if new.max <= old.min {
            kept.max = size.max
        } else {
            times.max = count(size.max, old.min)
        }
        if old.max == 0 {
            times.min = size.min.plus(1)
            kept.min = size.min
        } else if old.max <= new.min {
            kept.min = size.min
        } else {
            times.min = count(size.min, old.max)
        }
        return times * new + kept
    }

    /// Estimates the number of pieces of a split: one per character at worst, unless the call has a literal limit.
    private static func pieces(_ size: CELSizeEstimate, _ arguments: [Node]) -> CELSizeEstimate {
        guard arguments.count > 1, case .int(let limit) = arguments[1].literal else {
            return CELSizeEstimate(min: 0, max: size.max)
        }
        return CELSizeEstimate(min: 0, max: UInt64(bitPattern: limit))
    }

    private func joined(_ list: Node, _ arguments: [Node]) -> CELSizeEstimate {
        let count = self.librarySize(list)
        let isDynamic = self.checker.bindings.substitute(list.type) == .dyn
        let texts = isDynamic ? .exactly(0) : count * self.elementSize(list)
        guard let separator = arguments.first else { return texts }
        let gaps = CELSizeEstimate(min: max(count.min, 1) - 1, max: max(count.max, 1) - 1)
        return texts + self.librarySize(separator) * gaps
    }
}
