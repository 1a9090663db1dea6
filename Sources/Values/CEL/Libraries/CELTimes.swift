internal import Core

/// The CEL functions that return the components of times.
enum CELTimes {
    static func call(
        _ name: String,
        on timestamp: CELTimestamp,
        arguments: [CELValue]
    ) throws(CELEvaluationError) -> CELValue {
        var offset: Int64 = 0
        if !arguments.isEmpty {
            guard arguments.count == 1, case .string(let zone) = arguments[0] else { throw .noSuchOverload }
            guard let ahead = Self.offset(of: zone, at: timestamp) else {
                throw .message("unknown time zone \(zone)")
            }
            offset = Int64(ahead)
        }
        let time = CivilTime(secondsSinceEpoch: timestamp.seconds + offset)
        switch name {
        case "getFullYear": return .int(Int64(time.year))
        case "getMonth": return .int(Int64(time.month - 1))
        case "getDayOfYear": return .int(Int64(time.dayOfYear))
        case "getDayOfMonth": return .int(Int64(time.day - 1))
        case "getDate": return .int(Int64(time.day))
        case "getDayOfWeek": return .int(Int64(time.weekday))
        case "getHours": return .int(Int64(time.hour))
        case "getMinutes": return .int(Int64(time.minute))
        case "getSeconds": return .int(Int64(time.second))
        case "getMilliseconds": return .int(Int64(timestamp.nanoseconds / 1_000_000))
        default: throw .noSuchOverload
        }
    }

    static func call(_ name: String, _ duration: CELDuration) throws(CELEvaluationError) -> CELValue {
        switch name {
        case "getHours": return .int(duration.nanoseconds / 3_600_000_000_000)
        case "getMinutes": return .int(duration.nanoseconds / 60_000_000_000)
        case "getSeconds": return .int(duration.nanoseconds / 1_000_000_000)
        case "getMilliseconds": return .int(duration.nanoseconds / 1_000_000)
        default: throw .noSuchOverload
        }
    }

    /// The UTC offset in seconds at a timestamp, for a fixed offset such as `-02:30` or `02:30`, or a named time zone.
    /// Nil when there is no such zone.
    private static func offset(of zone: String, at timestamp: CELTimestamp) -> Int? {
        if zone.isEmpty { return 0 }
        if let fixed = TimeText.zoneOffset(zone) ?? TimeText.zoneOffset("+" + zone) { return fixed }
        return TimeZoneRules.named(zone)?.offset(at: timestamp.seconds)
    }
}
