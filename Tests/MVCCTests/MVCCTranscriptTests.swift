import MVCC
import TestSupport
import Testing

struct MVCCTranscriptTests {
    @Test(arguments: try Transcript.all(in: "Transcripts/Keyspace"))
    func keyspace(_ transcript: Transcript) async throws {
        var store = ScriptedStore()
        try await transcript.play { command in
            do { return try store.execute(command) } catch let error as MVCCError { return [error.text] }
        }
    }

    /// Drives a `LeaseMachine` that makes checkpoints every 100 seconds. `at` sets the time and takes what is due.
    @Test(arguments: try Transcript.all(in: "Transcripts/Expiry"))
    func leaseExpiry(_ transcript: Transcript) async throws {
        var machine = LeaseMachine(checkpointInterval: .seconds(100))
        var now = Duration.zero
        try await transcript.play { command in
            switch command.name {
            case "at":
                now = .seconds(try command.word(0, as: Double.self))
                let limit = try command.option("limit", as: Int.self) ?? .max
                return machine.takeLapsed(now: now, limit: limit).map { "lease \($0) expires" }
                    + machine.takeCheckpoints(now: now, limit: limit).map(\.text)
            case "start":
                try machine.start(
                    command.id,
                    timeToLive: command.number("ttl"),
                    remaining: command.number("left"),
                    now: now
                )
            case "renew":
                guard let renewal = machine.renew(try command.id, now: now) else { return ["not found"] }
                return ["ttl=\(renewal.timeToLive)\(renewal.checkpoint.map { ", clear checkpoint \($0) first" } ?? "")"]
            case "cleared": try machine.didEnd(UInt64(command.number("checkpoint")), of: command.id)
            case "retry": machine.retry(try command.id, now: now)
            case "stop": machine.stop(try command.id)
            case "ttl": return [machine.remaining(try command.id, now: now).map { "\($0) s" } ?? "not found"]
            case "next": return [machine.nextDeadline.map { "wake at \($0.components.seconds)" } ?? "never"]
            default: throw command.notUnderstood
            }
            return []
        }
    }
}

/// A store in memory, driven in words like etcdctl's. Keys are `a`, `a..c` (without c), `a..` or the prefix `a*`; a
/// transaction is `txn`, any `if`s, operations, `else`, operations, `end`; `as USER` names who sends what follows.
///
/// Every command passes through its form in the log, and where the engine has two ways to an answer, both are taken.
private struct ScriptedStore {
    private var applier = Applier(space: MemoryKeyspace(), leases: LeaseTable())
    private var window = WatchWindow(currentRevision: 1, weightMax: .max, countMax: .max)
    private var sweep = Compaction(from: 0, to: 0)
    private var open: [(transaction: Transaction, isElse: Bool)] = []
    private var stamp: AuthStamp?
    /// After `encode-only`, commands are shown as the log has them, and not applied.
    private var encodesOnly = false

    private var space: MemoryKeyspace { self.applier.space }

    mutating func execute(_ command: Transcript.Command) throws -> [String] {
        switch command.name {
        case "get": return try self.run(.range(RangeQuery(command)))
        case "put": return try self.run(.put(PutOperation(command)))
        case "del":
            return try self.run(.delete(DeleteOperation(command.range(0), wantsPrevious: command.has("prev-kv"))))
        case "txn": self.open.append((Transaction(), false))
        case "if": self.open[self.open.count - 1].transaction.comparisons.append(try Comparison(command))
        case "else": self.open[self.open.count - 1].isElse = true
        case "end": return try self.run(.transaction(self.open.removeLast().transaction))
        case "as": self.stamp = command.words.first.map { AuthStamp(user: $0, revision: self.applier.auth.revision) }
        case "window":
            self.window = try WatchWindow(
                currentRevision: self.space.currentRevision,
                weightMax: command.limit("bytes"),
                countMax: command.limit("revisions")
            )
        case "watch": return try self.watch(command)
        case "sweep":
            return [try self.sweep.step(in: self.space, records: command.limit("records")) ? "unfinished" : "done"]
        case "damage": self.space.damaged.insert(Revision(main: try command.id))
        case "encode-only": self.encodesOnly = true
        case "entry": return try self.apply(Command(encoded: command.bytes()))
        case "stored": return try self.storedForms(of: command.range(0).start)
        case "fill":
            let keys = try (command.number("from")..<command.number("to")).map { Array("\($0)".utf8) }
            _ = try self.run(.transaction(Transaction(success: keys.map { .put(PutOperation(key: $0, value: [])) })))
        case "blocks": return ["\(try #require(self.space.counts).blockCount)"]
        case "records": return try self.records()
        case "leases":
            let table = self.applier.leases
            #expect(table.ids == self.space.leases.keys.sorted())
            return table.ids.map {
                "lease \($0) left=\(table.remaining(of: $0)) keys=\(table.keys(of: $0).map(\.plain))"
            }
        default: return try self.apply(Command(command))
        }
        return []
    }

