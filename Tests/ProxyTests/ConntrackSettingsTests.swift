import Testing

@testable import Proxy

struct ConntrackSettingsTests {
    @Test func anAdministratorsChoicesAreKept() {
        #expect(ConntrackSettings.establishedTimeout.wanted(current: 600, cores: 2) == nil)
        #expect(ConntrackSettings.closeWaitTimeout.wanted(current: 30, cores: 2) == nil)
        #expect(ConntrackSettings.entries.wanted(current: 1 << 20, cores: 2) == nil)
    }

    @Test(arguments: [(1, 131_072), (16, 524_288)]) func theTableGrowsWithTheCores(cores: Int, entries: Int) {
        #expect(ConntrackSettings.entries.wanted(current: 8192, cores: cores) == entries)
        #expect(ConntrackSettings.buckets.wanted(current: 8192, cores: cores) == entries / 4)
    }
}
