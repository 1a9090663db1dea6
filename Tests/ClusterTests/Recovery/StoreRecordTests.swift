import Core
import Linux
import StateFiles
import Testing

@testable import HighAvailability
@testable import NodeConfiguration
@testable import NodeState

/// The faults of a store that can be told without opening it.
struct StoreRecordTests {
    private let fixture: BackupFixture
    private let options: ClusterOptions
    private let record: StoreRecord

    init() async throws {
        self.fixture = try BackupFixture()
        self.options = try self.fixture.options(role: .controlPlane)
        self.record = StoreRecord(ClusterLayout(self.options))
        try await self.fixture.shell("mkdir -p data/store/log; touch data/store/identity")
        try self.record.noteOpening(clusterID: 7)
    }

    @Test func aStoreThatWasBeingReplacedIsNotSalvaged() throws {
        let identity = "\(ClusterLayout(self.options).store)/identity"
        try Files.remove(identity)
        #expect(self.record.failure(of: self.options) == .damaged("\(identity) is missing", isSalvageable: true))
        try self.record.expectAnotherStore()
        #expect(self.record.failure(of: self.options) == .missing)
    }

    @Test func aRemovedMemberStaysDownUntilItIsForced() throws {
        #expect(self.record.failure(of: self.options) == nil)
        try self.record.noteIfFinal(.removed)
        #expect(self.record.failure(of: self.options) == .removed)
        var forced = self.options
        forced.forcesNewCluster = true
        #expect(self.record.failure(of: forced) == nil)
    }

    @Test func aStoreWhoseFinalFailureIsDamagedStaysDown() throws {
        try Files.write([], to: self.record.finalFile.path)
        #expect(self.record.failure(of: self.options) == .superseded(by: nil))
        try self.record.noteOpening(clusterID: 8)
        #expect(self.record.failure(of: self.options) == nil)
    }
}
