internal import Core

/// A CronJob schedule: five fields (minute, hour, day of month, month, day of week), a macro such as `@hourly`, or
/// `@every 90m`.
package struct CronSchedule: Hashable, Sendable {
    /// The values of a field.
    package struct Field: Hashable, Sendable {
        /// The numbers at which the schedule runs.
        package fileprivate(set) var values: Set<Int> = []
        /// True if the field is `*`; false if it has a step, like `*/2`.
        package fileprivate(set) var isAny = false
    }

    /// The parsed form of a schedule.
    package enum Rule: Hashable, Sendable {
        /// Runs at a fixed interval after the previous run.
        case every(seconds: Int64)
        /// Runs whenever the time and date match these fields.
        case at(minutes: Field, hours: Field, days: Field, months: Field, weekdays: Field)
    }

    /// The rule that gives the run times.
    package let rule: Rule
    /// The time zone in the schedule itself (`TZ=` or `CRON_TZ=`), a form that predates the `timeZone` field.
    package let timeZone: String?

    /// Parses a schedule; nil if it is invalid.
    package init?(_ text: String) {
        guard let schedule = try? Self(parsing: text) else { return nil }
        self = schedule
    }

    /// The parse error of a schedule; nil if it is valid.
    package static func problem(in text: String) -> String? {
        do throws(TextProblem) {
            _ = try Self(parsing: text)
            return nil
        } catch {
            return error.message
        }
    }

    private init(parsing text: String) throws(TextProblem) {
        let (zone, rest) = try Self.splitZone(text)
        self.timeZone = zone
        self.rule = try Self.rule(rest)
    }

    /// The error for an invalid time zone name; nil if it is valid.
    static func problem(withZone name: String) -> String? {
        if name.isEmpty { return "timeZone must be nil or non-empty string" }
        if name.lowercased() == "local" {
            return "timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones"
        }
        return TimeZoneRules.named(name) == nil ? "unknown time zone \(name)" : nil
    }

    /// A schedule may begin with its time zone: `TZ=Europe/Berlin 0 6 * * *`.
    private static func splitZone(_ text: String) throws(TextProblem) -> (zone: String?, rest: String) {
        guard ["TZ=", "CRON_TZ="].contains(where: text.hasPrefix), let space = text.firstIndex(of: " ") else {
            return (nil, text)
        }
        let zone = String(text[..<space].drop { $0 != "=" }.dropFirst())
        if !zone.isEmpty, let problem = Self.problem(withZone: zone) {
            throw TextProblem(message: "provided bad location \(zone): \(problem)")
        }
        return (zone.isEmpty ? nil : zone, String(text[space...].drop(while: \.isWhitespace)))
    }

    private static let shortForms = [
        "@yearly": "0 0 1 1 *", "@annually": "0 0 1 1 *", "@monthly": "0 0 1 * *", "@weekly": "0 0 * * 0",
        "@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@hourly": "0 * * * *",
    ]

    private static func rule(_ text: String) throws(TextProblem) -> Rule {
        if text.hasPrefix("@every ") {
            let duration = String(text.dropFirst("@every ".count))
            if let nanoseconds = DurationText.decode(duration) {
                return .every(seconds: max(1, nanoseconds / 1_000_000_000))
            }
            let reason = "time: invalid duration \(GoSyntax.quoted(duration))"
            throw TextProblem(message: "failed to parse duration \(text): \(reason)")
        }
        let fields = Self.shortForms[text] ?? text
        if fields.hasPrefix("@") { throw TextProblem(message: "unrecognized descriptor: \(text)") }
        let parts = fields.split(whereSeparator: \.isWhitespace).map(String.init)
        guard parts.count == 5 else {
            let message = "expected exactly 5 fields, found \(parts.count): [\(parts.joined(separator: " "))]"
            throw TextProblem(message: message)
        }
        return .at(
            minutes: try Self.field(parts[0], range: 0...59),
            hours: try Self.field(parts[1], range: 0...23),
            days: try Self.field(parts[2], range: 1...31),
            months: try Self.field(parts[3], range: 1...12, names: Self.monthNames),
            weekdays: try Self.field(parts[4], range: 0...6, names: Self.weekdayNames)
        )
    }

    private static let monthNames = CivilTime.monthNames.map { $0.lowercased() }
    private static let weekdayNames = CivilTime.weekdayNames.map { $0.lowercased() }

    private static func field(
        _ text: String,
        range: ClosedRange<Int>,
        names: [String] = []
    ) throws(TextProblem) -> Field {
        var field = Field()
        for item in text.split(separator: ",") { try Self.add(String(item), range: range, names: names, to: &field) }
        return field
    }

    /// Adds the values of one item of a field, such as `*`, `3`, `1-5`, `*/10`, `1-30/2` or `mon`.
    private static func add(
        _ item: String,
        range: ClosedRange<Int>,
        names: [String],
        to field: inout Field
    ) throws(TextProblem) {
        let steps = item.split(separator: "/", omittingEmptySubsequences: false)
        let ends = steps[0].split(separator: "-", omittingEmptySubsequences: false)
        var first = range.lowerBound
        var last = range.upperBound
        let isAny = ends[0] == "*" || ends[0] == "?"
        if !isAny {
            first = try Self.number(ends[0], range: range, names: names)
            guard ends.count <= 2 else { throw TextProblem(message: "too many hyphens: \(item)") }
            last = ends.count == 2 ? try Self.number(ends[1], range: range, names: names) : first
        }
        guard steps.count <= 2 else { throw TextProblem(message: "too many slashes: \(item)") }
        let step = steps.count == 2 ? try Self.number(steps[1], range: range, names: []) : 1
        // `5/10` begins at 5 and has no end.
        if steps.count == 2, ends.count == 1 { last = range.upperBound }
        if first < range.lowerBound {
            let message = "beginning of range (\(first)) below minimum (\(range.lowerBound)): \(item)"
            throw TextProblem(message: message)
        }
        if last > range.upperBound {
            throw TextProblem(message: "end of range (\(last)) above maximum (\(range.upperBound)): \(item)")
        }
        if first > last {
            throw TextProblem(message: "beginning of range (\(first)) beyond end of range (\(last)): \(item)")
        }
        guard step > 0 else { throw TextProblem(message: "step of range should be a positive number: \(item)") }
        field.values.formUnion(stride(from: first, through: last, by: step))
        if isAny, step == 1 { field.isAny = true }
    }

    private static func number(
        _ text: Substring,
        range: ClosedRange<Int>,
        names: [String]
    ) throws(TextProblem) -> Int {
        if let place = names.firstIndex(of: text.lowercased()) { return place + range.lowerBound }
        if let number = Int(text) { return number }
        let reason = "strconv.Atoi: parsing \(GoSyntax.quoted(String(text))): invalid syntax"
        throw TextProblem(message: "failed to parse int from \(text): \(reason)")
    }
}
