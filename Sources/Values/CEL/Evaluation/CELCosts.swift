internal import Core

/// The runtime costs of calls (cel-go's `interpreter/runtimecost.go`, Kubernetes' `cel/library/cost.go`).
enum CELCosts {
    /// The work that a call may do before it has a hidden cost, so that ordinary calls cost what they do in cel-go.
    private static let freeSteps: UInt64 = 1_000

    /// The fixed cost of a call that makes a list.
    static let listCall: UInt64 = 11

    /// Returns the cost of traversing a string `times` times: a tenth of its size for each time, rounded up.
    static func tenths(_ size: UInt64, times: UInt64 = 1) -> UInt64 { (size * times + 9) / 10 }

    static func cost(of name: String, isMethod: Bool, _ arguments: [CELValue]) -> UInt64 {
        if isMethod, case .object(let object)? = arguments.first {
            return object.cost(of: name, Array(arguments.dropFirst()))
        }
        let sizes = arguments.map { UInt64($0.size) }
        guard let first = sizes.first else { return 1 }
        let last = sizes.last ?? first
        switch name {
        case "_==_", "_!=_":
            if name == "_==_", case .object? = arguments.first { return 1 }
            return Self.tenths(min(first, last))
        case "_<_", "_<=_", "_>_", "_>=_": return Self.tenths(min(first, last))
        case CELExpression.setMembership: return 0
        case "@in":
            if case .map? = arguments.last { return 1 }
            return last
        case "_+_":
            switch arguments[0] {
            case .string, .bytes: return Self.tenths(first + last)
            default: return 1
            }
        case "string", "bytes": return Self.conversion(name, value: arguments[0], size: first)
        case "startsWith", "endsWith": return Self.tenths(first)
        case "contains": return Self.tenths(first) * Self.tenths(last)
        case "matches", "find", "findAll":
            return Self.tenths(first + 1) * (((sizes.count > 1 ? sizes[1] : 0) + 3) / 4)
        case "isSorted", "sum", "min", "max", "indexOf", "lastIndexOf": return Self.traversal(arguments[0])
        case "url", "isURL", "lowerAscii", "upperAscii", "substring", "trim", "cidr", "isIP", "isCIDR", "ip",
            "quantity", "isQuantity", "semver", "isSemver", "jsonpatch.escapeKey", "strings.quote", "format":
            return Self.tenths(first)
        case "replace", "split", "ip.isCanonical": return Self.tenths(first, times: 2)
        // `join` is charged afterwards, by the size of its result.
        case "join": return 0
        case "sets.contains", "sets.intersects": return 1 + first * last
        case "sets.equivalent": return 1 + 2 * first * last
        case "lists.range", "slice", "reverse", "flatten", "distinct", "sort", CELLists.sortByKeys:
            return Self.listWork(of: name, arguments).plus(Self.listCall)
        default: return 1
        }
    }

    /// The part of a list function's cost that grows with its input. It is known before the list is made, so that
    /// `lists.range` cannot take more memory than the limit pays for.
    private static func listWork(of name: String, _ arguments: [CELValue]) -> UInt64 {
        let size = UInt64(arguments[0].size)
        switch (name, arguments[arguments.count - 1]) {
        case ("lists.range", .int(let count)): return UInt64(clamping: count)
        case ("flatten", .int(let depth)): return size.times(UInt64(clamping: depth))
        case ("slice", .int(let end)):
            guard case .int(let start) = arguments[1], start >= 0, start <= end, end <= size else { return 1 }
            return UInt64(end - start)
        case ("distinct", .list(let keys)), ("sort", .list(let keys)), (CELLists.sortByKeys, .list(let keys)):
            switch keys.first {
            case .string?, .bytes?: return size.times(size).times(21) / 10
            default: return size.times(size).times(2)
            }
        default: return size
        }
    }

