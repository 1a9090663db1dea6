internal import Core

/// The parts of times.
enum CELTimes {
    static func call(
        _ name: String,
        _ timestamp: CELTimestamp,
        _ arguments: [CELValue]
    ) throws(CELEvaluationError) -> CELValue {
        var offset: Int64 = 0
        if !arguments.isEmpty {
            guard arguments.count == 1, case .string(let zone) = arguments[0] else { throw .noSuchOverload }
            guard let ahead = CELTimeZone.offset(of: zone, at: timestamp) else {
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
}
