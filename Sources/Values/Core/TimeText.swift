/// Timestamps as text: RFC 3339, as Kubernetes, CEL and the CRI log format have them, and RFC 1123, as HTTP has.
package enum TimeText {
    /// The digits after the second.
    package enum Fraction: Sendable {
        case omitted, microseconds, nanoseconds
        /// Nanoseconds without trailing zeros (Go's `RFC3339Nano`).
        case shortest
    }

    /// The years 1 to 9999: others have no RFC 3339 text.
    package static let range: ClosedRange<Int64> = -62_135_596_800...253_402_300_799

    /// Formats a time as RFC 3339 in UTC, clamped to the years 1 to 9999.
    package static func encode(seconds: Int64, nanoseconds: Int32 = 0, fraction: Fraction = .omitted) -> String {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(30)
        Self.append(seconds: seconds, nanoseconds: nanoseconds, fraction: fraction, to: &bytes)
        return String(decoding: bytes, as: UTF8.self)
    }

    /// Appends the text that `encode` returns.
    package static func append(
        seconds: Int64,
        nanoseconds: Int32 = 0,
        fraction: Fraction = .omitted,
        to bytes: inout [UInt8]
    ) {
        let time = Self.clamped(seconds)
        bytes.append(time.year, width: 4)
        bytes.append(time.month, width: 2, after: "-")
        bytes.append(time.day, width: 2, after: "-")
        bytes.append(timeOfDay: time, after: "T")
        let nanoseconds = Int(min(max(nanoseconds, 0), 999_999_999))
        switch fraction {
        case .omitted: break
        case .microseconds: bytes.append(nanoseconds / 1000, width: 6, after: ".")
        case .nanoseconds: bytes.append(nanoseconds, width: 9, after: ".")
        case .shortest:
            guard nanoseconds > 0 else { break }
            bytes.append(nanoseconds, width: 9, after: ".")
            while bytes.last == UInt8(ascii: "0") { bytes.removeLast() }
        }
        bytes.append(UInt8(ascii: "Z"))
    }

    /// An HTTP date (RFC 9110 §5.6.7): `Sun, 06 Nov 1994 08:49:37 GMT`.
    package static func httpDate(_ instant: Instant) -> String {
        Self.rfc1123(seconds: instant.secondsSinceEpoch, zoneName: "GMT")
    }

    /// The seconds since the epoch of a text that `httpDate` writes; nil for any other.
    package static func decode(httpDate text: String) -> Int64? {
        let words = text.split(separator: " ")
        guard words.count == 6, words[5] == "GMT", let index = CivilTime.monthNames.firstIndex(of: String(words[2]))
        else { return nil }
        return Self.decode("\(words[3])-\(index < 9 ? "0" : "")\(index + 1)-\(words[1])T\(words[4])Z")?.seconds
    }

    /// RFC 1123 in UTC, which `zoneName` spells: `GMT` or `+0000`.
    package static func rfc1123(seconds: Int64, zoneName: String) -> String {
        let time = Self.clamped(seconds)
        var bytes: [UInt8] = []
        bytes.reserveCapacity(31)
        bytes += CivilTime.weekdayNames[time.weekday].utf8
        bytes.append(UInt8(ascii: ","))
        bytes.append(time.day, width: 2, after: " ")
        bytes.append(UInt8(ascii: " "))
        bytes += CivilTime.monthNames[time.month - 1].utf8
        bytes.append(time.year, width: 4, after: " ")
        bytes.append(timeOfDay: time, after: " ")
        bytes.append(UInt8(ascii: " "))
        bytes += zoneName.utf8
        return String(decoding: bytes, as: UTF8.self)
    }

    private static func clamped(_ seconds: Int64) -> CivilTime {
        CivilTime(secondsSinceEpoch: min(max(seconds, Self.range.lowerBound), Self.range.upperBound))
    }

    /// Parses an RFC 3339 time into seconds and nanoseconds since the epoch; nil if the text is invalid.
    package static func decode(_ text: String) -> (seconds: Int64, nanoseconds: Int32)? {
        let bytes = [UInt8](text.utf8)
        guard bytes.count >= 20, bytes[4] == UInt8(ascii: "-"), bytes[7] == UInt8(ascii: "-"),
            bytes[10] == UInt8(ascii: "T"), bytes[13] == UInt8(ascii: ":"), bytes[16] == UInt8(ascii: ":"),
            let year = number(bytes[0..<4]), let month = number(bytes[5..<7]), let day = number(bytes[8..<10]),
            let hour = number(bytes[11..<13]), let minute = number(bytes[14..<16]), let second = number(bytes[17..<19]),
            (1...12).contains(month), day >= 1, day <= CivilTime.dayCount(ofMonth: month, in: year),
            hour < 24, minute < 60, second < 60
        else { return nil }
        var rest = bytes[19...]
        var nanoseconds: Int32 = 0
        if rest.first == UInt8(ascii: ".") {
            let digits = rest.dropFirst().prefix { $0 >= 48 && $0 <= 57 }
            guard !digits.isEmpty, let fraction = number(digits.prefix(9)) else { return nil }
            var scaled = fraction
            for _ in digits.prefix(9).count..<9 { scaled *= 10 }
            nanoseconds = Int32(scaled)
            rest = rest.dropFirst(digits.count + 1)
        }
        guard let offset = rest.elementsEqual("Z".utf8) ? 0 : Self.zoneOffset([UInt8](rest)) else { return nil }
        let days = CivilTime.daysSinceEpoch(year: year, month: month, day: day)
        let secondOfDay = hour * 3600 + minute * 60 + second
        return (Int64(days * 86_400 + secondOfDay - offset), nanoseconds)
    }

    /// The UTC offset `+02:00` or `-08:00` in seconds; nil for anything else.
    package static func zoneOffset(_ text: String) -> Int? { Self.zoneOffset([UInt8](text.utf8)) }

    private static func zoneOffset(_ rest: [UInt8]) -> Int? {
        guard rest.count == 6, rest[3] == UInt8(ascii: ":"), let hours = number(rest[1..<3]),
            let minutes = number(rest[4..<6]), hours < 24, minutes < 60
        else { return nil }
        switch rest[0] {
        case UInt8(ascii: "+"): return hours * 3600 + minutes * 60
        case UInt8(ascii: "-"): return -(hours * 3600 + minutes * 60)
        default: return nil
        }
    }
}

extension [UInt8] {
    fileprivate mutating func append(timeOfDay time: CivilTime, after sign: Unicode.Scalar) {
        self.append(time.hour, width: 2, after: sign)
        self.append(time.minute, width: 2, after: ":")
        self.append(time.second, width: 2, after: ":")
    }

    /// Writes a number with zeros before it.
    fileprivate mutating func append(_ number: Int, width: Int, after sign: Unicode.Scalar? = nil) {
        if let sign { self.append(UInt8(ascii: sign)) }
        if width > 1 { self.append(number / 10, width: width - 1) }
        self.append(UInt8(ascii: "0") + UInt8(number % 10))
    }
}

private func number(_ digits: ArraySlice<UInt8>) -> Int? {
    guard digits.allSatisfy({ $0 >= 48 && $0 <= 57 }) else { return nil }
    return digits.reduce(0) { $0 * 10 + Int($1 - 48) }
}
