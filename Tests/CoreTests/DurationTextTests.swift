import Core
import Testing

struct DurationTextTests {
    private static let durations: [(String, Int64)] = [
        ("0", 0), ("-0", 0), ("+5s", 5_000_000_000), ("-1.5h", -5_400_000_000_000), ("1m1ms", 60_001_000_000),
        (".5us", 500), ("1.\u{B5}s", 1000), ("1\u{3BC}s", 1000), ("1.9ns", 1), ("0.000065s", 65_000),
        ("2562047h47m16.854775807s", .max),
    ]

    @Test(arguments: Self.durations) func durationsAreExact(text: String, nanoseconds: Int64) throws {
        #expect(try DurationText.parse(text) == nanoseconds)
        #expect(try DurationText.parse(DurationText.encode(nanoseconds: nanoseconds)) == nanoseconds)
        #expect(try DurationText.parse(DurationText.inSeconds(nanoseconds: nanoseconds)) == nanoseconds)
        #expect(DurationText.decode(text) == (nanoseconds == .max ? nil : nanoseconds))
    }

    @Test(arguments: [
        ("", "invalid"), ("-", "invalid"), ("s", "invalid"), (".s", "invalid"), ("1.2.3s", "invalid"),
        ("2562047h47m16.854775808s", "invalid"), ("9223372036854775807ns.1s", "invalid"),
        ("99999999999999999999h", "invalid"), ("1h5", "missing unit in"), ("1d", #"unknown unit "d" in"#),
    ])
    func errorsHaveGosWords(text: String, reason: String) {
        let error = #expect(throws: DurationText.ParseError.self) { try DurationText.parse(text) }
        #expect(error?.message == "time: \(reason) duration \"\(text)\"")
    }

    private static let measured: [(Duration, String)] = [
        (.seconds(-1), "0s"), (.nanoseconds(1234), "1.234µs"), (.nanoseconds(1_234_567), "1.235ms"),
        (.nanoseconds(59_999_600_000), "1m0s"), (.seconds(Int64.max), "2555555h33m20s"),
    ]

    @Test(arguments: Self.measured) func messagesHaveThreeDecimals(duration: Duration, text: String) {
        #expect(DurationText.rounded(duration) == text)
    }
}
