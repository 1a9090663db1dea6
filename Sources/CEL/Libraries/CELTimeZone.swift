internal import Core
internal import FoundationEssentials

/// Time zones as Go's `time.LoadLocation` and cel-go know them.
enum CELTimeZone {
    /// Names of the time zone database that name no region. Foundation knows more such words, which mean nothing there.
    private static let bare: Set<String> = [
        "CET", "CST6CDT", "Cuba", "EET", "EST", "EST5EDT", "Egypt", "Eire", "GB", "GB-Eire", "GMT", "GMT+0", "GMT-0",
        "GMT0", "Greenwich", "HST", "Hongkong", "Iceland", "Iran", "Israel", "Jamaica", "Japan", "Kwajalein", "Libya",
        "MET", "MST", "MST7MDT", "NZ", "NZ-CHAT", "Navajo", "PRC", "PST8PDT", "Poland", "Portugal", "ROC", "ROK",
        "Singapore", "Turkey", "UCT", "Universal", "W-SU", "WET", "Zulu",
    ]

    /// The UTC offset in seconds at a timestamp, for a fixed offset such as `-02:30` or `02:30`, or a named time zone.
    /// Nil when there is no such zone.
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
