import Foundation
import Testing

@testable import Core

struct TimeZoneRulesTests {
    /// Past years only, on which all versions of the database agree.
    @Test(arguments: [
        "Europe/Berlin", "Europe/Dublin", "America/New_York", "America/St_Johns", "America/Sao_Paulo", "Asia/Kolkata",
        "Australia/Lord_Howe", "Pacific/Apia", "Etc/GMT+5", "UTC",
    ])
    func offsetsAreFoundations(name: String) throws {
        let zone = try #require(TimeZoneRules.named(name))
        let other = try #require(TimeZone(identifier: name))
        let differing = stride(from: 0, to: 1_700_000_000, by: 1_000_003).filter { time in
            zone.offset(at: Int64(time)) != other.secondsFromGMT(for: Date(timeIntervalSince1970: Double(time)))
        }
        #expect(differing.isEmpty)
    }

    /// The first transition of the file, one in its table, and one by its footer.
    @Test(arguments: [
        ("1893-03-31T23:06:32Z", 3208, 3600), ("2024-03-31T01:00:00Z", 3600, 7200),
        ("2500-10-31T01:00:00Z", 7200, 3600),
    ])
    func clocksChangeOnTheSecond(moment: String, before: Int, after: Int) throws {
        let zone = try #require(TimeZoneRules.named("Europe/Berlin"))
        let time = try Self.seconds(moment)
        #expect(zone.offset(at: time - 1) == before)
        #expect(zone.offset(at: time) == after)
    }

    @Test(
        arguments: [
            ("EST5EDT,M3.2.0,M11.1.0", "2024-03-10T07:00:00Z", [-5, -4]),
            ("CET-1CEST,M3.5.0,M10.5.0/3", "2024-10-27T01:00:00Z", [2, 1]),
            ("IST-1GMT0,M10.5.0,M3.5.0/1", "2024-03-31T01:00:00Z", [0, 1]),
            ("<+1030>-10:30<+11>-11,M10.1.0,M4.1.0", "2024-04-06T15:00:00Z", [11, 10.5]),
            ("<-02>2<-01>,M3.5.0/-1,M10.5.0/0", "2024-03-31T01:00:00Z", [-2, -1]),
            ("IST-2IDT,M3.4.4/26,M10.5.0", "2024-03-29T00:00:00Z", [2, 3]),
            ("AAA0BBB,J60/0,J300", "2024-03-01T00:00:00Z", [0, 1]),
            ("AAA0BBB,59/0,300", "2024-02-29T00:00:00Z", [0, 1]),
            ("EST5EDT,0/0,J365/25", "2024-01-01T05:00:00Z", [-4, -4]),
        ] as [(String, String, [Double])]
    )
    func footersAreFollowed(text: String, moment: String, hours: [Double]) throws {
        let zone = try #require(POSIXTimeZone(text))
        let time = try Self.seconds(moment)
        let offsets = [zone.offset(at: time - 1), zone.offset(at: time)]
        #expect(offsets.map { Double($0) / 3600 } == hours)
    }

    @Test(arguments: [
        "", "Europe", "Europe/Mars", "Europe/../UTC", "../zoneinfo/UTC", "/UTC", "Europe//Berlin", "UTC\0", "localtime",
        "right/UTC",
    ])
    func otherNamesAreUnknown(name: String) {
        #expect(TimeZoneRules.named(name) == nil)
    }

    @Test func truncatedFilesAreRefused() throws {
        let bytes = Array(try Data(contentsOf: URL(filePath: "/usr/share/zoneinfo/Asia/Kolkata")))
        let accepted = (0...bytes.count).filter { TimeZoneRules(tzif: Array(bytes.prefix($0))) != nil }
        #expect(accepted == [bytes.count])
    }

    private static func seconds(_ moment: String) throws -> Int64 {
        Int64(try Date(moment, strategy: .iso8601).timeIntervalSince1970)
    }
}
