internal import Core

/// A moment as the CRI log format writes it: RFC 3339, UTC, nine digits of a second.
struct LogTime: Equatable {
    /// `2026-01-02T03:04:05.000000006Z`
    let text: [UInt8]

    /// From nanoseconds since the Unix epoch.
    init(nanosecondsSinceEpoch: Int64) {
        let time = Instant(nanosecondsSinceEpoch: nanosecondsSinceEpoch)
        let seconds = time.secondsSinceEpoch
        let nanoseconds = time.nanosecondOfSecond
        var text: [UInt8] = []
        text.reserveCapacity(30)
        TimeText.append(seconds: seconds, nanoseconds: nanoseconds, fraction: .nanoseconds, to: &text)
        self.text = text
    }
}
