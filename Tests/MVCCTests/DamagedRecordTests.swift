import MVCC
import Testing

/// A value that is damaged on one member. All members must come to the same state by the same commands, so what is only
/// to be told of it holds nothing up.
@Suite struct DamagedRecordTests {
    private static let commands: [Command] = [
        .put(PutOperation(key: [1], value: [2])), .put(PutOperation(key: [1], value: [2], wantsPrevious: true)),
        .delete(DeleteOperation(KeyRange(key: [1]))), .delete(DeleteOperation(KeyRange(key: [1]), wantsPrevious: true)),
        .transaction(
            Transaction(
                comparisons: [Comparison(KeyRange(key: [1]), .equal, .modRevision(2))],
                success: [.range(RangeQuery(KeyRange(key: [1]))), .put(PutOperation(key: [2], value: [3]))]
            )
        ),
    ]

    private static func applier(_ damaged: Set<Revision>, keepsChanges: Bool) throws -> Applier<MemoryKeyspace> {
        var applier = Applier(space: MemoryKeyspace(), leases: LeaseTable(), keepsChanges: keepsChanges)
        _ = try applier.apply(.put(PutOperation(key: [1], value: [1])))
        _ = applier.takeChanges()
        applier.space.damaged = damaged
        return applier
    }

    @Test(arguments: Self.commands, [false, true])
    func doesNotMakeStatesDiffer(command: Command, keepsChanges: Bool) throws {
        var whole = try Self.applier([], keepsChanges: keepsChanges)
        var damaged = try Self.applier([Revision(main: 2)], keepsChanges: keepsChanges)
        _ = try whole.apply(command)
        let result = try damaged.apply(command)
        #expect(damaged.space.records == whole.space.records)
        #expect(damaged.space.currentRevision == whole.space.currentRevision)
        #expect(!whole.hidesChanges)
        // Who asked what was there is told that nobody knows, and not that there was nothing.
        switch (command, result) {
        case (.put(let put), .refused(let error)): #expect(put.wantsPrevious && error.code == .damaged)
        case (.put(let put), _): #expect(!put.wantsPrevious)
        case (.delete, .operation(.delete(let count, let previous, _))): #expect(count == 1 && previous.isEmpty)
        case (.transaction, .refused(let error)): #expect(error.code == .damaged)
        default: Issue.record("\(command) led to \(result)")
        }
        // Watchers are not told of a change whose other half is missing.
        let isTransaction = if case .transaction = command { true } else { false }
        #expect(damaged.hidesChanges || isTransaction || !keepsChanges)
        #expect(try damaged.apply(.put(PutOperation(key: [1], value: [9]))).isDone)
    }

    /// What the state would rest on is another matter.
    @Test func isRefusedWhereTheStateWouldRestOnIt() throws {
        var touch = PutOperation(key: [1], value: [])
        touch.ignoresValue = true
        let comparison = Comparison(KeyRange(key: [1]), .equal, .value([1]))
        let commands: [Command] = [.put(touch), .transaction(Transaction(comparisons: [comparison]))]
        for command in commands {
            var applier = try Self.applier([Revision(main: 2)], keepsChanges: false)
            let error = #expect(throws: MVCCError.self) { _ = try applier.apply(command) }
            #expect(error?.code == .damaged)
        }
    }

    /// A count of an older revision looks at what was changed since; if that can not be read, at every key.
    @Test func countsAreRight() throws {
        var applier = Applier(space: MemoryKeyspace(), leases: LeaseTable())
        for key in 1...9 as ClosedRange<UInt8> { _ = try applier.apply(.put(PutOperation(key: [key], value: [key]))) }
        _ = try applier.apply(.delete(DeleteOperation(KeyRange(key: [3]))))
        _ = try applier.apply(.put(PutOperation(key: [4], value: [0])))
        applier.space.damaged = [Revision(main: 12)]
        var query = RangeQuery(KeyRange(key: [5], rangeEnd: [0]), revision: 10)
        query.countOnly = true
        #expect(try applier.space.range(query).count == 5)
    }
}

extension CommandResult {
    fileprivate var isDone: Bool { if case .operation = self { true } else { false } }
}
