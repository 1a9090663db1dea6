import Testing

@testable import Transport

/// Which peers are dropped because they do not read.
@Suite struct UnsentLedgerTests {
    private final class Connection {}

    private let connections = (0..<3).map { _ in Connection() }
    private var ids: [ObjectIdentifier] { self.connections.map { ObjectIdentifier($0) } }
    private var ledger = UnsentLedger(limits: .init(connectionBytesMax: 100, bytesMax: 150))

    /// So many ticks let everybody go on; the next one does not.
    private static func tick(_ ledger: inout UnsentLedger, times: Int) {
        for _ in 0..<times { #expect(ledger.tick().dropped == []) }
    }

    @Test func belowItsLimitsNobodyIsDropped() {
        var ledger = self.ledger
        #expect(ledger.update(self.ids[0], bytes: 100, hasSent: false) == false)
        #expect(ledger.update(self.ids[1], bytes: 50, hasSent: false) == false)
        Self.tick(&ledger, times: 100)
        #expect(ledger.tick().isTooMuch == false)
    }

    @Test func whoTakesNothingOfTooMuchIsDroppedAfterAWhile() {
        var ledger = self.ledger
        #expect(ledger.update(self.ids[0], bytes: 101, hasSent: false) == true)
        #expect(ledger.tick().isTooMuch)
        Self.tick(&ledger, times: StallTimeout.ticks - 1)
        let last = ledger.tick()
        #expect(last.dropped == [self.ids[0]] && !last.isTooMuch)
        #expect(ledger.bytes == 0)
    }

    @Test func whoReadsIsKept() {
        var ledger = self.ledger
        for _ in 0..<10 {
            ledger.update(self.ids[0], bytes: 140, hasSent: true)
            Self.tick(&ledger, times: StallTimeout.ticks)
        }
    }

    /// No more than needed: the others may stay as soon as all together hold little enough.
    @Test func ofAllTogetherTheLongestIdleGoFirst() {
        var ledger = self.ledger
        for id in self.ids { ledger.update(id, bytes: 60, hasSent: false) }
        ledger.update(self.ids[0], bytes: 55, hasSent: true)
        Self.tick(&ledger, times: StallTimeout.ticks)
        #expect(ledger.tick().dropped == [self.ids[1]])
        #expect(ledger.bytes == 115)
        #expect(ledger.tick().isTooMuch == false)
    }
}
