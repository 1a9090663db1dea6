import Linux
import Testing

@testable import Machines

/// The reading of /etc/subuid.
struct SubordinateIDTests {
    private static let table = "ada:100000:1000\nadam:200000:65536\n1000:300000:65536\nbob:4294967295:4294967295\nbad"

    @Test func aUserGetsTheFirstRangeThatIsLargeEnough() {
        #expect(SubordinateIDs.range(of: ["ada", "1000"], in: Self.table)?.host == 300_000)
        #expect(SubordinateIDs.range(of: ["ada", "1001"], in: Self.table) == nil)
    }

    @Test func theSuggestedRangeOverlapsNoOther() {
        #expect(SubordinateIDs.firstFree(in: ["", ""]) == 100_000)
        #expect(SubordinateIDs.firstFree(in: ["ada:100000:65536", "bob:165536:65536"]) == 231_072)
    }
}
