import Core
import Documents
import Linux
import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// What `/stats/summary` is made of.
struct StatsTests {
    private static let start = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)

    @Test func ratesAreOfTheTimeSinceTheLookBefore() {
        let rates = UsageRates()
        func rate(_ seconds: Int, _ used: UInt64, of name: String = "c") -> UInt64 {
            let now = Self.start + .seconds(seconds)
            return rates.rate(of: name, nanoseconds: used, age: .seconds(100), now: now)
        }
        #expect(rate(0, 50_000_000_000) == 500_000_000, "since it began")
        #expect(rate(10, 52_000_000_000) == 200_000_000)
        #expect(rate(12, 60_000_000_000) == 200_000_000, "another reader right after")
        #expect(rate(20, 53_000_000_000) == 100_000_000)
        #expect(rate(30, 1_000_000_000) == 0, "a count that went back")
        rates.keep(only: ["d"])
        #expect(rate(40, 50_000_000_000) == 500_000_000)
        #expect(rate(40, .max, of: "e") <= 1_000_000_000_000_000_000)
    }

    @Test func theKernelsCountsAreUnderstood() {
        let time = ProcessorTime("cpu  100 1 50 900 7 2 3 4 0 0\ncpu0 1 2 3\nbtime 1700000000\n")
        #expect(time?.nanoseconds == 1_600_000_000)
        #expect(time?.startedAt == 1_700_000_000)
        #expect(ProcessorTime("") == nil)
        let text = """
            Inter-|   Receive                                                |  Transmit
             face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls
                lo: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16
              eth0: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16
            vethab: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16
            """
        let interfaces = NodeStats.interfaces(text)
        #expect(interfaces.map(\.name) == ["eth0"])
        #expect(interfaces.first?.received.bytes == 1 && interfaces.first?.received.errors == 3)
        #expect(interfaces.first?.sent.bytes == 9 && interfaces.first?.sent.packets == 10)
        #expect(interfaces.first?.sent.errors == 11 && interfaces.first?.sent.drops == 12)
    }

    @Test func partsAreNamedAsEver() throws {
        let fields = StatsFields(now: Self.start)
        let memory = CRI.MemoryUsage {
            $0.workingSetBytes = CRI.UInt64Value { $0.value = 5 }
            $0.usageBytes = CRI.UInt64Value { $0.value = 7 }
        }
        #expect(fields.memory(memory)["availableBytes"] == nil, "there is no limit")
        #expect(fields.memory(memory)["workingSetBytes"] == 5)
        let interface = NetworkCounters.all("  eth0: 1 2 3 4 5 6 7 8 9 10 11 12")
        let network = try #require(fields.network(interface))
        #expect(network["name"] == "eth0" && network["rxBytes"] == 1)
        #expect(fields.network([]) == nil)
        var system = FileSystemUsage(type: 0, capacityBytes: 10, availableBytes: 4, inodes: 8, inodesFree: 5)
        // One byte is reserved for root.
        system.usedBytes = 5
        let files = JSONValue.object(fields.files(system))
        #expect(files["usedBytes"] == 5 && files["inodesUsed"] == 3 && files["availableBytes"] == 4)
        #expect(files["time"] == "2023-11-14T22:13:20Z")
    }
}
