import Core
import Testing

struct CivilTimeTests {
    /// Year, month, day, hour, minute, second, day of the week, day of the year.
    private static let moments: [(Int64, [Int])] = [
        (0, [1970, 1, 1, 0, 0, 0, 4, 0]),
        (-1, [1969, 12, 31, 23, 59, 59, 3, 364]),
        (951_782_400, [2000, 2, 29, 0, 0, 0, 2, 59]),
        (4_107_542_400, [2100, 3, 1, 0, 0, 0, 1, 59]),
        (-62_135_596_801, [0, 12, 31, 23, 59, 59, 0, 365]),
        (253_402_300_799, [9999, 12, 31, 23, 59, 59, 5, 364]),
        (.max, [292_277_026_596, 12, 4, 15, 30, 7, 0, 338]),
        (.min, [-292_277_022_657, 1, 27, 8, 29, 52, 0, 26]),
    ]

    @Test(arguments: Self.moments) func momentsAreTakenApart(seconds: Int64, parts: [Int]) {
        let time = CivilTime(secondsSinceEpoch: seconds)
        let found = [
            time.year, time.month, time.day, time.hour, time.minute, time.second, time.weekday, time.dayOfYear,
        ]
        #expect(found == parts)
    }

    private static let fractions: [(Int32, TimeText.Fraction, String)] = [
        (120_000_000, .omitted, "10Z"), (120_000_999, .microseconds, "10.120000Z"), (0, .nanoseconds, "10.000000000Z"),
        (120_000_000, .shortest, "10.12Z"), (0, .shortest, "10Z"), (.max, .shortest, "10.999999999Z"),
    ]

    @Test(arguments: Self.fractions)
    func fractionsAreWritten(nanoseconds: Int32, fraction: TimeText.Fraction, end: String) {
        #expect(TimeText.encode(seconds: 10, nanoseconds: nanoseconds, fraction: fraction) == "1970-01-01T00:00:\(end)")
    }

    private static let timestamps: [(String, Int64, Int32)] = [
        ("2000-02-29T00:00:00Z", 951_782_400, 0), ("1970-01-01T00:00:00.25+01:30", -5400, 250_000_000),
        ("1970-01-01T00:00:00.1234567899-08:00", 28_800, 123_456_789), ("0001-01-01T00:00:00Z", -62_135_596_800, 0),
    ]

    @Test(arguments: Self.timestamps) func rfc3339IsRead(text: String, seconds: Int64, nanoseconds: Int32) throws {
        let time = try #require(TimeText.decode(text))
        #expect(time.seconds == seconds)
        #expect(time.nanoseconds == nanoseconds)
    }

    @Test(arguments: [
        "", "2100-02-29T00:00:00Z", "2024-04-31T00:00:00Z", "2024-13-01T00:00:00Z", "2024-01-01T24:00:00Z",
        "2024-01-01T00:00:60Z", "2024-01-01T00:00:00", "2024-01-01T00:00:00.Z", "2024-01-01T00:00:00+24:00",
        "2024-01-01t00:00:00z",
    ])
    func otherTextIsNoTime(text: String) {
        #expect(TimeText.decode(text) == nil)
    }

    private static let dates: [(Int64, String)] = [
        (784_111_777, "Sun, 06 Nov 1994 08:49:37 +0000"), (-1, "Wed, 31 Dec 1969 23:59:59 +0000"),
        (.min, "Mon, 01 Jan 0001 00:00:00 +0000"), (.max, "Fri, 31 Dec 9999 23:59:59 +0000"),
    ]

    @Test(arguments: Self.dates) func rfc1123IsWritten(seconds: Int64, text: String) {
        #expect(TimeText.rfc1123(seconds: seconds, zoneName: "+0000") == text)
    }
}
