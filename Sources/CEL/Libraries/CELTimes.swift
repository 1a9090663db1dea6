internal import Core
internal import FoundationEssentials

/// The parts of times.
enum CELTimes {
    static func call(
        _ name: String,
        on timestamp: CELTimestamp,
        arguments: [CELValue]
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

extension CELTimes {
    /// Time zones as Go's `time.LoadLocation` and cel-go know them.
    enum CELTimeZone {
        /// Names of the time zone database that name no region. Foundation knows more such words, which mean nothing
        /// there.
        private static let bare: Set<String> = [
            "CET", "CST6CDT", "Cuba", "EET", "EST", "EST5EDT", "Egypt", "Eire", "GB", "GB-Eire", "GMT", "GMT+0",
            "GMT-0",
            "GMT0", "Greenwich", "HST", "Hongkong", "Iceland", "Iran", "Israel", "Jamaica", "Japan", "Kwajalein",
            "Libya",
            "MET", "MST", "MST7MDT", "NZ", "NZ-CHAT", "Navajo", "PRC", "PST8PDT", "Poland", "Portugal", "ROC", "ROK",
            "Singapore", "Turkey", "UCT", "Universal", "W-SU", "WET", "Zulu",
        ]

        /// The UTC offset in seconds at a timestamp, for a fixed offset such as `-02:30` or `02:30`, or a named time
        /// zone. Nil when there is no such zone.
        static func offset(of zone: String, at timestamp: CELTimestamp) -> Int? {
            if zone == "UTC" || zone.isEmpty { return 0 }
            return TimeText.zoneOffset(zone) ?? TimeText.zoneOffset("+" + zone) ?? Self.named(zone, timestamp)
        }

        private static func named(_ zone: String, _ timestamp: CELTimestamp) -> Int? {
            guard zone.contains("/") || Self.bare.contains(zone) else { return nil }
            let moment = Date(timeIntervalSince1970: Double(timestamp.seconds))
            return TimeZone(identifier: zone)?.secondsFromGMT(for: moment)
        }
    }
}
