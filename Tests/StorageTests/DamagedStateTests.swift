import Foundation
import MVCC
import Raft
import Testing

@testable import Storage

/// What a state file says of damage, and what it repairs itself.
@Suite struct DamagedStateTests {
    private static let everything = KeyRange(key: [0], rangeEnd: [0])

    /// Runs `body` with a state of 300 keys, some of them long, in a directory that goes away.
    private func withState(_ body: (PosixDisk, [KeyValue]) throws -> Void) throws {
        let path = NSTemporaryDirectory() + "martlet-state-" + UUID().uuidString
        defer { try? FileManager.default.removeItem(atPath: path) }
        let disk = try PosixDisk(path: path)
        var values: [KeyValue] = []
        do {
            let state = try StateFile(disk: disk)
            let change = try state.change()
            var applier = Applier(space: change, leases: LeaseTable())
            for number in 0..<330 {
                let tail = number % 50 == 1 ? String(repeating: "x", count: 500) : ""
                let key = Array("key-\(number % 300)\(tail)".utf8)
                _ = try applier.apply(.put(PutOperation(key: key, value: Array("value \(number)".utf8))))
            }
            _ = try applier.apply(.delete(DeleteOperation(KeyRange(key: Array("key-7".utf8)))))
            change.setApplied(index: LogIndex(331), term: Term(1))
            try change.commit()
            values = try state.view().range(RangeQuery(Self.everything)).values
        }
        try body(disk, values)
    }

    /// Changes what is stored in a tree, value by value.
    private func rewrite(
        _ state: StateFile,
        _ tree: LMDBEnvironment.Tree,
        _ body: (inout [UInt8]) -> Void
    ) throws {
        let change = try state.change()
        var stored: [(key: [UInt8], value: [UInt8])] = []
        let failure = change.transaction.visit(tree, from: []) { key, value in
            stored.append((key.withUnsafeBufferPointer { Array($0) }, value.withUnsafeBufferPointer { Array($0) }))
            return true
        }
        #expect(failure == nil)
        for (key, value) in stored {
            var value = value
            body(&value)
            try change.transaction.put(key, value, in: tree)
        }
        // Without the numbers that a change writes.
        try change.transaction.commit()
    }

    /// How far the log is applied is what all rests on: entries would be applied twice, or never.
    @Test func goesBackToTheCheckpointIfItsNumbersAreDamaged() throws {
        try self.withState { disk, values in
            do {
                let state = try StateFile(disk: disk)
                try self.rewrite(state, state.trees.numbers) { $0[31] ^= 1 }
            }
            let error = #expect(throws: StorageError.self) { _ = try StateFile(disk: disk) }
            #expect(error?.isDamage == true)
            let state = try StateFile(disk: disk, trustsMemory: false)
            #expect(try state.view().numbers.applied.index == LogIndex(331))
            #expect(try state.view().range(RangeQuery(Self.everything)).values == values)
        }
    }

    @Test func doesWithoutOneOfTheCheckpointsCopies() throws {
        try self.withState { disk, values in
            // Takes a checkpoint of all that is there.
            _ = try StateFile(disk: disk)
            for name in ["checkpoint", "checkpoint.copy"] {
                try disk.open(name).write([0xFF], at: 5_000)
                let state = try StateFile(disk: disk, trustsMemory: false)
                #expect(try state.view().range(RangeQuery(Self.everything)).values == values)
            }
        }
    }

    /// It is known by name, whatever of the record is left, until it is gone.
    @Test func aDamagedValueIsNamedUntilItIsWrittenAnew() throws {
        try self.withState { disk, values in
            let state = try StateFile(disk: disk)
            let key = values[3].key
            let revision = try #require(try state.view().head(of: key)).modified
            let change = try state.change()
            let zeros = [UInt8](repeating: 0, count: 90)
            try change.transaction.put(KeyspaceView.encode(revision), zeros, in: state.trees.records)
            try change.commit()
            let error = #expect(throws: MVCCError.self) { _ = try state.view().value(of: key) }
            #expect(error?.code == .damaged)
            let name = String(decoding: key, as: UTF8.self)
            let said = "the value of \"\(name)\" is damaged: overwrite or delete the key"
            #expect(error?.message == "\(state.path): \(said)")
            #expect(try state.view().value(of: values[4].key) == values[4])
            #expect(state.damagedKeys() == [key])
            let repair = try state.change()
            var applier = Applier(space: repair, leases: LeaseTable())
            _ = try applier.apply(.put(PutOperation(key: key, value: [1])))
            var compaction = Compaction(from: 0, to: repair.currentRevision)
            while try compaction.step(in: repair, records: 1_000) {}
            try repair.commit()
            #expect(try state.view().value(of: key)?.value == [1])
            #expect(state.damagedKeys().isEmpty && state.damage.findings.isEmpty)
        }
    }

