import Foundation
import MVCC
import Raft
import Storage
import Testing

/// What would break the log or the state never reaches the disk. A bug traps; what a peer can cause is an error.
@Suite struct InvariantTests {
    /// A log with the entries 1 to 3 of term 2, of which two are committed, and a vote for member 7.
    private static func makeLog() throws -> WriteAheadLog {
        let log = try WriteAheadLog.open(SimulatedDisk(), settings: .init(segmentSize: 4096)).log
        try log.append(hardState: Self.state(), entries: (1...3).map { Self.entry($0) }, mustSync: true)
        return log
    }

    private static func entry(_ index: UInt64, term: UInt64 = 2) -> LogEntry {
        LogEntry(term: Term(term), index: LogIndex(index), data: [1])
    }

    private static func state(term: UInt64 = 2, vote: UInt64 = 7, commit: UInt64 = 2) -> HardState {
        HardState(term: Term(term), vote: NodeID(vote), commitIndex: LogIndex(commit))
    }

    /// A state at revision 5. Its files are removed at once, since a process that traps cannot do that.
    private static func makeChange() throws -> KeyspaceChange {
        let path = NSTemporaryDirectory() + "martlet-state-" + UUID().uuidString
        defer { try? FileManager.default.removeItem(atPath: path) }
        let change = try StateFile(disk: PosixDisk(path: path)).change()
        change.setCurrentRevision(5)
        return change
    }

    enum Bug: String, CaseIterable, Codable {
        case gap, gapWithin, committedEntryReplaced, termGoesBack, secondVote, commitGoesBack, commitBeyondLog
        case snapshotBehindCommit, revisionGoesBack, compactionBeyondRevision

        func commit() throws {
            let log = try makeLog()
            switch self {
            case .gap: try log.append(hardState: nil, entries: [entry(5)], mustSync: true)
            case .gapWithin: try log.append(hardState: nil, entries: [entry(4), entry(6)], mustSync: true)
            case .committedEntryReplaced: try log.append(hardState: nil, entries: [entry(2)], mustSync: true)
            case .termGoesBack: try log.append(hardState: state(term: 1), entries: [], mustSync: true)
            case .secondVote: try log.append(hardState: state(vote: 8), entries: [], mustSync: true)
            case .commitGoesBack: try log.append(hardState: state(commit: 1), entries: [], mustSync: true)
            case .commitBeyondLog: try log.append(hardState: state(commit: 4), entries: [], mustSync: true)
            case .snapshotBehindCommit: try log.startOver(base: (LogIndex(1), Term(2)), hardState: nil)
            case .revisionGoesBack: try makeChange().setCurrentRevision(4)
            case .compactionBeyondRevision:
                let change = try makeChange()
                change.setCompactRevision(6)
                try change.commit()
            }
        }
    }

    @Test(arguments: Bug.allCases) func aBugTraps(bug: Bug) async {
        await #expect(processExitsWith: .failure) { [bug = bug as Bug] in
            // An error must not pass for the trap.
            try? bug.commit()
        }
    }

    @Test func anEntryOfAnEarlierTermIsAnError() throws {
        let log = try Self.makeLog()
        #expect(throws: StorageError.self) {
            try log.append(hardState: nil, entries: [Self.entry(4, term: 1)], mustSync: true)
        }
    }

    @Test func aRecordOfAnEarlierRevisionIsAnError() throws {
        let change = try Self.makeChange()
        let record = RevisionRecord(previous: nil, isTombstone: true, keyValue: KeyValue(key: [1], modRevision: 6))
        try change.append(record, at: Revision(main: 6))
        let error = #expect(throws: MVCCError.self) { try change.append(record, at: Revision(main: 6)) }
        #expect(error?.code == .corrupt)
    }

    @Test func aSnapshotThatIsNotWhatItsSenderSaysChangesNothing() throws {
        let path = NSTemporaryDirectory() + "martlet-state-" + UUID().uuidString
        defer { try? FileManager.default.removeItem(atPath: path) }
        let state = try StateFile(disk: PosixDisk(path: path))
        func advance(to number: Int64) throws {
            let change = try state.change()
            change.setCurrentRevision(number)
            change.setApplied(index: LogIndex(UInt64(number)), term: Term(1))
            try change.commit()
        }
        try advance(to: 5)
        let copy = try state.copy(to: path + "/copy")
        #expect(throws: StorageError.self) { try state.replace(withCopyAt: copy.path, applied: (LogIndex(9), Term(1))) }
        try advance(to: 6)
        #expect(throws: StorageError.self) { try state.replace(withCopyAt: copy.path, applied: copy.applied) }
        #expect(try state.view().currentRevision == 6)
    }
}
