import Core
import Testing

@testable import Balancer

struct PortUsageTests {
    @Test func onlyListenersThatOthersCanReachCount() {
        let table = """
              sl  local_address rem_address   st tx_queue
               0: 00000000:0016 00000000:0000 0A 00000000:00000000 00:00000000
               1: 3500007F:0035 00000000:0000 0A 00000000:00000000 00:00000000
               2: 010200C0:0050 020200C0:8000 01 00000000:00000000 00:00000000
               3: 00000000000000000000000001000000:0277 00000000000000000000000000000000:0000 0A 00000000:00000000
               4: 00000000000000000000000000000000:192B 00000000000000000000000000000000:0000 0A 00000000:00000000
               5: 010200C0:007B 00000000:0000 07 00000000:00000000 00:00000000
               6: broken
            """
        #expect(PortUsage.listeners(in: table, isTCP: true) == ["22/TCP", "6443/TCP"])
        #expect(PortUsage.listeners(in: table, isTCP: false) == ["123/UDP"])
    }

    @Test func aServerKeepsItsPortWhileItRestarts() {
        var usage = PortUsage(after: [:], now: Instant(nanosecondsSinceEpoch: 0))
        let start = Instant(nanosecondsSinceEpoch: 0)
        let wanted = ["22/TCP", "22/UDP"] as Set
        #expect(usage.answer(for: wanted, listening: ["22/TCP"], now: start) == ["22/TCP": false, "22/UDP": true])
        #expect(usage.answer(for: wanted, listening: [], now: start + .seconds(5))["22/TCP"] == false)
        #expect(usage.answer(for: wanted, listening: [], now: start + PortUsage.holdTime)["22/TCP"] == true)
    }

    @Test func aPortThatWasUsedBeforeARebootWaitsForItsServer() {
        let start = Instant(nanosecondsSinceEpoch: 0)
        let report = ["22/TCP": false, "80/TCP": true]
        var usage = PortUsage(after: report, now: start)
        #expect(usage.answer(for: Set(report.keys), listening: [], now: start + PortUsage.holdTime) == report)
        let later = start + PortUsage.holdTimeAfterStart
        #expect(usage.answer(for: ["22/TCP"], listening: [], now: later) == ["22/TCP": true])
    }
}