    /// All that the index says can be found in the records.
    @Test func makesADamagedIndexAnew() throws {
        try self.withState { disk, values in
            do {
                let state = try StateFile(disk: disk)
                // Of buckets of long keys it is the length of the first.
                try self.rewrite(state, state.trees.heads) { $0[$0.count > 40 ? 3 : 7] ^= 4 }
                #expect(throws: MVCCError.self) { _ = try state.view().value(of: values[3].key) }
            }
            let state = try StateFile(disk: disk)
            #expect(try state.view().range(RangeQuery(Self.everything)).values == values)
            #expect(try state.view().head(of: Array("key-7".utf8))?.isTombstone == true)
        }
    }

    /// Any single bit of a value, and a whole record in the place of another.
    @Test func findsEveryChangedBit() throws {
        let revision = Revision(main: 77, sub: 2)
        let value = KeyValue(key: [1], createRevision: 5, modRevision: 77, version: 3, value: Array(0..<200))
        let record = RevisionRecord(previous: Revision(main: 70), isTombstone: false, keyValue: value)
        var bytes = record.encoded()
        bytes.withUnsafeMutableBytes { RecordChecksum.seal($0, at: revision) }
        func holds(_ bytes: [UInt8], _ revision: Revision) -> Bool {
            RecordChecksum.holds(for: bytes.span, at: revision)
        }
        #expect(holds(bytes, revision))
        #expect(!holds(bytes, Revision(main: 78, sub: 2)))
        #expect(!holds(record.encoded(), revision))
        #expect(try RevisionRecord(bytes.span) == record)
        for place in bytes.indices {
            for bit in 0..<8 {
                var damaged = bytes
                damaged[place] ^= 1 << UInt8(bit)
                #expect(!holds(damaged, revision), "bit \(bit) of byte \(place)")
            }
        }
    }

    /// What was written after a checkpoint is in the log as well: damage to it costs a replay, and nothing else.
    @Test func goesBackToTheCheckpointIfWhatCameAfterItIsDamaged() throws {
        try self.withState { disk, _ in
            var checkpoint: Checkpoint?
            do {
                let state = try StateFile(disk: disk)
                checkpoint = try state.makeCheckpoint()
                try checkpoint?.persist()
                let change = try state.change()
                change.setApplied(index: LogIndex(400), term: Term(1))
                try change.commit()
            }
            checkpoint = nil
            // The newer one of the two meta pages: its root leads nowhere.
            let file = try disk.open(StateFile.dataName)
            let newest = try LMDBMeta(newestOf: file, path: "", fileSize: try file.size())
            #expect(newest.main.root < UInt64(newest.pageCount))
            try file.write([0xFF, 0xFF], at: Int(newest.transaction % 2) * newest.pageSize + 88 + 40)
            #expect(try StateFile(disk: disk).view().numbers.applied.index == LogIndex(331))
        }
    }

    @Test(arguments: [0, 100, 4096, 8192, 12_288, nil])
    func aFileThatIsCutOffIsAMessage(size: Int?) throws {
        try self.withState { disk, _ in
            // Takes a checkpoint of all that is there: to an older one it would go back.
            _ = try StateFile(disk: disk)
            let path = "\(disk.path)/\(StateFile.dataName)"
            let whole = try Data(contentsOf: URL(fileURLWithPath: path))
            try whole.prefix(size ?? whole.count / 2).write(to: URL(fileURLWithPath: path))
            #expect(throws: StorageError.self) { _ = try StateFile.examineCopy(at: path) }
            let error = #expect(throws: StorageError.self) { _ = try StateFile(disk: disk) }
            #expect(error?.code == .corrupt)
            #expect(error?.message.hasPrefix(path) == true, "\(error?.message ?? "")")
        }
    }

    /// Of a file that shrinks while it is mapped, and of a disk that does not give a block back, the kernel tells by
    /// SIGBUS.
    @Test func aFileThatShrinksWhileItIsReadIsAnError() throws {
        try self.withState { disk, values in
            let state = try StateFile(disk: disk)
            let path = "\(disk.path)/\(StateFile.dataName)"
            let size = try state.size()
            for end in stride(from: size - 4096, through: 0, by: -8192) {
                #expect(truncate(path, off_t(end)) == 0)
                for value in values.prefix(40) {
                    do throws(MVCCError) {
                        let view = try Self.view(of: state)
                        #expect(try view.value(of: value.key) == value)
                    } catch {
                        #expect([.corrupt, .damaged, .storage].contains(error.code), "\(error)")
                    }
                }
            }
            #expect(throws: (any Error).self) { _ = try state.view().value(of: values[0].key) }
        }
    }

    private static func view(of state: StateFile) throws(MVCCError) -> KeyspaceView {
        do {
            return try state.view()
        } catch {
            throw MVCCError(error)
        }
    }
}
