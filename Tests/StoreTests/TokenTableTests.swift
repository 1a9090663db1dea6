import Testing

@testable import Store

struct TokenTableTests {
    @Test func equivalentTokensAndUsersStayApart() {
        var table = TokenTable(timeToLive: .seconds(60))
        table.add("K.1", for: "Kate", now: .zero)
        #expect(table.use("\u{212A}.1", revision: 1, now: .zero) == nil)
        table.remove(user: "\u{212A}ate")
        #expect(table.use("K.1", revision: 1, now: .zero) != nil)
        table.remove(user: "Kate")
        #expect(table.use("K.1", revision: 1, now: .zero) == nil)
    }
}
