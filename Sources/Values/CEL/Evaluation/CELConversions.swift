internal import Core

/// The functions that turn a value of one type into another.
enum CELConversions {
    static func call(_ name: String, _ value: CELValue) throws(CELEvaluationError) -> CELValue {
        switch name {
        case "int": return .int(try Self.int(value))
        case "uint": return .uint(try Self.uint(value))
        case "double": return .double(try Self.double(value))
        case "string":
            if let text = value.text { return .string(text) }
            guard case .bytes = value else { throw .noSuchOverload }
            throw .message("invalid UTF-8 in bytes, cannot convert to string")
        case "bytes":
            if case .bytes = value { return value }
            guard case .string(let text) = value else { throw .noSuchOverload }
            return .bytes(Array(text.utf8))
        case "bool":
            if case .bool = value { return value }
            guard case .string(let text) = value else { throw .noSuchOverload }
            if ["1", "t", "T", "TRUE", "true", "True"].contains(text) { return .bool(true) }
            if ["0", "f", "F", "FALSE", "false", "False"].contains(text) { return .bool(false) }
            throw Self.conversionError(value, to: "bool")
        case "timestamp": return .timestamp(try Self.timestamp(value))
        case "duration": return .duration(try Self.duration(value))
        default: throw .noSuchOverload
        }
    }

    private static func conversionError(_ value: CELValue, to type: String) -> CELEvaluationError {
        .message("type conversion error from '\(value.typeName)' to '\(type)'")
    }

    private static func timestamp(_ value: CELValue) throws(CELEvaluationError) -> CELTimestamp {
        switch value {
        case .timestamp(let timestamp): return timestamp
        case .int(let seconds):
            guard let timestamp = CELTimestamp(seconds: seconds) else { throw .timestampOverflow }
            return timestamp
        case .string(let text):
            guard let timestamp = CELTimestamp(text) else {
                throw Self.conversionError(value, to: "google.protobuf.Timestamp")
            }
            return timestamp
        default: throw .noSuchOverload
        }
    }

    private static func duration(_ value: CELValue) throws(CELEvaluationError) -> CELDuration {
        switch value {
        case .duration(let duration): return duration
        case .int: throw Self.conversionError(value, to: "google.protobuf.Duration")
        case .string(let text):
            guard let duration = CELDuration(text) else {
                throw Self.conversionError(value, to: "google.protobuf.Duration")
            }
            return duration
        default: throw .noSuchOverload
        }
    }

    private static func int(_ value: CELValue) throws(CELEvaluationError) -> Int64 {
        switch value {
        case .int(let value): return value
        case .timestamp(let timestamp): return timestamp.seconds
        case .duration(let duration): return duration.nanoseconds
        case .uint(let value):
            guard let whole = Int64(exactly: value) else { throw .integerOverflow }
            return whole
        case .double(let value):
            // The limits are excluded, because a double cannot distinguish them from values that are out of range.
            guard value > -0x1p63, value < 0x1p63 else { throw .integerOverflow }
            return Int64(value)
        case .string(let text):
            guard let whole = Int64(text) else { throw Self.conversionError(value, to: "int") }
            return whole
        default: throw .noSuchOverload
        }
    }

    private static func uint(_ value: CELValue) throws(CELEvaluationError) -> UInt64 {
        switch value {
        case .uint(let value): return value
        case .int(let value):
            guard let whole = UInt64(exactly: value) else { throw .unsignedIntegerOverflow }
            return whole
        case .double(let value):
            guard value >= 0, value < 0x1p64 else { throw .unsignedIntegerOverflow }
            return UInt64(value)
        case .string(let text):
            guard text.utf8.first.map({ $0 != 0x2B && $0 != 0x2D }) == true, let whole = UInt64(text) else {
                throw Self.conversionError(value, to: "uint")
            }
            return whole
        default: throw .noSuchOverload
        }
    }

    private static func double(_ value: CELValue) throws(CELEvaluationError) -> Double {
        switch value {
        case .double(let value): return value
        case .int(let value): return Double(value)
        case .uint(let value): return Double(value)
        case .string(let text):
            // A number that is too large is an error, unlike an infinity that is spelled out.
            guard let number = Double(text), number.isFinite || !text.utf8.contains(where: { $0 <= 0x39 && $0 >= 0x30 })
            else {
                throw Self.conversionError(value, to: "double")
            }
            return number
        default: throw .noSuchOverload
        }
    }
}

extension CELValue {
    /// The result of `string(x)`; nil for values with no string conversion.
    var text: String? {
        switch self {
        case .string(let value): value
        case .int(let value): String(value)
        case .uint(let value): String(value)
        case .bool(let value): value ? "true" : "false"
        case .double(let value): Self.text(value)
        case .bytes(let bytes): String(validating: bytes, as: UTF8.self)
        case .timestamp(let timestamp): timestamp.text
        case .duration(let duration): duration.text
        case .object(let object): object.text
        default: nil
        }
    }

    /// Go's `%g`: the fewest digits that identify the number, with an exponent below 0.0001 and from a million on.
    private static func text(_ number: Double) -> String {
        guard number.isFinite else { return number.isNaN ? "NaN" : number < 0 ? "-Inf" : "+Inf" }
        let sign = number.sign == .minus ? "-" : ""
        let shortest = Array(number.magnitude.description.utf8)
        guard !shortest.contains(UInt8(ascii: "e")), let point = shortest.firstIndex(of: UInt8(ascii: ".")) else {
            return number.description
        }
        guard number.magnitude >= 1e6 else {
            return number == number.rounded() ? "\(sign)\(Int(abs(number)))" : "\(number)"
        }
        var digits = shortest.filter { $0 != UInt8(ascii: ".") }
        while digits.last == UInt8(ascii: "0") { digits.removeLast() }
        if digits.count > 1 { digits.insert(UInt8(ascii: "."), at: 1) }
        return "\(sign)\(String(decoding: digits, as: UTF8.self))e+\(point <= 10 ? "0" : "")\(point - 1)"
    }
}
