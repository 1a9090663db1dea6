import Testing

@testable import Transport

/// The choice of the connection that has to make room.
struct ConnectionQuotaTests {
    /// Adds one connection for each name, numbered from 0, and returns the numbers of the evicted ones.
    private static func evicted(_ clients: [String], total: Int, perClient: Int = .max) -> [Int] {
        var quota = ConnectionQuota()
        let limits = ConnectionQuota.Limits(total: total, perClient: perClient)
        return clients.enumerated().flatMap { quota.add($0.offset, of: $0.element, within: limits).map(\.id) }
    }

    @Test func aClientAtItsLimitDisplacesOnlyItself() {
        #expect(Self.evicted(["a", "b", "b", "b", "b"], total: 10, perClient: 2) == [1, 2])
    }

    @Test func theClientThatHoldsTheMostMakesRoom() {
        let clients = ["peer"] + Array(repeating: "flood", count: 99) + ["newcomer", "flood"]
        #expect(Self.evicted(clients, total: 100) == [1, 2])
    }

    @Test func aFloodFromManyAddressesDoesNotDisplaceANewcomer() {
        let clients = (0..<100).map { "flood \($0)" } + ["newcomer", "newcomer", "newcomer"]
        #expect(Self.evicted(clients, total: 100) == [0, 1, 2])
    }

    @Test func closedConnectionsAndLoweredLimitsCount() {
        var quota = ConnectionQuota()
        for id in 0..<4 { _ = quota.add(id, of: "a", within: .init(total: 4, perClient: 4)) }
        let removals = [quota.remove(0), quota.remove(0)]
        #expect(removals == [true, false])
        let evicted = quota.add(4, of: "b", within: .init(total: 2, perClient: 2))
        #expect(evicted.map(\.id) == [1, 2])
    }

    @Test(arguments: [256, 1024, 20_000, 1 << 20, Int.max]) func descriptorsAreLeftForFiles(_ descriptors: Int) {
        let (anonymous, authenticated) = ConnectionGate.limits(descriptors: descriptors)
        #expect(anonymous.total + authenticated.total <= descriptors / 8 * 5)
        #expect(anonymous.perClient < anonymous.total)
    }
}
