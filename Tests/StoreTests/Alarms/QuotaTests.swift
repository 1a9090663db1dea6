import MVCC
import Storage
import TestSupport
import Testing

@testable import Store

/// A store that is full, and the way out of it.
@Suite(.needs(TestTools.etcdctl))
struct QuotaTests {
    /// Puts values over and over until the store refuses one; returns the newest revision.
    private static func fill(_ member: StoreMember) async throws -> Int64 {
        var revision: Int64 = 0
        for _ in 0..<1_000 {
            do {
                guard case .stored(let stored) = try await member.put([1], [UInt8](repeating: 1, count: 50_000)) else {
                    continue
                }
                revision = stored
            } catch let error as StoreError where error.code == .noSpace {
                return revision
            }
        }
        Issue.record("the store never became full")
        return revision
    }

    private static let keys: Range<UInt8> = 0..<60

    /// Puts a value under each of `keys`, which together exceed the quota, so that no compaction can make room.
    private static func fillWithPresentValues(_ member: StoreMember) async throws {
        for key in Self.keys { _ = try? await member.put([key], [UInt8](repeating: 1, count: 50_000)) }
        try await eventually { member.writeBlocker != nil }
    }

    private static func get(_ path: String, _ port: Int) async throws -> String {
        let answer = try await PlainAnswer.get(path, port)
        return "\(answer.status) \(answer.text)"
    }

    @Test func anAlarmStopsWritesUntilItIsDisarmed() async throws {
        try await withServedStore(configure: { $0.quotaBytes = 2 << 20 }) { port, member in
            let etcdctl = Etcdctl(endpoint: "127.0.0.1:\(port)")
            let last = try await Self.fill(member)
            let line = "memberID:\(member.memberID) alarm:NOSPACE \n"
            #expect(try await etcdctl.run("alarm", "list").text == line)
            let refused = try await etcdctl.run("put", "k", "v")
            #expect(refused.errors.contains("etcdserver: mvcc: database space exceeded"))
            #expect(try await Self.get("/health", port) == #"503 {"health":"false","reason":"ALARM NOSPACE"}"#)
            #expect(try await Self.get("/health?exclude=NOSPACE", port) == #"200 {"health":"true","reason":""}"#)
            #expect(try await Self.get("/readyz", port) == "200 ok\n")

            #expect(try await etcdctl.run("compact", "--physical", "\(last)").status == 0)
            #expect(try await etcdctl.run("alarm", "disarm").text == line)
            #expect(try await etcdctl.run("alarm", "list").text.isEmpty)
            #expect(try await Self.get("/health", port) == #"200 {"health":"true","reason":""}"#)
            // What was compacted away is room again.
            #expect(try await etcdctl.run("put", "k", "v").text == "OK\n")
        }
    }

    @Test func anEmptiedStoreTakesWritesAgainByItself() async throws {
        try await withServedStore(configure: { $0.quotaBytes = 2 << 20 }) { _, member in
            try await Self.fillWithPresentValues(member)
            for _ in 0..<2 {
                _ = try await member.makeRoom()
                try await member.waitForSweep(through: member.currentRevision())
            }
            #expect(member.writeBlocker != nil, "present values fill it")
            for key in Self.keys { _ = try await member.delete([key], expectedModRevision: nil) }
            let clock = ManualWallClock()
            async let _ = member.reclaimSpace(clock: clock)
            try await clock.waitForSleeper()
            try await member.waitForSweep(through: member.currentRevision())
            clock.advance(by: .seconds(1))
            try await eventually { member.writeBlocker == nil }
            _ = try await member.put([1], [1])
        }
    }

    @Test func laterDeletionsFreeTheirSpaceAlsoIfAWriteHasEndedTheAlarm() async throws {
        let quota = 2 << 20
        try await withServedStore(configure: { $0.quotaBytes = quota }) { _, member in
            try await Self.fillWithPresentValues(member)
            for key in Self.keys {
                _ = try await member.delete([key], expectedModRevision: nil)
                guard member.writeBlocker != nil else { continue }
                _ = try await member.makeRoom()
                try await member.waitForSweep(through: member.view().numbers.compactRevision)
            }
            try #require(member.writeBlocker == nil)
            try #require(try member.state.sizeInUse() > quota / 10 * 9)
            async let _ = member.reclaimSpace(clock: ManualWallClock())
            try await eventually { try member.state.sizeInUse() < quota / 2 }
        }
    }

    @Test func theAlarmOfALostMemberIsDisarmedByAnother() async throws {
        try await withServedStore { _, member in
            _ = try await member.submit(.alarm(.activate(Alarm(.noSpace, of: member.memberID ^ 1))))
            await #expect(throws: StoreError.self) { try await member.put([1], [1]) }
            #expect(try await member.makeRoom())
            _ = try await member.put([1], [1])
        }
    }

    @Test func aStoreThatIsStillFullRaisesTheAlarmAgain() async throws {
        try await withServedStore(configure: { $0.quotaBytes = 2 << 20 }) { port, member in
            let etcdctl = Etcdctl(endpoint: "127.0.0.1:\(port)")
            _ = try await Self.fill(member)
            _ = try await etcdctl.run("alarm", "disarm")
            #expect(try await etcdctl.run("alarm", "list").text.isEmpty)
            #expect(try await etcdctl.run("put", "k", "v").errors.contains("database space exceeded"))
            #expect(try await etcdctl.run("alarm", "list").text.contains("alarm:NOSPACE"))
            // Deletions go on.
            #expect(try await etcdctl.run("del", "--prefix", "").text == "1\n")
        }
    }
}
