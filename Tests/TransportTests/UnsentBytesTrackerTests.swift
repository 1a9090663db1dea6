import Testing

@testable import Transport

/// Which peers are dropped because they do not read.
@Suite struct UnsentBytesTrackerTests {
    private final class Connection {}

    private let connections = (0..<3).map { _ in Connection() }
    private var ids: [ObjectIdentifier] { self.connections.map { ObjectIdentifier($0) } }
    private var tracker = UnsentBytesTracker(limits: .init(connectionBytesMax: 100, bytesMax: 150))

    /// So many ticks let everybody go on; the next one does not.
    private static func tick(_ tracker: inout UnsentBytesTracker, times: Int) {
        for _ in 0..<times { #expect(tracker.tick().dropped == []) }
    }

    @Test func belowItsLimitsNobodyIsDropped() {
        var tracker = self.tracker
        #expect(tracker.update(self.ids[0], bytes: 100, hasSent: false) == false)
        #expect(tracker.update(self.ids[1], bytes: 50, hasSent: false) == false)
        Self.tick(&tracker, times: 100)
        #expect(tracker.tick().isTooMuch == false)
    }

    @Test func whoTakesNothingOfTooMuchIsDroppedAfterAWhile() {
        var tracker = self.tracker
        #expect(tracker.update(self.ids[0], bytes: 101, hasSent: false) == true)
        #expect(tracker.tick().isTooMuch)
        Self.tick(&tracker, times: StallTimeout.ticks - 1)
        let last = tracker.tick()
        #expect(last.dropped == [self.ids[0]] && !last.isTooMuch)
        #expect(tracker.bytes == 0)
    }

    @Test func whoReadsIsKept() {
        var tracker = self.tracker
        for _ in 0..<10 {
            tracker.update(self.ids[0], bytes: 140, hasSent: true)
            Self.tick(&tracker, times: StallTimeout.ticks)
        }
    }

    /// No more than needed: the others may stay as soon as all together hold little enough.
    @Test func ofAllTogetherTheLongestIdleGoFirst() {
        var tracker = self.tracker
        for id in self.ids { tracker.update(id, bytes: 60, hasSent: false) }
        tracker.update(self.ids[0], bytes: 55, hasSent: true)
        Self.tick(&tracker, times: StallTimeout.ticks)
        #expect(tracker.tick().dropped == [self.ids[1]])
        #expect(tracker.bytes == 115)
        #expect(tracker.tick().isTooMuch == false)
    }
}
