import Core
import Raft
import Storage
import Testing

/// What is saved of a log that is damaged.
@Suite struct LogSalvageTests {
    private static let settings = WriteAheadLog.Settings(segmentSize: 8192) { 0x1234_5678_9ABC_DEF1 }

    private let disk = SimulatedDisk()

    private func entry(_ index: UInt64) -> LogEntry {
        let data = (0..<600).map { UInt8(truncatingIfNeeded: $0 &+ Int(index)) | 1 }
        return LogEntry(term: Term(1), index: LogIndex(index), data: data)
    }

    private func entries(_ range: ClosedRange<UInt64>) -> [LogEntry] { range.map(self.entry) }

    /// Writes 40 entries, about 12 a segment; returns the segments' names.
    private func write() throws -> [String] {
        let log = try WriteAheadLog.open(self.disk, settings: Self.settings).log
        for index in 1...40 as ClosedRange<UInt64> {
            try log.append(hardState: nil, entries: [self.entry(index)], mustSync: true)
        }
        #expect(self.disk.names().count == 4)
        return self.disk.names()
    }

    private func salvage(after applied: UInt64) throws -> [LogEntry] {
        try WriteAheadLog.salvage(self.disk, after: LogIndex(applied)).entries.filter { $0.index.rawValue > applied }
    }

    /// Wherever a byte turns: what is behind the applied entry is there up to the damage, all of it if that is before.
    @Test(arguments: [0, 15, 39] as [UInt64]) func endsAtTheFirstDamageBehindWhatIsApplied(applied: UInt64) throws {
        let names = try self.write()
        let whole = self.entries(applied + 1...40)
        #expect(try self.salvage(after: applied) == whole)
        var counts: Set<Int> = []
        for name in names {
            let written = self.disk.bytes(name).lastIndex { $0 != 0 } ?? 0
            for offset in stride(from: 1, through: written, by: 211) {
                self.disk.damage(name, at: offset)
                let found = try self.salvage(after: applied)
                #expect(whole.starts(with: found), "damage at \(offset) of \(name)")
                counts.insert(found.count)
                self.disk.damage(name, at: offset)
            }
        }
        // Damage to what is applied already costs nothing.
        #expect(counts.contains(whole.count) == (applied > 0))
        #expect(counts.count > (applied == 39 ? 1 : 20))
    }

    @Test func aMissingSegmentIsMissedOnlyIfItIsNeeded() throws {
        let names = try self.write()
        self.disk.remove(names[1])
        #expect(try self.salvage(after: 30) == self.entries(31...40))
        let found = try self.salvage(after: 2)
        #expect(found == self.entries(3...UInt64(2 + found.count)))
        #expect((5..<15).contains(found.count))
    }

    /// A block that the disk does not give back costs what is in it, and what rests on that.
    @Test func aBlockThatCanNotBeReadIsDamage() throws {
        let names = try self.write()
        self.disk.breakBlock(of: names[1], at: 5_000)
        let error = #expect(throws: StorageError.self) { _ = try WriteAheadLog.open(self.disk) }
        #expect(error?.isDamage == true)
        // The segment has 13 to 24, the block the last ones of these.
        #expect(try self.salvage(after: 24) == self.entries(25...40))
        let found = try self.salvage(after: 0)
        #expect(found == self.entries(1...UInt64(found.count)))
        #expect((15..<20).contains(found.count))
    }

    /// A log that takes the damaged one's place goes on from there. After a crash on the way it can be put there again.
    @Test func isReplacedByWhatIsWhole() throws {
        let names = try self.write()
        self.disk.damage(names[1], at: 4_000)
        #expect(throws: StorageError.self) { _ = try WriteAheadLog.open(self.disk) }
        let state = HardState(term: Term(1), commitIndex: LogIndex(40))
        func replace(_ entries: [LogEntry]) throws {
            try WriteAheadLog.replace(
                on: self.disk,
                base: (LogIndex(37), Term(1)),
                hardState: state,
                entries: entries,
                settings: Self.settings
            )
        }
        try replace(self.entries(38...40))
        // As if the damaged segments had not been given their other names.
        for name in names { self.disk.rename(name + ".damaged", to: name) }
        #expect(throws: StorageError.self) { _ = try WriteAheadLog.open(self.disk) }
        try replace(try self.salvage(after: 37))
        let (log, contents) = try WriteAheadLog.open(self.disk)
        #expect(contents.entries == self.entries(38...40))
        #expect(contents.base.index == LogIndex(37))
        #expect(contents.hardState == state)
        try log.append(hardState: nil, entries: [self.entry(41)], mustSync: true)
        #expect(try WriteAheadLog.open(self.disk).contents.lastIndex == LogIndex(41))
        #expect(self.disk.names().count(where: { $0.hasSuffix(".damaged") }) == names.count + 1)
    }
}
