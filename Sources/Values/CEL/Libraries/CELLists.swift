/// A list's functions: Kubernetes' library for lists and cel-go's extensions.
enum CELLists {
    /// The function behind the macro `sortBy`, by the name that error messages show.
    static let sortByKeys = "@sortByAssociatedKeys"

    static func call(
        _ name: String,
        on elements: [CELValue],
        arguments: [CELValue]
    ) throws(CELEvaluationError) -> CELValue {
        switch (name, arguments.count) {
        case ("size", 0): return .int(Int64(elements.count))
        case ("indexOf", 1): return .int(elements.firstIndex(of: arguments[0]).map(Int64.init) ?? -1)
        case ("lastIndexOf", 1): return .int(elements.lastIndex(of: arguments[0]).map(Int64.init) ?? -1)
        case ("isSorted", 0): return .bool(try Self.isSorted(elements))
        case ("min", 0): return try Self.extreme(elements, wanted: .less, name)
        case ("max", 0): return try Self.extreme(elements, wanted: .greater, name)
        case ("sum", 0): return try Self.sum(elements)
        case ("first", 0): return .optional(elements.first)
        case ("last", 0): return .optional(elements.last)
        case ("unwrapOpt", 0): return .list(try Self.unwrapped(elements))
        case ("reverse", 0): return .list(elements.reversed())
        case ("distinct", 0): return .list(elements.reduce(into: []) { if !$0.contains($1) { $0.append($1) } })
        case ("sort", 0): return .list(try Self.sorted(elements, by: elements))
        case (Self.sortByKeys, 1):
            guard case .list(let keys) = arguments[0] else { throw .noSuchOverload }
            return .list(try Self.sorted(elements, by: keys))
        case ("slice", 2):
            guard case .int(let start) = arguments[0], case .int(let end) = arguments[1] else { throw .noSuchOverload }
            return .list(try Self.slice(elements, from: start, to: end))
        case ("flatten", 0), ("flatten", 1):
            guard case .int(let depth) = arguments.first ?? .int(1) else { throw .noSuchOverload }
            guard depth >= 0 else { throw .message("level must be non-negative") }
            return .list(Self.flattened(elements, depth: depth))
        case ("join", 0): return .string(try Self.texts(elements).joined())
        case ("join", 1):
            guard case .string(let separator) = arguments[0] else { throw .noSuchOverload }
            return .string(try Self.texts(elements).joined(separator: separator))
        default: throw .noSuchOverload
        }
    }

    private static func unwrapped(_ elements: [CELValue]) throws(CELEvaluationError) -> [CELValue] {
        var values: [CELValue] = []
        for element in elements {
            guard case .optional(let held) = element else {
                throw .message("value \(element.text ?? element.typeName) is not optional")
            }
            if let held { values.append(held) }
        }
        return values
    }

    private static func sorted(_ elements: [CELValue], by keys: [CELValue]) throws(CELEvaluationError) -> [CELValue] {
        guard let first = keys.first else { return [] }
        guard first.order(to: first) != nil else { throw .message("list elements must be comparable") }
        guard keys.allSatisfy({ $0.typeName == first.typeName }) else {
            throw .message("list elements must have the same type")
        }
        return zip(keys, elements).sorted { $0.0.order(to: $1.0) == .less }.map(\.1)
    }

    private static func slice(_ elements: [CELValue], from start: Int64, to end: Int64) throws(CELEvaluationError)
        -> [CELValue]
    {
        func sliceError(_ reason: String) -> CELEvaluationError {
            .message("cannot slice(\(start), \(end)), \(reason)")
        }
        guard min(start, end) >= 0 else { throw sliceError("negative indexes not supported") }
        guard start <= end else { throw sliceError("start index must be less than or equal to end index") }
        guard end <= elements.count else { throw sliceError("list is length \(elements.count)") }
        return Array(elements[Int(start)..<Int(end)])
    }

    private static func flattened(_ elements: [CELValue], depth: Int64) -> [CELValue] {
        guard depth > 0 else { return elements }
        return elements.flatMap { element -> [CELValue] in
            guard case .list(let inner) = element else { return [element] }
            return Self.flattened(inner, depth: depth - 1)
        }
    }

    private static func sum(_ elements: [CELValue]) throws(CELEvaluationError) -> CELValue {
        guard var sum = elements.first else { return .int(0) }
        switch sum {
        case .int, .uint, .double, .duration: break
        default: throw .noSuchOverload
        }
        for element in elements.dropFirst() { sum = try CELArithmetic.calculate("_+_", left: sum, right: element) }
        return sum
    }

    private static func isSorted(_ elements: [CELValue]) throws(CELEvaluationError) -> Bool {
        for (one, next) in zip(elements, elements.dropFirst()) {
            guard let order = one.order(to: next) else { throw .noSuchOverload }
            if order == .greater { return false }
        }
        return true
    }

    private static func extreme(
        _ elements: [CELValue],
        wanted: CELValue.Order,
        _ name: String
    ) throws(CELEvaluationError) -> CELValue {
        guard var best = elements.first else { throw .message("\(name) called on empty list") }
        for element in elements.dropFirst() {
            guard let order = element.order(to: best) else { throw .noSuchOverload }
            if order == wanted { best = element }
        }
        return best
    }

    private static func texts(_ elements: [CELValue]) throws(CELEvaluationError) -> [String] {
        var texts: [String] = []
        for element in elements {
            guard case .string(let text) = element else { throw .noSuchOverload }
            texts.append(text)
        }
        return texts
    }
}