    /// Returns the cost of a conversion. One between a string and bytes traverses the whole value.
    private static func conversion(_ name: String, value: CELValue, size: UInt64) -> UInt64 {
        switch value {
        case .bytes where name == "string", .string where name == "bytes": Self.tenths(size)
        default: 1
        }
    }

    private static func traversal(_ value: CELValue) -> UInt64 {
        switch value {
        case .string(let text): UInt64(text.utf8.count / 10)
        case .bytes(let bytes): UInt64(bytes.count / 10)
        case .list(let elements): elements.reduce(0) { $0 + Self.traversal($1) }
        case .map(let map):
            map.keys.reduce(0) { $0 + Self.traversal($1.value) + (map[key: $1].map(Self.traversal) ?? 0) }
        default: 1
        }
    }

    /// A call's extra cost beyond cel-go's, which counts only the outermost sizes: a value that holds the same list
    /// many times, or a string that grows multiplicatively, would otherwise be traversed or built for free.
    static func hiddenCost(of name: String, isMethod: Bool, _ arguments: [CELValue], left: UInt64) -> UInt64 {
        let most = Self.freeSteps + 10 * (min(left, CELProgram.objectCostLimit) + 1)
        let sizes = { arguments.prefix(2).map { $0.deepSize(atMost: most) } }
        var walked: UInt64 = 0
        switch name {
        case "_==_", "_!=_": walked = Self.smallestSize(among: arguments, atMost: most)
        case "@in", "sets.contains", "sets.equivalent", "sets.intersects", "indexOf", "lastIndexOf", "strings.quote",
            "isSorted", "sum", "min", "max", "flatten":
            walked = sizes().max() ?? 0
        case "distinct", "sort", CELLists.sortByKeys:
            walked = (sizes().last ?? 0) * UInt64(max(1, arguments[0].size / 10))
        case "optional.unwrap", "unwrapOpt": walked = UInt64(arguments[0].size)
        case "_+_":
            // cel-go joins lists without copying them, which makes it cheap to double one again and again.
            if case .list(let left)? = arguments.first, case .list(let right)? = arguments.last {
                walked = UInt64(left.count + right.count)
            }
        case "format":
            // Formatting a number may produce many digits.
            walked = sizes().reduce(0, +) + UInt64(arguments.last?.size ?? 0) * 100
        case "replace":
            walked = (UInt64(arguments[0].size) + 1) * UInt64(arguments.count > 2 ? arguments[2].size : 0)
        case "join":
            walked = sizes()[0] + UInt64(arguments[0].size) * UInt64(arguments.count > 1 ? arguments[1].size : 0)
        default: break
        }
        return Self.hiddenCost(ofSteps: walked + Self.textSteps(of: name, arguments))
    }

    /// The extra cost of work that cel-go does not count.
    static func hiddenCost(ofSteps steps: UInt64) -> UInt64 { (max(steps, Self.freeSteps) - Self.freeSteps) / 10 }

    /// The work of measuring a call's strings, and of searching for one in another, at 100 bytes a step.
    private static func textSteps(of name: String, _ arguments: [CELValue]) -> UInt64 {
        let lengths = arguments.compactMap { argument -> UInt64? in
            guard case .string(let text) = argument else { return nil }
            return UInt64(text.utf8.count)
        }
        let isSearch = lengths.count > 1 && ["indexOf", "lastIndexOf", "replace", "split"].contains(name)
        return (lengths.reduce(0, +) + (isSearch ? lengths[0] * lengths[1] : 0)) / 100
    }

    /// The deep size of the smallest value, found without walking all of the larger ones.
    private static func smallestSize(among values: [CELValue], atMost most: UInt64) -> UInt64 {
        var bound = Self.freeSteps
        while true {
            let size = values.map { $0.deepSize(atMost: bound) }.min() ?? 0
            guard size >= bound, bound < most else { return size }
            bound = min(2 * size, most)
        }
    }
}
