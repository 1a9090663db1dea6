/// A CEL evaluation error. The messages are those of cel-go, which Kubernetes shows to its users.
package enum CELEvaluationError: Error, Equatable, CustomStringConvertible {
    case noSuchKey(String)
    case noSuchOverload
    case noSuchAttribute(String)
    case indexOutOfBounds(Int64)
    case divisionByZero
    case modulusByZero
    case integerOverflow
    case unsignedIntegerOverflow
    case timestampOverflow
    /// A function's error message about its arguments.
    case message(String)
    /// The cost limit was exceeded. No operator suppresses this error.
    case costLimitExceeded
    /// The expression needs data that the caller must fetch before it evaluates again. No operator suppresses this
    /// error.
    case suspended

    package var description: String {
        switch self {
        case .noSuchKey(let key): "no such key: \(key)"
        case .noSuchOverload: "no such overload"
        case .noSuchAttribute(let name): "no such attribute(s): \(name)"
        case .indexOutOfBounds(let index): "index out of bounds: \(index)"
        case .divisionByZero: "division by zero"
        case .modulusByZero: "modulus by zero"
        case .integerOverflow: "integer overflow"
        case .unsignedIntegerOverflow: "unsigned integer overflow"
        case .timestampOverflow: "timestamp overflow"
        case .message(let text): text
        case .costLimitExceeded: "operation cancelled: actual cost limit exceeded"
        case .suspended: "evaluation suspended"
        }
    }

    /// True if the error aborts the evaluation regardless of the other operands.
    var isFinal: Bool { self == .costLimitExceeded || self == .suspended }
}
