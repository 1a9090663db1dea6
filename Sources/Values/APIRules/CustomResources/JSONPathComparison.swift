internal import Documents

/// A comparison operator in a `JSONPath`.
enum JSONPathComparison: String, Hashable, Sendable {
    case equal = "=="
    case notEqual = "!="
    case less = "<"
    case lessOrEqual = "<="
    case greater = ">"
    case greaterOrEqual = ">="

    /// Compares two values; nil if their types differ or do not support the operator.
    func holds(_ left: JSONValue, _ right: JSONValue) -> Bool? {
        switch (left, right) {
        case (.string(let left), .string(let right)):
            self.holds(isLess: left < right, isEqual: left == right)
        case (.integer(let left), .integer(let right)): self.holds(isLess: left < right, isEqual: left == right)
        case (.double(let left), .double(let right)): self.holds(isLess: left < right, isEqual: left == right)
        case (.bool(let left), .bool(let right)):
            switch self {
            case .equal: left == right
            case .notEqual: left != right
            case .less, .lessOrEqual, .greater, .greaterOrEqual: nil
            }
        default: nil
        }
    }

    private func holds(isLess: Bool, isEqual: Bool) -> Bool {
        switch self {
        case .equal: isEqual
        case .notEqual: !isEqual
        case .less: isLess
        case .lessOrEqual: isLess || isEqual
        case .greater: !isLess && !isEqual
        case .greaterOrEqual: !isLess
        }
    }
}
