import Settings
import Testing

@testable import NodeConfiguration

struct PortRangeTests {
    @Test(arguments: [
        ("30000-32767", 30_000...32_767), ("30000+100", 30_000...30_100), ("31000", 31_000...31_000),
    ])
    func rangesAreRead(_ text: String, _ expected: ClosedRange<Int>) {
        #expect((try? PortRange(flagText: text))?.ports == expected)
    }

    @Test(arguments: ["", "-", "0-5", "5-4", "1-70000", "65000+1000", "a-b", "1-2-3", "+5", "-5"])
    func otherTextIsNoRange(_ text: String) {
        #expect((try? PortRange(flagText: text))?.ports == nil)
    }
}
