import Core
import Foundation
import Storage
import TestSupport
import Testing
import Transport

@testable import Store

/// A store that succeeds another one begins above all revisions that clients have seen.
@Suite(.timeLimit(.minutes(3))) struct SuccessorTests {
    private static let now = Instant(nanosecondsSinceEpoch: 1_800_000_000 * 1_000_000_000)

    private static func forcing(_ path: String) -> StoreMemberConfiguration {
        var configuration = StoreMemberConfiguration(dataDirectory: path)
        configuration.segmentBytes = 16 << 10
        configuration.forcesNewCluster = true
        return configuration
    }

    private static func expectCompacted(_ revision: Int64, in member: StoreMember) async {
        let error = await #expect(throws: StoreError.self) {
            try await member.watch(start: [0], end: [0], from: revision + 1)
        }
        #expect(error?.code == .compacted)
    }

    /// The last restore is on another machine, which knows nothing of the two before it.
    @Test func aLaterSuccessorIsHigherWhateverItKnows() {
        let first = SuccessorRevision.first(after: 500, now: Self.now)
        let second = SuccessorRevision.first(after: first + 300, now: Self.now + .seconds(10))
        let third = SuccessorRevision.first(after: 200, now: Self.now + .seconds(20))
        #expect(first + 1_000_000 <= second && second + 1_000_000 <= third)
        #expect(third < 1 << 53)
    }

    @Test(arguments: [500, 1_900_000_000_000_000] as [Int64]) func aWrongClockIsNotReliedOn(known: Int64) {
        let unset = Instant(nanosecondsSinceEpoch: 60_000_000_000)
        #expect(SuccessorRevision.first(after: known, now: unset) == known + 1_000_000_000)
        #expect(SuccessorRevision.first(after: known, now: Self.now) >= known + 1_000_000_000)
    }

    @Test func theRevisionOfAStoreIsReadWhileItRunsAndWithoutItsMetaPages() async throws {
        let store = try await WrittenStore(9)
        let member = try await WrittenStore.open(store.path)
        _ = try await member.put([1], [1])
        #expect(SuccessorRevision.known(in: store.path) == store.revision + 1)
        await member.shutdown()
        try PosixDisk(path: store.path + "/state").open("state.mdb").write([UInt8](repeating: 7, count: 8192), at: 0)
        #expect(SuccessorRevision.known(in: store.path) == store.revision + 1)
        #expect(SuccessorRevision.known(in: store.path + "/absent") == nil)
    }

    /// The replaced store ran on a machine whose clock was years ahead.
    @Test(arguments: [false, true]) func aRestoreBeginsAboveTheReplacedStore(isStateFile: Bool) async throws {
        let store = try await WrittenStore(9)
        let target = try TemporaryDirectory()
        let file = isStateFile ? store.path + "/state/state.mdb" : target.path + "/snapshot.db"
        if !isStateFile {
            try await withServedStore(dataDirectory: store.path) { port, _ in try await saveSnapshot(of: port, to: file)
            }
        }
        let seen: Int64 = 8_000_000_000_000_000
        var restore = StoreRestore(path: file, dataDirectory: target.path + "/restored")
        restore.skipsHashCheck = isStateFile
        restore.replacedRevision = seen
        #expect(try restore.run().revision > seen)
        let member = try await WrittenStore.open(target.path + "/restored")
        #expect(try await store.check(member) == 0)
        await Self.expectCompacted(seen, in: member)
        await member.shutdown()
    }

    /// The log is ahead of the state, as after a power cut, and its last write depends on the revision of the one
    /// before.
    @Test func aForcedClusterAppliesItsLogBeforeItSkipsAhead() async throws {
        let store = try await WrittenStore(9)
        let older = try store.copy()
        let former = try await WrittenStore.open(store.path)
        _ = try await former.put([1], [1])
        _ = try await former.put([1], [2], expectedModRevision: store.revision + 1, lease: 0)
        await former.shutdown()
        try FileManager.default.removeItem(atPath: store.path + "/state")
        try FileManager.default.copyItem(atPath: older.path + "/state", toPath: store.path + "/state")
        let member = try await StoreMember.open(Self.forcing(store.path), logger: silentLogger)
        #expect(try await member.get([1]).value?.value == [2])
        await Self.expectCompacted(store.revision + 900, in: member)
        let revision = try await member.currentRevision()
        var events = try await member.watch(start: [1], end: [], from: revision + 1).makeAsyncIterator()
        _ = try await member.put([1], [3])
        #expect(try await events.next()?.events.map(\.revision) == [revision + 1])
        await member.shutdown()
    }

    @Test func aForcedStartThatIsCutOffIsFinishedByAnOrdinaryOne() async throws {
        let store = try await WrittenStore(9)
        let former = try #require(try MemberIdentity(in: PosixDisk(path: store.path)))
        try ForcedCluster(
            directory: PosixDisk(path: store.path),
            logDisk: PosixDisk(path: store.path + "/log"),
            state: StateFile(disk: PosixDisk(path: store.path + "/state")),
            settings: WriteAheadLog.Settings(segmentSize: 16 << 10),
            isSuccessor: true
        ).make()
        let member = try await WrittenStore.open(store.path)
        #expect(member.memberID == former.member && member.clusterID != former.cluster)
        await Self.expectCompacted(store.revision + 900, in: member)
        let revision = try await member.currentRevision()
        await member.shutdown()
        let again = try await WrittenStore.open(store.path)
        #expect(again.clusterID == member.clusterID)
        #expect(try await again.currentRevision() == revision)
        await again.shutdown()
    }

    @Test func aMemberThatNeverGotItsDataIsNotForced() async throws {
        let directory = try TemporaryDirectory()
        var configuration = Self.forcing(directory.path)
        let members = try StoreClusterConfiguration.initialMembers(in: "a=http://a:1,b=http://b:1")
        configuration.cluster = .init(name: "a", peerURLs: ["http://a:1"], clientURLs: [], initialMembers: members)
        try await StoreMember.open(configuration, logger: silentLogger).shutdown()
        let error = await #expect(throws: StoreError.self) {
            _ = try await StoreMember.open(configuration, logger: silentLogger)
        }
        #expect(error?.message == "\(directory.path) has no data to force a new cluster from")
    }

    @Test(.enabled(if: MartletProcess.isBuilt, "martlet is not built"))
    func aMemberThatWasLeftBehindStopsAlthoughTheClusterHasANewID() async throws {
        try await StoreCluster(2).running { cluster in
            let survivor = cluster.members[0]
            let other = cluster.members[1]
            try await cluster.stop()
            try await StoreMember.open(Self.forcing(survivor.directory.path), logger: silentLogger).shutdown()
            // The other member runs until it meets the survivor, so it is not its start that fails.
            try cluster.start(other)
            let peer = try HTTPClient(
                endpoint: .tcp(host: "127.0.0.1", port: other.peerPort),
                tls: nil,
                logger: silentLogger
            )
            try await eventually { (try? await peer.execute(HTTPRequestHead(method: "GET", path: "/version"))) != nil }
            await peer.shutdown()
            try cluster.start(survivor)
            try await eventually { !other.isRunning }
        }
    }
}
