import Core
import Settings
import Testing

@testable import NodeConfiguration
@testable import NodeProcesses
@testable import Reporting
@testable import Supervision

/// The decisions about addresses, ranges and slow starts, without any network.
struct RoamingDecisionTests {
    private let begin = Instant(nanosecondsSinceEpoch: 0)

    /// Returns the seconds at which a node moves, if its machine has the address 192.0.2.N for each digit N, one per
    /// second. The node starts at 1, and 0 stands for no address.
    private func moves(_ digits: String) -> [Int] {
        var settling = AddressSettling()
        var current = IPAddress("192.0.2.1")
        return digits.enumerated().compactMap { second, digit in
            let present = IPAddress("192.0.2.\(digit)")
            let moves = settling.observe(
                [present].compactMap(\.self),
                current: [current].compactMap(\.self),
                fallback: IPAddress("192.0.2.0"),
                now: self.begin + .seconds(second)
            )
            if moves { current = present }
            return moves ? second : nil
        }
    }

    @Test(arguments: [("1221", [2]), ("121212", []), ("1000001", []), ("1000022", [6]), ("100000011", [6, 8])])
    func onlyAddressesThatStayAreFollowed(digits: String, seconds: [Int]) {
        #expect(self.moves(digits) == seconds)
    }

    @Test func aFlappingLinkIsFollowedOnceItRests() {
        let digits = String(repeating: "2211", count: 20) + String(repeating: "3", count: 40)
        #expect(self.moves(digits) == [1, 3, 5, 7, 9, 11, 110])
    }

    @Test func aPlannedRestartIsNoFailure() {
        var schedule = ProcessSchedule(roles: ProcessRole.allCases, now: self.begin)
        #expect(schedule.takeDue(now: self.begin) == ProcessRole.allCases)
        #expect(schedule.ended(.node, .signal(4, hasSuspect: false), now: self.begin) != nil)
        schedule.beginRestart(of: ProcessRole.allCases, now: self.begin)
        #expect(schedule.ended(.api, .exit(status: 1), now: self.begin) == nil)
        let later = self.begin + .seconds(1)
        #expect(schedule.stop == nil && schedule.takeDue(now: later) == [])
        schedule.finishRestart(now: later)
        #expect(schedule.takeDue(now: later) == ProcessRole.allCases)
    }

    @Test(arguments: [
        ("192.168.1.0/24", "10.244.0.0/16 10.96.0.0/12"), ("10.100.0.2/32", "10.244.0.0/16 10.196.0.0/16"),
        ("10.0.0.0/8", "172.28.0.0/16 172.29.0.0/16"), ("10.0.0.0/8 172.16.0.0/12", "198.18.0.0/16 198.19.0.0/16"),
        ("0.0.0.0/0", ""),
    ])
    func freeRangesAreFound(used: String, expected: String) throws {
        let options = try ClusterOptions(flags: ["--data-dir": "/nonexistent", "--node-ip": "192.0.2.1"])
        let ranges = used.split(separator: " ").compactMap { CIDR(String($0)) }
        let networks = HostNetworks(uses: ranges.map { .init(range: $0, description: "") })
        let free = RangeKind.allCases.compactMap { networks.freeRanges($0, for: options) }
        #expect(free.map(\.flagText).joined(separator: " ") == expected)
    }

    @Test func gatewaysAndTheEndsOfNetworksAreReserved() {
        let networks = ["192.0.2.1/25", "198.51.100.0/31", "2001:db8::1/64"].compactMap { CIDR($0) }
        let routes = "Iface\tDestination\tGateway \neth0\t00000000\t020200C0\neth0\t000200C0\t00000000"
        let reserved = ReservedAddress.all(networks: networks, routes: routes)
        #expect(reserved.map(\.address.description) == ["192.0.2.2", "192.0.2.0", "192.0.2.127", "2001:db8::"])
    }

    @Test func aStartIsAwaitedWhileItMakesProgress() {
        var progress = StartProgress(now: self.begin)
        let steps: [(ConsoleEvent.Kind, String, Int)] = [
            (.stepSlow, "store", 30), (.stepDone, "store", 100), (.stepSlow, "pod CIDR", 130),
        ]
        for (kind, name, second) in steps {
            var event = ConsoleEvent(kind, "")
            event.step = name
            progress.read(event, now: self.begin + .seconds(second))
        }
        #expect(progress.awaited == "the step \"pod CIDR\"")
        for (second, isBusy, isStuck) in [
            (219, false, false), (220, false, true), (899, true, false), (900, true, true),
        ] {
            #expect(progress.isStuck(now: self.begin + .seconds(second)) { isBusy } == isStuck)
        }
        // A program of an earlier version has only lines of text.
        progress.read(ConsoleEvent(.text, "a line"), now: self.begin + .seconds(200))
        #expect(!progress.isStuck(now: self.begin + .seconds(319)) { false })
    }
}
