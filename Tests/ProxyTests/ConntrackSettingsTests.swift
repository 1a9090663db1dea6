import Testing

@testable import Proxy

struct ConntrackSettingsTests {
    @Test func anAdministratorsChoicesAreKept() {
        #expect(ConntrackSettings.wanted("tcp_timeout_established", current: 600, cores: 2) == nil)
        #expect(ConntrackSettings.wanted("tcp_timeout_close_wait", current: 30, cores: 2) == nil)
        #expect(ConntrackSettings.wanted("max", current: 1 << 20, cores: 2) == nil)
    }

    @Test(arguments: [(1, 131_072), (16, 524_288)]) func theTableGrowsWithTheCores(cores: Int, entries: Int) {
        #expect(ConntrackSettings.wanted("max", current: 8192, cores: cores) == entries)
        #expect(ConntrackSettings.wanted("buckets", current: 8192, cores: cores) == entries / 4)
    }
}
