import Core
import KubernetesAPI
import Testing
import Wire

@testable import Kubelet

/// When the node is short of something, and for how long.
struct EvictionMachineTests {
    private static let start = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)

    private static func usage(_ signal: EvictionSignal, _ available: Int64, of capacity: Int64 = 1000) -> NodeUsage {
        NodeUsage(readings: [signal: NodeUsage.Reading(available: available, capacity: capacity)])
    }

    /// Sizes are in GiB.
    @Test(
        arguments: [
            (1000, 150, false, 0), (1000, 30, false, 10), (1000, 10, false, 30), (1000, 9, true, 31),
            (100, 16, false, 0),
            (100, 15, false, 5), (100, 5, false, 15), (100, 4, true, 16),
        ] as [(Int64, Int64, Bool, UInt64)]
    )
    func byDefaultImagesGoBeforePods(capacity: Int64, free: Int64, evicts: Bool, collected: UInt64) {
        let configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: "/s")
        for signal in [EvictionSignal.nodeFSAvailable, .imageFSAvailable] {
            var machine = EvictionMachine(thresholds: configuration.evictionThresholds, transitionPeriod: .zero)
            #expect(
                (machine.observe(Self.usage(signal, free << 30, of: capacity << 30), now: Self.start) != nil) == evicts
            )
        }
        let bytes = configuration.imageBytesToFree(capacity: UInt64(capacity << 30), available: UInt64(free << 30))
        #expect(bytes == collected << 30)
    }

    @Test func hardThresholdActsAtOnceAndItsConditionLingers() throws {
        var machine = EvictionMachine(
            thresholds: [EvictionThreshold(signal: .memoryAvailable, value: .amount(Quantity(100)))],
            transitionPeriod: .seconds(300)
        )
        #expect(machine.observe(Self.usage(.memoryAvailable, 100), now: Self.start) == nil)
        #expect(machine.pressures.isEmpty)
        let shortage = machine.observe(Self.usage(.memoryAvailable, 99), now: Self.start + .seconds(10))
        #expect(shortage?.resource == "memory")
        #expect(machine.pressures == [.memory])
        #expect(machine.observe(Self.usage(.memoryAvailable, 500), now: Self.start + .seconds(20)) == nil)
        #expect(machine.pressures == [.memory])
        _ = machine.observe(Self.usage(.memoryAvailable, 500), now: Self.start + .seconds(309))
        #expect(machine.pressures == [.memory])
        _ = machine.observe(Self.usage(.memoryAvailable, 500), now: Self.start + .seconds(310))
        #expect(machine.pressures.isEmpty)
    }

    @Test func softThresholdWaitsForItsGraceWithoutABreak() throws {
        var machine = EvictionMachine(
            thresholds: [EvictionThreshold(signal: .nodeFSAvailable, value: .share(0.1), grace: .seconds(60))],
            transitionPeriod: .zero
        )
        let low = Self.usage(.nodeFSAvailable, 99)
        #expect(machine.observe(low, now: Self.start) == nil)
        #expect(machine.pressures == [.disk])
        #expect(machine.observe(low, now: Self.start + .seconds(59)) == nil)
        #expect(machine.observe(Self.usage(.nodeFSAvailable, 100), now: Self.start + .seconds(60)) == nil)
        #expect(machine.pressures.isEmpty)
        #expect(machine.observe(low, now: Self.start + .seconds(70)) == nil)
        #expect(machine.observe(low, now: Self.start + .seconds(130))?.resource == "ephemeral-storage")
    }

    @Test func whatWasMetStaysMetUntilEnoughIsWonBack() throws {
        var machine = EvictionMachine(
            thresholds: [
                EvictionThreshold(
                    signal: .pidAvailable,
                    value: .amount(Quantity(100)),
                    minReclaim: .amount(Quantity(50))
                )
            ],
            transitionPeriod: .zero
        )
        #expect(machine.observe(Self.usage(.pidAvailable, 120), now: Self.start) == nil)
        #expect(machine.observe(Self.usage(.pidAvailable, 99), now: Self.start) != nil)
        #expect(machine.observe(Self.usage(.pidAvailable, 149), now: Self.start) != nil)
        #expect(machine.observe(Self.usage(.pidAvailable, 150), now: Self.start) == nil)
        #expect(machine.observe(Self.usage(.pidAvailable, 120), now: Self.start) == nil)
    }

    @Test func memoryComesFirst() throws {
        var machine = EvictionMachine(
            thresholds: [
                EvictionThreshold(signal: .nodeFSInodesFree, value: .share(0.05)),
                EvictionThreshold(signal: .memoryAvailable, value: .amount(Quantity(1024, format: .binarySI))),
            ],
            transitionPeriod: .zero
        )
        var usage = Self.usage(.nodeFSInodesFree, 0)
        usage.readings[.memoryAvailable] = NodeUsage.Reading(available: 1023, capacity: 1 << 30)
        #expect(machine.observe(usage, now: Self.start)?.resource == "memory")
        #expect(machine.pressures == [.memory, .disk])
    }

    @Test func unknownUsageIsNoShortage() throws {
        var machine = EvictionMachine(thresholds: EvictionThreshold.defaults, transitionPeriod: .zero)
        #expect(machine.observe(NodeUsage(), now: Self.start) == nil)
        #expect(machine.pressures.isEmpty)
    }
}
