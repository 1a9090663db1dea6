import Testing
import VolumeCopies

/// The exhaustive search would be content with a volume that is never mounted. These say where pods get it again.
struct CrossingTests {
    private typealias Event = VolumeWorld.Event

    private static let deletion: [Event] = [.endPod(node: 0), .deleteClaim, .reclaim]
    private static let move: [Event] = [.endPod(node: 0), .seal, .copy(to: 1), .depart, .settle]

    private static func world(after events: [Event]) throws -> VolumeWorld {
        var world = VolumeWorld(nodeCount: 2)
        for event in [.write, .backUp, .write] + events + [.settle] { try world.apply(event) }
        return world
    }

    /// Returns each node's copies that have data, with their last rows.
    private static func disks(after events: [Event]) throws -> [[String]] {
        let world = try Self.world(after: events)
        #expect(world.state?.decide().condition == .ready)
        return world.disks.map { $0.filter(\.copy.hasData).map { "\($0.copy.place.name) \($0.rows)" }.sorted() }
    }

    @Test func aRestoreTakesKeptDataBack() throws {
        let restore: [Event] = [.restoreStore, .restoreVolume(node: 0, isChosen: false), .expire(node: 0)]
        #expect(try Self.disks(after: Self.deletion + restore) == [["live 2"], []])
        #expect(try Self.disks(after: Self.deletion + [.undo, .write] + restore) == [["live 3"], []])
    }

    @Test func aRestoreFollowsAMove() throws {
        let events = Self.move + [.write, .restoreStore, .restoreVolume(node: 0, isChosen: false)]
        #expect(try Self.disks(after: events) == [["restored 1"], ["live 3"]])
    }

    @Test func anInterruptedMoveIsCancelledOrFinishedAndLeavesOneCopy() throws {
        let copied: [Event] = [.endPod(node: 0), .seal, .copy(to: 1)]
        #expect(try Self.disks(after: copied + [.killMove]) == [["live 2"], []])
        #expect(try Self.disks(after: copied + [.depart, .decide, .cutStep(after: 1)]) == [[], ["live 2"]])
    }

    @Test func goingBackKeepsTheNewerCopy() throws {
        let restore: [Event] = [.restoreStore, .restoreVolume(node: 0, isChosen: true)]
        #expect(try Self.disks(after: Self.move + restore) == [["live 1"], ["replaced-0 2"]])
    }

    /// The other nodes of a restored cluster come back later than its control plane.
    @Test func goingBackHoldsForANodeThatReturnsLater() throws {
        let recovered = Self.move + [.deleteClaim, .reclaim, .undo, .disconnect(node: 1)]
        let restore: [Event] = [.restoreStore, .restoreVolume(node: 0, isChosen: true), .settle, .reconnect]
        #expect(try Self.disks(after: recovered + restore) == [["live 1"], ["replaced-0 2"]])
    }

    @Test func aBackupWaitsUntilAllNodesHaveAnswered() throws {
        let events: [Event] = [.loseDisk(node: 0), .disconnect(node: 1), .restoreVolume(node: 0, isChosen: false)]
        #expect(try Self.world(after: events).state?.decide().condition == .unconfirmed(silentNodes: ["1"]))
        #expect(try Self.disks(after: events + [.settle, .reconnect]) == [["live 1"], []])
    }

    /// The disk was only not mounted, and its copy has been through an undo since the backup.
    @Test func aDiskThatComesBackDoesNotPassForTheBackupThatStoodIn() throws {
        var world = try Self.world(after: Self.deletion + [.undo])
        let disk = world.disks[0]
        for event in [.loseDisk(node: 0), .restoreStore, .restoreVolume(node: 0, isChosen: false), .settle, .write]
            as [Event]
        {
            try world.apply(event)
        }
        var elsewhere = world
        world.disks[0] = disk
        #expect(world.state?.decide().condition == .undecided)
        elsewhere.disks[1] = disk
        try elsewhere.apply(.settle)
        #expect(elsewhere.state?.decide().condition == .forked(other: PlacedCopy(disk[0].copy, on: "1")))
    }

    /// A tenant names another's deleted volume, and a compromised node says that it has moved to where that is kept.
    @Test func aRecoveredVolumeDoesNotLeadToAnotherOwnersCopy() {
        var binding = VolumeBinding(node: "compromised")
        binding.owner = VolumeOwner(claim: "shop/data", tenant: "second")
        var departed = VolumeCopy(volume: "v", place: .moved, generation: 1)
        departed.destination = "honest"
        departed.owner = VolumeOwner(claim: "shop/data", tenant: "second")
        func step(ifKeptFor tenant: String) -> VolumeDecision.Step? {
            var kept = VolumeCopy(volume: "v", place: .kept, generation: 2)
            kept.owner = VolumeOwner(claim: "shop/data", tenant: tenant)
            let copies = [PlacedCopy(departed, on: "compromised"), PlacedCopy(kept, on: "honest")]
            return LocalVolumeState(binding: binding, copies: copies, silentNodes: []).decide().step
        }
        #expect(step(ifKeptFor: "first") == nil)
        #expect(step(ifKeptFor: "second") != nil)
    }

    /// A person has recovered the volume in a namespace that was made anew, and moved it. Then the store is restored.
    @Test func aBackupDoesNotTakeThePlaceOfAnotherOwnersNewerCopy() {
        var binding = VolumeBinding(node: "former", generation: 2)
        binding.owner = VolumeOwner(claim: "shop/data", tenant: "first")
        var restored = VolumeCopy(volume: "v", place: .restored, generation: 2)
        restored.owner = VolumeOwner(claim: "shop/data", tenant: "first")
        var live = VolumeCopy(volume: "v", place: .live, generation: 204)
        live.owner = VolumeOwner(claim: "shop/data", tenant: "second")
        func decision(withLiveCopyOn node: String) -> VolumeDecision {
            let copies = [PlacedCopy(restored, on: "former"), PlacedCopy(live, on: node)]
            return LocalVolumeState(binding: binding, copies: copies, silentNodes: []).decide()
        }
        #expect(decision(withLiveCopyOn: "other").condition == .undecided)
        #expect(decision(withLiveCopyOn: "other").step == nil)
        #expect(decision(withLiveCopyOn: "former").condition == .ready)
    }

    /// Any node could say that it has a newer copy.
    @Test func aVolumeFollowsOnlyTheWordOfItsOwnNode() throws {
        let events = Self.move + [.restoreStore, .loseDisk(node: 0), .restoreVolume(node: 0, isChosen: false)]
        let state = try #require(try Self.world(after: events).state)
        #expect(state.binding.node == "0" && state.decide().condition == .undecided)
        #expect(state.candidates.filter(state.isNewest).map(\.name) == ["1/live/v"])
        #expect(try Self.disks(after: events + [.recover(node: 1, place: .live)]) == [["restored 1"], ["live 2"]])
    }
}
