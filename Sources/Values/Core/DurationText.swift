/// Durations as Go writes them: "1h30m0s", "1.5s", "100ms".
package enum DurationText {
    /// A parse error, in the wording of Go's `time.ParseDuration`.
    package struct ParseError: Error {
        package let message: String
    }

    /// 291 years, a little short of what `Int64` holds.
    private static let nanosecondsMax: Int64 = 9_200_000_000_000_000_000
    private static let point = UInt8(ascii: ".")
    /// Microseconds are written with the micro sign or with the Greek letter.
    private static let units: [String: Int64] = [
        "ns": 1, "us": 1000, "µs": 1000, "μs": 1000, "ms": 1_000_000, "s": 1_000_000_000, "m": 60_000_000_000,
        "h": 3_600_000_000_000,
    ]

    package static func encode(nanoseconds: Int64) -> String {
        if nanoseconds == 0 { return "0s" }
        let magnitude = nanoseconds.magnitude
        let sign = nanoseconds < 0 ? "-" : ""
        if magnitude < 1000 { return "\(sign)\(magnitude)ns" }
        if magnitude < 1_000_000 { return sign + Self.decimal(magnitude, 1000) + "µs" }
        if magnitude < 1_000_000_000 { return sign + Self.decimal(magnitude, 1_000_000) + "ms" }
        let seconds = magnitude / 1_000_000_000
        var text = sign
        if seconds >= 3600 { text += "\(seconds / 3600)h" }
        if seconds >= 60 { text += "\(seconds / 60 % 60)m" }
        return text + Self.decimal(magnitude % 60_000_000_000, 1_000_000_000) + "s"
    }

    /// The text for a message: at most three digits after the point, and never negative.
    package static func rounded(_ duration: Duration) -> String {
        let nanoseconds = min(max(0, duration.nanoseconds), Self.nanosecondsMax)
        let step: Int64 = nanoseconds < 1_000_000 ? 1 : nanoseconds < 1_000_000_000 ? 1000 : 1_000_000
        return Self.encode(nanoseconds: (nanoseconds + step / 2) / step * step)
    }

    /// The text in seconds alone, as protobuf's `Duration` has it: "5400s", "0.1s".
    package static func inSeconds(nanoseconds: Int64) -> String {
        (nanoseconds < 0 ? "-" : "") + Self.decimal(nanoseconds.magnitude, 1_000_000_000) + "s"
    }

    /// Parses a duration into nanoseconds; nil if the text is invalid, or the value is too large to add to safely.
    package static func decode(_ text: String) -> Int64? {
        guard let nanoseconds = try? Self.parse(text), nanoseconds.magnitude < Self.nanosecondsMax else { return nil }
        return nanoseconds
    }

    /// Nanoseconds, as Go's `time.ParseDuration` reads them: exact, with parts of a nanosecond cut off.
    package static func parse(_ text: String) throws(ParseError) -> Int64 {
        func parseError(_ reason: String) -> ParseError { ParseError(message: "time: \(reason) duration \"\(text)\"") }
        var rest = [UInt8](text.utf8)[...]
        let isNegative = rest.first == UInt8(ascii: "-")
        if isNegative || rest.first == UInt8(ascii: "+") { rest.removeFirst() }
        if rest.elementsEqual("0".utf8) { return 0 }
        var total: Int64 = 0
        repeat {
            let number = rest.prefix(while: Self.isNumeric)
            let whole = number.prefix { $0 != Self.point }
            let fraction = number.dropFirst(whole.count + 1)
            guard whole.count + fraction.count > 0, !fraction.contains(Self.point) else { throw parseError("invalid") }
            let suffix = rest[number.endIndex...].prefix { !Self.isNumeric($0) }
            rest = rest[suffix.endIndex...]
            let name = String(decoding: suffix, as: UTF8.self)
            guard let unit = Self.units[name] else {
                throw parseError(name.isEmpty ? "missing unit in" : "unknown unit \"\(name)\" in")
            }
            let part = fraction.reversed().reduce(Int64(0)) { ($0 + Int64($1 - UInt8(ascii: "0")) * unit) / 10 }
            let room = Int64.max - total - part
            guard let count = whole.isEmpty ? 0 : Int64(String(decoding: whole, as: UTF8.self)), room >= 0,
                count <= room / unit
            else { throw parseError("invalid") }
            total += count * unit + part
        } while !rest.isEmpty
        return isNegative ? -total : total
    }

    private static func isNumeric(_ byte: UInt8) -> Bool {
        byte == Self.point || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
    }

    private static func decimal(_ value: UInt64, _ unit: UInt64) -> String {
        let fraction = value % unit
        guard fraction > 0 else { return String(value / unit) }
        var digits = String(fraction)
        digits = String(repeating: "0", count: String(unit).count - 1 - digits.count) + digits
        while digits.hasSuffix("0") { digits.removeLast() }
        return "\(value / unit).\(digits)"
    }
}