    private mutating func run(_ operation: MVCC.Operation) throws -> [String] {
        if let last = self.open.indices.last {
            let branch = self.open[last].isElse ? \Transaction.failure : \Transaction.success
            self.open[last].transaction[keyPath: branch].append(operation)
            return []
        }
        switch operation {
        case .range(let query): return try self.read(query)
        case .put(let put): return try self.apply(.put(put))
        case .delete(let delete): return try self.apply(.delete(delete))
        case .transaction(let transaction): return try self.apply(.transaction(transaction))
        }
    }

    private func read(_ query: RangeQuery) throws -> [String] {
        do { try self.applier.auth.requireReading(query.range, self.stamp) } catch { return ["denied: \(error)"] }
        let result = try self.space.range(query)
        if query.isPlain {
            var values: [KeyValue?] = []
            var stored = try self.space.range(plain: query) { values.append(KeyValue(encoded: $0)) }
            stored.values = values.compactMap { $0 }
            #expect(stored == result)
        }
        return OperationResult.range(result).lines
    }

    private mutating func apply(_ command: Command) throws -> [String] {
        let sent = self.stamp.map { Command.authorized($0, command) } ?? command
        #expect(try Command(encoded: sent.encoded()) == sent)
        if self.encodesOnly { return [Transcript.spell(sent.encoded())] }
        let result = try self.applier.apply(sent)
        for events in self.applier.takeChanges() { self.window.append(events, revision: self.space.currentRevision) }
        switch result {
        case .operation(let result):
            if case .transaction(let transaction) = command, transaction.isReadOnly {
                #expect(try self.space.readOnly(transaction) == result)
            }
            return result.lines
        case .compacted(let revision): self.sweep = Compaction(from: self.sweep.position.main, to: revision)
        case .leasesCheckpointed(let checkpoints): return checkpoints.map(\.text)
        case .alarmsChanged(let alarms): return alarms.map { "\($0.kind.name) of member \($0.member)" }
        case .authChanged: return ["auth revision \(self.applier.auth.revision)"]
        case .authRefused(let denial): return ["denied: \(denial)"]
        case .refused(let error): return ["refused, \(error.text)"]
        case .leaseGranted, .leaseRevoked, .memberSet, .downgradeSet, .authenticated: break
        }
        return ["ok, revision \(self.space.currentRevision)"]
    }

    /// One batch of events: from the window, unless it does not reach back so far or `stored` is asked for.
    private func watch(_ command: Transcript.Command) throws -> [String] {
        let (range, start) = try (command.range(0), command.number("from"))
        let recent =
            command.has("stored")
            ? nil : self.window.changes(from: start, in: range, weightMax: try command.limit("bytes"))
        let batch = try recent ?? self.space.changes(from: start, in: range, recordsMax: command.limit("records"))
        return ["from the \(recent == nil ? "records" : "window"), next \(batch.next)"]
            + batch.events.map { event in
                "  \(event.isDeletion ? "DELETE" : "PUT") \(event.current.text)"
                    + (event.previous.map { ", was \($0.value.plain)" } ?? "")
            }
    }

    private func storedForms(of key: [UInt8]) throws -> [String] {
        let head = try #require(self.space.head(of: key))
        let record = try #require(self.space.records[head.modified])
        var bytes: [UInt8] = []
        head.encode(into: &bytes)
        return [
            "index  \(Transcript.spell(bytes))",
            "header \(Transcript.spell(record.prefix(RevisionRecord.headerSize)))",
            "pair   \(Transcript.spell(record.dropFirst(RevisionRecord.headerSize)))",
        ]
    }

    private func records() throws -> [String] {
        var lines = ["keys in the index: \(self.space.headCount)"]
        for (revision, bytes) in self.space.records.sorted(by: { $0.key < $1.key }) {
            let record = try RevisionRecord(bytes.span)
            let content = record.isTombstone ? " tombstone" : "=\(record.keyValue.value.plain)"
            lines.append("  \(revision.main).\(revision.sub) \(record.keyValue.key.plain)\(content)")
        }
        return lines
    }
}

extension OperationResult {
    fileprivate var lines: [String] {
        let (head, details): (String, [String]) =
            switch self {
            case .range(let result): ("count \(result.count)\(result.more ? ", more" : "")", result.values.map(\.text))
            case .put(let previous, _): ("put", previous.map { ["was \($0.text)"] } ?? [])
            case .delete(let count, let previous, _): ("deleted \(count)", previous.map { "was \($0.text)" })
            case .transaction(let succeeded, let results, _):
                (succeeded ? "succeeded" : "failed", results.flatMap(\.lines))
            }
        return ["\(head), revision \(self.revision)"] + details.map { "  \($0)" }
    }
}

extension KeyValue {
    fileprivate var text: String {
        "\(self.key.plain)=\(self.value.plain) create=\(self.createRevision) mod=\(self.modRevision) "
            + "version=\(self.version)\(self.lease == 0 ? "" : " lease=\(self.lease)")"
    }
}

extension LeaseCheckpoint {
    fileprivate var text: String { "checkpoint: lease \(self.id) has \(self.remaining) s left" }
}

extension MVCCError {
    fileprivate var text: String { "error: \(self.code)" }
}

extension [UInt8] {
    fileprivate var plain: String { String(decoding: self, as: UTF8.self) }
}
