import Core
import Testing

@testable import Balancer

/// Nodes on a simulated link, which pass in steps of 50 ms: each at every fourth.
private struct SimulatedLink {
    struct Station {
        var election: AddressElection
        var phase: Int
        var inbox: [AddressClaims] = []
        var isEligible = true
        var isRunning = true
        var isConnected = true
        var holds = false
        var announces = false
    }

    private static let address = IPAddress(ipv4Number: 0xC000_02F0)
    var stations: [Station]
    private var step = 0

    init(phases: [Int]) {
        self.stations = phases.enumerated().map { Station(election: AddressElection(node: "n\($0)"), phase: $1) }
    }

    /// Those that clients can reach and that renew the address.
    var holders: [Int] {
        self.stations.indices.filter { self.stations[$0].holds && self.stations[$0].isConnected }
            .filter { self.stations[$0].isRunning }
    }

    /// Returns the most holders that there were at a time.
    @discardableResult
    mutating func run(milliseconds: Int) -> Int {
        var most = 0
        for _ in 0..<milliseconds / 50 {
            self.step += 1
            let now = Instant(nanosecondsSinceEpoch: Int64(self.step) * 50_000_000)
            // Those that pass at the same time do not hear each other before.
            let frames = self.stations.indices.flatMap { self.pass($0, now: now) }
            for place in self.stations.indices where self.stations[place].isConnected {
                self.stations[place].inbox += frames.compactMap(AddressClaims.init(frame:))
            }
            most = max(most, self.holders.count)
        }
        return most
    }

    private mutating func pass(_ place: Int, now: Instant) -> [[UInt8]] {
        var station = self.stations[place]
        guard station.isRunning, self.step % 4 == station.phase else { return [] }
        let eligible: Set = station.isEligible ? [Self.address] : []
        let outcome = station.election.pass(eligible: eligible, heard: station.inbox, now: now)
        station.inbox = []
        station.holds = outcome.held[Self.address] != nil
        station.announces = outcome.held[Self.address] == true
        self.stations[place] = station
        return station.isConnected ? outcome.heartbeat.frames : []
    }
}

struct AddressElectionTests {
    private static let phases = (0..<64).map { [$0 & 3, $0 >> 2 & 3, $0 >> 4] }

    private static func settled(_ phases: [Int]) throws -> (link: SimulatedLink, holder: Int) {
        var link = SimulatedLink(phases: phases)
        #expect(link.run(milliseconds: 6000) == 1)
        return (link, try #require(link.holders.first))
    }

    @Test func oneOtherNodeTakesOverFromAStoppedOneAndKeepsTheAddress() throws {
        for phases in Self.phases {
            var (link, first) = try Self.settled(phases)
            link.stations[first].isRunning = false
            #expect(link.run(milliseconds: 1200) == 1)
            let second = link.holders
            #expect(second.count == 1, "\(phases)")
            link.stations[first].isRunning = true
            link.run(milliseconds: 200)
            #expect(link.run(milliseconds: 3000) == 1)
            #expect(link.holders == second, "\(phases)")
        }
    }

    @Test func afterAPartitionOneHolderIsLeftAndAnnouncesAgain() throws {
        for phases in Self.phases {
            var (link, first) = try Self.settled(phases)
            link.stations[first].isConnected = false
            #expect(link.run(milliseconds: 1200) == 1)
            link.run(milliseconds: 6000)
            #expect(link.stations.allSatisfy { !$0.announces })
            link.stations[first].isConnected = true
            link.run(milliseconds: 600)
            #expect(link.holders.map { link.stations[$0].announces } == [true], "\(phases)")
        }
    }

    @Test func aNodeThatBecomesIneligibleHandsOverWithoutTheSilence() throws {
        for phases in Self.phases {
            var (link, first) = try Self.settled(phases)
            link.stations[first].isEligible = false
            #expect(link.run(milliseconds: 800) == 1)
            #expect(link.holders.count == 1 && link.holders != [first], "\(phases)")
        }
    }

    @Test func twoLostHeartbeatsChangeNothing() throws {
        for phases in Self.phases {
            var (link, first) = try Self.settled(phases)
            link.stations[first].isConnected = false
            #expect(link.run(milliseconds: 400) == 0)
            link.stations[first].isConnected = true
            #expect(link.run(milliseconds: 2000) == 1)
            #expect(link.holders == [first])
        }
    }

    @Test func framesHoldAnyNumberOfClaimsAndSurviveDamage() throws {
        var heartbeat = AddressClaims(node: String(repeating: "n", count: 253))
        for number in 1...120 { heartbeat.claims[try #require(IPAddress("2001:db8::\(number)"))] = .holder }
        let frames = heartbeat.frames
        #expect(frames.allSatisfy { $0.count <= 1280 })
        let heard = frames.compactMap { AddressClaims(frame: $0 + [0, 0, 0]) }
        #expect(heard.reduce(into: [:]) { $0.merge($1.claims) { one, _ in one } } == heartbeat.claims)
        let whole = (0..<frames[0].count).filter { AddressClaims(frame: Array(frames[0].prefix($0))) != nil }
        #expect(whole == Array(stride(from: 258, to: frames[0].count, by: 18)))
    }
}
