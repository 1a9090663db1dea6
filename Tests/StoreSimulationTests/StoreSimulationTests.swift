import Foundation
import TestSupport
import Testing

@testable import Store

@Suite struct StoreSimulationTests {
    /// Seeds that once found a bug.
    private static let regressions: [UInt64] = [
        1_795_718_304, 1_795_726_579, 1_795_727_200, 1_795_732_403, 1_795_732_955,
    ]

    /// The seeds to run: the usual ones, or SIMULATION_SEEDS of them from SIMULATION_SEED on.
    static var seeds: [UInt64] {
        LongTests.seeds(fromEnvironment: "SIMULATION") ?? LongTests.cases(1...400 as ClosedRange<UInt64>, few: 2)
            + Self.regressions
    }

    /// How much of a failing run's trace is printed.
    static var traceLines: Int {
        ProcessInfo.processInfo.environment["SIMULATION_TRACE"].flatMap { Int($0) } ?? 60
    }

    /// Everything at once, on whole members. A failure names its seed.
    @Test(arguments: Self.seeds) func survivesEverything(seed: UInt64) throws {
        let outcome = try Simulation.run(seed: seed, plan: SimulationPlan(seed: seed))
        if ProcessInfo.processInfo.environment["SIMULATION_COUNTS"] != nil {
            print(seed, outcome.revisions, outcome.counts.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" })
        }
        if outcome.violation != nil || ProcessInfo.processInfo.environment["SIMULATION_TRACE"] != nil {
            let traced = try Simulation.run(seed: seed, plan: SimulationPlan(seed: seed), keepsTrace: true)
            print(
                "seed \(seed), the end of its trace:\n" + traced.trace.suffix(Self.traceLines).joined(separator: "\n")
            )
        }
        #expect(outcome.violation == nil, "seed \(seed)")
        #expect(outcome.revisions > 1, "seed \(seed)")
    }

    /// A sole member, whose log's thread applies entries itself where nothing else is to be done.
    @Test(arguments: LongTests.cases(1...24 as ClosedRange<UInt64>))
    func aSoleMemberSurvivesEverything(seed: UInt64) throws {
        var plan = SimulationPlan(seed: seed)
        plan.members = 1
        plan.changeEvery = nil
        plan.appliesInPlace = true
        let outcome = try Simulation.run(seed: seed, plan: plan)
        #expect(outcome.violation == nil, "seed \(seed)")
        #expect(outcome.counts["applied in place", default: 0] > 0, "seed \(seed)")
    }

    /// Power goes while members start, again and again.
    @Test func startsThatAreCutOffLoseNothing() throws {
        var cutOff = 0
        let seeds = LongTests.cases(1...12 as ClosedRange<UInt64>, few: 2)
        for seed in seeds {
            var plan = SimulationPlan(seed: seed)
            plan.changeEvery = nil
            plan.faults = [.powerCutAtStart, .powerCut]
            plan.faultEvery = .milliseconds(600)
            let outcome = try Simulation.run(seed: seed, plan: plan)
            #expect(outcome.violation == nil, "seed \(seed)")
            cutOff += outcome.counts["starts cut off", default: 0]
        }
        #expect(cutOff > seeds.count)
    }

    /// A state that is full refuses what adds to it, and takes it again once there is room.
    @Test(arguments: LongTests.cases(1...12 as ClosedRange<UInt64>))
    func aFullStateIsEmptiedAgain(seed: UInt64) throws {
        var plan = SimulationPlan(seed: seed)
        plan.quotaBytes = 300 << 10
        plan.faults = [.kill, .powerCut, .partition, .transfer]
        let outcome = try Simulation.run(seed: seed, plan: plan)
        #expect(outcome.violation == nil, "seed \(seed)")
        #expect(outcome.counts["room made", default: 0] > 0, "seed \(seed): \(outcome.counts)")
    }

    /// A disk that is full takes nothing and loses nothing, and its member goes on once there is room.
    @Test(arguments: LongTests.cases(1...12 as ClosedRange<UInt64>, few: 2))
    func aFullDiskIsWaitedFor(seed: UInt64) throws {
        var plan = SimulationPlan(seed: seed)
        plan.members = seed.isMultiple(of: 2) ? 1 : 3
        plan.appliesInPlace = plan.members == 1
        plan.changeEvery = nil
        plan.quotaBytes = nil
        plan.faults = [.fullDisk, .fullDisk, .kill, .powerCut]
        plan.faultEvery = .milliseconds(700)
        let outcome = try Simulation.run(seed: seed, plan: plan)
        #expect(outcome.violation == nil, "seed \(seed)")
        let rejections = outcome.counts.filter { $0.key.hasSuffix("errors: noSpace") }
        #expect(!rejections.isEmpty, "seed \(seed): \(outcome.counts)")
        #expect(outcome.counts["members stopped"] == nil, "seed \(seed)")
    }

    /// Two of three members are lost for good. The third is told to go on alone, and has all that was acknowledged.
    @Test(arguments: [false, true]) func aMemberGoesOnAlone(powerCut: Bool) throws {
        let simulation = try Simulation.quiet()
        defer { simulation.end() }
        let leader = try simulation.awaitLeader()
        for number in 0..<30 { try simulation.put("/k/\(number % 3)", "a\(number)", on: leader) }
        simulation.pass(.milliseconds(300))
        let survivor = try #require(simulation.present.first { $0 !== leader })
        for machine in simulation.present where machine !== survivor {
            machine.isRetired = true
            machine.turnOff(powerCut: true)
        }
        survivor.forcesNewCluster = true
        for value in ["b", "c"] {
            simulation.turnOff(survivor, powerCut: powerCut)
            #expect(try simulation.awaitLeader() === survivor)
            try simulation.put("/k/0", value, on: survivor)
            #expect(survivor.serving?.member.memberTable.members.count == 1)
        }
        #expect(simulation.truth.violation == nil)
    }

    /// Without it no failure could be looked at again.
    @Test(arguments: LongTests.cases([7, 37, 5075] as [UInt64]))
    func repeatsItself(seed: UInt64) throws {
        let first = try Simulation.run(seed: seed, plan: SimulationPlan(seed: seed), keepsTrace: true)
        let second = try Simulation.run(seed: seed, plan: SimulationPlan(seed: seed), keepsTrace: true)
        #expect(first.traceHash == second.traceHash)
        let place = zip(first.trace, second.trace).first { $0 != $1 }
        #expect(place == nil, "where they part")
    }
}
