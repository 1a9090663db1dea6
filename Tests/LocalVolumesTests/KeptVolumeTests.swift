import Core
import Foundation
import Linux
import Logging
import RPC
import RPCMessages
import Testing
import VolumeCopies
import Wire

@testable import LocalVolumes

/// The records and the kept copies of a node's volumes, in a real directory.
final class KeptVolumeTests {
    private let root = "/tmp/martlet-kept-\(UUID())"

    deinit { try? Files.removeTree(self.root) }

    private func driver(_ change: (inout LocalVolumeDriver.Configuration) -> Void = { _ in }) -> LocalVolumeDriver {
        var configuration = LocalVolumeDriver.Configuration(nodeName: "n", directory: self.root, socket: "/nowhere")
        configuration.mayErase = { _ in true }
        change(&configuration)
        return LocalVolumeDriver(configuration, clock: SystemWallClock(), logger: Logger(label: "test"))
    }

    /// Makes a copy with a record as earlier versions wrote it.
    private func plant(_ id: String, of claim: String = "a/a", in place: String = ".deleted") throws {
        try Files.makeDirectories("\(self.root)/\(place)/\(id)/data", mode: 0o700)
        let text = "size=1\nsource=\nproject=0\ncreated=0\nclaim=\(claim)\ntenant=first\ndeleted=1\n"
        try Files.write(Array(text.utf8), to: "\(self.root)/\(place)/\(id)/record")
    }

    private func copies() throws -> [String] {
        try VolumeDirectory(root: self.root).copies().map { "\($0.volume) \($0.place.name) \($0.generation)" }
    }

    private func create(_ id: String, former: String?, tenant: String = "first", uid: String = "new") async throws {
        let request = CSI.CreateVolumeRequest {
            $0.name = id
            $0.volumeCapabilities = [CSI.VolumeCapability { $0.mount = CSI.VolumeCapability.MountVolume() }]
            $0.parameters = [LocalCSIDriver.claimKeys.namespace: "a", LocalCSIDriver.claimKeys.name: "a"]
            $0.parameters[LocalCSIDriver.formerVolumeKey] = former
            $0.parameters[LocalCSIDriver.tenantParameter] = tenant
            $0.parameters[VolumeBinding.claimUIDParameter] = uid
        }
        _ = try await self.driver().create(request)
    }

    @Test func theNamespaceThatKeepsMostLosesAVolumeFirst() async throws {
        for number in 1000...2000 { try self.plant("v\(number)", of: number == 1000 ? "a/a" : "b/b") }
        try await self.driver().sweeper.expire(retention: nil)
        #expect(try self.copies().prefix(2) == ["v1000 kept 1", "v1002 kept 1"])
        #expect(VolumeDirectory(root: self.root).displacedClaims == ["b/b"])
    }

    @Test func noCopyIsErasedWithoutTheWordOfTheAPI() async throws {
        for id in ["bound", "deleted"] { try self.plant(id) }
        let silent = self.driver {
            $0.mayErase = { _ in throw CancellationError() }
            $0.isDiskShort = { _ in true }
        }
        await #expect(throws: CancellationError.self) { try await silent.sweeper.expire(retention: .zero) }
        await #expect(throws: CancellationError.self) { try await silent.sweeper.makeRoom() }
        #expect(try self.copies() == ["bound kept 1", "deleted kept 1"])
        try await self.driver { $0.mayErase = { $0 == "deleted" } }.sweeper.expire(retention: .zero)
        #expect(try self.copies() == ["bound kept 1"])
    }

    @Test func nothingGivesWayForWhatCannotFit() async throws {
        try self.plant("v")
        try await self.driver().sweeper.makeRoom(for: 1 << 60)
        #expect(try self.copies() == ["v kept 1"])
        try await self.driver { $0.isDiskShort = { _ in true } }.sweeper.makeRoom()
        #expect(try self.copies() == [])
    }

    @Test func noSnapshotIsMadeOfAnOlderCopy() async throws {
        try self.plant("v", in: ".")
        let request = CSI.CreateSnapshotRequest {
            $0.name = "s"
            $0.sourceVolumeId = "v"
            $0.parameters = [VolumeBinding.sourceGenerationParameter: "2"]
        }
        let error = await #expect(throws: GRPCStatus.self) { _ = try await self.driver().create(request) }
        #expect(error?.message.contains("is of generation 1 here, but 2 is the newest") == true)
    }

    @Test func anInterruptedResetLeavesNoHalfOfAVolume() throws {
        try self.plant("a", in: ".")
        try self.plant("b")
        VolumeDirectory(root: self.root).prepareRemoval()
        #expect(try self.copies() == [])
        try self.driver().shelves.removeLeftovers()
        #expect(try Files.names(in: self.root) == [])
    }

    @Test func anInterruptedErasureIsFinished() throws {
        try self.plant(".erasing-1")
        try self.driver().shelves.removeLeftovers()
        #expect(try Files.names(in: "\(self.root)/.deleted") == [])
    }

    @Test func onlyItsOwnerRecoversACopyAndOnlyOnce() async throws {
        try self.plant("v")
        await #expect(throws: GRPCStatus.self) { try await self.create("v", former: "v", tenant: "other") }
        for _ in 1...2 { try await self.create("v", former: "v") }
        #expect(try self.copies() == ["v live 2"])
        // By now the volume may have been handed to another claim.
        await #expect(throws: GRPCStatus.self) { try await self.create("v", former: "v", uid: "later") }
    }

    @Test func noEmptyVolumeTakesThePlaceOfAKeptOne() async throws {
        try self.plant("v")
        try await self.create("v", former: nil)
        #expect(try self.copies() == ["v kept 1"])
    }

    @Test func anOlderCopyIsNotMounted() throws {
        try self.plant("v", in: ".")
        let driver = self.driver()
        let error = #expect(throws: GRPCStatus.self) {
            try driver.store.publish(driver.item(.volume, "v"), generation: 2, at: "\(self.root)/pod", flags: [])
        }
        #expect(error?.message.contains("is of generation 1 here, but 2 is the newest") == true)
    }

    /// A record without its first line looks like one from before there were checksums.
    @Test func aDamagedRecordIsNeverTakenForAnEarlierOne() async throws {
        try self.plant("v")
        try await self.create("v", former: "v")
        let path = "\(self.root)/v/record"
        try Files.write(Array(Files.read(path).dropFirst()), to: path)
        #expect(try self.copies() == ["v live 0"])
    }

    @Test(arguments: [false, true]) func aVolumeWithoutItsRecordIsKeptToo(isRecovered: Bool) async throws {
        try self.plant("v", in: ".")
        try Files.remove("\(self.root)/v/record")
        let driver = self.driver()
        var order = CopyOrder(.recover(generation: 9), for: VolumeCopy(volume: "v", place: .live, generation: 0))
        order.owner = VolumeOwner(claim: "a/a", tenant: "first")
        if isRecovered { try await driver.carryOut(order) }
        try await driver.delete(driver.item(.volume, "v"), of: "a/a")
        #expect(try self.copies() == [isRecovered ? "v kept 9" : "v kept 0"])
    }

    @Test func aLaterPlaceNeverReplacesAnEarlierCopy() async throws {
        for place in [".", ".deleted"] { try self.plant("v", in: place) }
        let driver = self.driver()
        try await driver.delete(driver.item(.volume, "v"))
        #expect(try self.copies().map { $0.prefix(6) } == ["v kept", "v repl"])
    }
}
