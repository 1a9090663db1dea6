/// A POSIX TZ string with the extensions of RFC 8536 §3.3.1: `CET-1CEST,M3.5.0,M10.5.0/3`.
struct POSIXTimeZone: Sendable {
    /// The Gregorian calendar repeats itself, weekdays included, after 400 years.
    private static let cycleSeconds: Int64 = 146_097 * 86_400

    private let standardOffset: Int
    private var daylight: (offset: Int, start: Change, end: Change)?

    init?(_ text: String) {
        let parts = text.split(separator: ",", omittingEmptySubsequences: false)
        var zones = parts[0]
        guard let standardOffset = Self.takeOffset(from: &zones) else { return nil }
        self.standardOffset = standardOffset
        if zones.isEmpty { return }
        guard parts.count == 3, let start = Change(parts[1]), let end = Change(parts[2]) else { return nil }
        self.daylight = (Self.takeOffset(from: &zones) ?? standardOffset + 3600, start, end)
    }

    /// The UTC offset in seconds, positive in the east, at a time in seconds since the epoch.
    func offset(at time: Int64) -> Int {
        guard let daylight = self.daylight else { return self.standardOffset }
        let time = time % Self.cycleSeconds
        let year = CivilTime(secondsSinceEpoch: time).year
        // A year's transition may fall into the previous or the next year.
        func latest(_ change: Change, offsetBefore: Int) -> Int {
            (year - 1...year + 1).map { change.localTime(in: $0) - offsetBefore }.last { $0 <= time } ?? .min
        }
        let start = latest(daylight.start, offsetBefore: self.standardOffset)
        return start >= latest(daylight.end, offsetBefore: daylight.offset) ? daylight.offset : self.standardOffset
    }

    /// Consumes a zone name, `CET` or `<+03>`, and the offset after it, which POSIX counts as positive in the west.
    private static func takeOffset(from text: inout Substring) -> Int? {
        text = text.first == "<" ? text.drop { $0 != ">" }.dropFirst() : text.drop(while: \.isLetter)
        let offset = text.prefix { !$0.isLetter && $0 != "<" }
        text = text[offset.endIndex...]
        return Self.seconds(offset).map { -$0 }
    }

    /// `[+-]hh[:mm[:ss]]`.
    private static func seconds(_ text: Substring) -> Int? {
        let isNegative = text.first == "-"
        guard let parts = Self.numbers(text.dropFirst(isNegative ? 1 : 0), separator: ":"), parts.count <= 3
        else { return nil }
        let seconds: Int = zip(parts, [3600, 60, 1]).map { $0 * $1 }.reduce(0, +)
        return isNegative ? -seconds : seconds
    }

    private static func numbers(_ text: Substring, separator: Character) -> [Int]? {
        let parts = text.split(separator: separator, omittingEmptySubsequences: false)
        let numbers = parts.compactMap { UInt16($0) }.map { Int($0) }
        return numbers.count == parts.count ? numbers : nil
    }

    /// The yearly start or end of daylight saving time.
    private struct Change {
        private enum Day {
            /// `Mm.w.d`; week 5 is the last.
            case weekday(Int, week: Int, month: Int)
            /// `Jn`: from 1, without the leap day.
            case julian(Int)
            /// `n`: from 0, with the leap day.
            case ordinal(Int)
        }

        private let day: Day
        private let secondOfDay: Int

        init?(_ text: Substring) {
            let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
            let form = parts[0].prefix(while: \.isLetter)
            guard let numbers = POSIXTimeZone.numbers(parts[0][form.endIndex...], separator: "."),
                let secondOfDay = POSIXTimeZone.seconds(parts.count == 2 ? parts[1] : "2")
            else { return nil }
            self.secondOfDay = secondOfDay
            switch (form, numbers.count) {
            case ("M", 3): self.day = .weekday(numbers[2], week: numbers[1], month: numbers[0])
            case ("J", 1): self.day = .julian(numbers[0])
            case ("", 1): self.day = .ordinal(numbers[0])
            default: return nil
            }
        }

        /// Seconds since the epoch, by the zone's clocks before the change.
        func localTime(in year: Int) -> Int { self.daysSinceEpoch(in: year) * 86_400 + self.secondOfDay }

        private func daysSinceEpoch(in year: Int) -> Int {
            func first(of month: Int) -> Int { CivilTime.daysSinceEpoch(year: year, month: month, day: 1) }
            switch self.day {
            case .ordinal(let day): return first(of: 1) + day
            case .julian(let day) where day < 60: return first(of: 1) + day - 1
            case .julian(let day): return first(of: 3) + day - 60
            case .weekday(let weekday, let week, let month):
                let start = CivilTime(secondsSinceEpoch: Int64(first(of: month)) * 86_400)
                let inFirstWeek = (weekday - start.weekday + 7) % 7
                let day = inFirstWeek + (week - 1) * 7
                return first(of: month) + (day < CivilTime.dayCount(ofMonth: month, in: year) ? day : day - 7)
            }
        }
    }
}
