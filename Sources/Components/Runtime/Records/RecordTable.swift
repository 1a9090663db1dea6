internal import Core
internal import Linux
internal import Synchronization

/// The runtime's persistent record of one object, in a file of its own.
protocol StoredRecord: Codable, Sendable {
    var id: String { get }
    /// Nanoseconds since the Unix epoch.
    var createdAt: Int64 { get }
    /// By which it is found without a look at the others. They never change.
    var indexedLabels: [String: String] { get }
}

/// Records of one kind: in memory for every call, in files for the next start.
///
/// What is about to be made is written down first (`insert`, `update`): a full disk refuses it, and nothing has
/// changed. What has happened (`note`) is so whether it can be written or not: the file follows when there is room
/// (`catchUp`).
///
/// A file is replaced by rename, so that a runtime that is killed at any instant finds the old record or the new. Power
/// loss may lose the latest changes; but then nothing runs any more that they would be needed for.
///
/// State: `Mutex`, which no call holds while it writes. Changes of one record wait for each other.
final class RecordTable<Record: StoredRecord>: Sendable {
    private struct State {
        var records: [String: Record] = [:]
        var labels = LabelIndex()
        /// Those whose files lack what is in memory.
        var unwritten: Set<String> = []
    }

    /// Held while a file is changed.
    private final class FileLock: Sendable {
        private let mutex = Mutex(())

        func hold<Result>(_ body: () throws -> Result) rethrows -> Result {
            try self.mutex.withLock { _ in try body() }
        }
    }

    private let directory: String
    private let state = Mutex(State())
    /// Each for some of the records.
    private let fileLocks = (0..<64).map { _ in FileLock() }

    /// Reads what is on disk; a record that cannot be read is left for the caller to clean up.
    /// - Parameter directory: has a directory for each record, with `record.json` in it.
    init(directory: String) throws {
        self.directory = directory
        try Files.makeRestricted(directory)
        for id in try Files.names(in: directory) {
            if let record = try? JSONFile.read(Record.self, at: self.path(id)) { self.add(record) }
        }
    }

    private func path(_ id: String) -> String { "\(self.directory)/\(id)/record.json" }

    // MARK: looks

    subscript(id: String) -> Record? { self.state.withLock { $0.records[id] } }

    var all: [Record] { self.all(with: [:]) }

    /// Those that have all of these labels, the oldest first.
    func all(with labels: [String: String]) -> [Record] {
        let found = self.state.withLock { state -> [Record] in
            guard let ids = state.labels.ids(with: labels) else { return Array(state.records.values) }
            return ids.compactMap { state.records[$0] }
        }
        return found.sorted { ($0.createdAt, $0.id) < ($1.createdAt, $1.id) }
    }

    func first(where condition: (Record) -> Bool) -> Record? {
        self.state.withLock { $0.records.values.first(where: condition) }
    }

    /// The id that a client means: itself or, as clients shorten it, its unambiguous start.
    func id(_ prefix: String) -> String? {
        self.state.withLock { state in
            if state.records[prefix] != nil { return prefix }
            guard !prefix.isEmpty else { return nil }
            let found = state.records.keys.filter { $0.hasPrefix(prefix) }
            return found.count == 1 ? found.first : nil
        }
    }

    // MARK: changes

    func insert(_ record: Record) throws {
        do {
            try Files.makeDirectories("\(self.directory)/\(record.id)", mode: 0o700)
            try JSONFile.write(record, to: self.path(record.id), durable: false)
        } catch {
            try? Files.removeTree("\(self.directory)/\(record.id)")
            throw error
        }
        self.add(record)
    }

    /// Changes a record before what it tells of is made. An unknown id is no error.
    func update(_ id: String, _ change: (inout Record) -> Void) throws {
        try self.fileLock(id).hold {
            guard var record = self[id] else { return }
            change(&record)
            try JSONFile.write(record, to: self.path(id), durable: false)
            self.replace(record, isWritten: true)
        }
    }

    /// Records what has happened.
    /// - Returns: whether the next start will know it.
    @discardableResult
    func note(_ id: String, _ change: (inout Record) -> Void) -> Bool {
        self.fileLock(id).hold {
            guard var record = self[id] else { return true }
            change(&record)
            let isWritten = (try? JSONFile.write(record, to: self.path(id), durable: false)) != nil
            self.replace(record, isWritten: isWritten)
            return isWritten
        }
    }

    /// Removes a record with all that is in its directory.
    func remove(_ id: String) throws {
        try self.fileLock(id).hold {
            try Files.removeTree("\(self.directory)/\(id)")
            self.state.withLock { state in
                guard let record = state.records.removeValue(forKey: id) else { return }
                state.labels.remove(id, record.indexedLabels)
                state.unwritten.remove(id)
            }
        }
    }

    /// True if `catchUp` has a file to write.
    var isBehind: Bool { self.state.withLock { !$0.unwritten.isEmpty } }

    /// Writes the files that are behind; throws while there is no room.
    func catchUp() throws {
        for id in self.state.withLock({ $0.unwritten }).sorted() { try self.update(id) { _ in } }
    }

    private func fileLock(_ id: String) -> FileLock {
        self.fileLocks[Int(UInt(bitPattern: id.hashValue) % UInt(self.fileLocks.count))]
    }

    private func add(_ record: Record) {
        self.state.withLock { state in
            state.records[record.id] = record
            state.labels.insert(record.id, record.indexedLabels)
        }
    }

    private func replace(_ record: Record, isWritten: Bool) {
        self.state.withLock { state in
            state.records[record.id] = record
            if isWritten { state.unwritten.remove(record.id) } else { state.unwritten.insert(record.id) }
        }
    }
}

/// Finds records by their labels without a look at the others: a kubelet asks for one pod among many all the time.
private struct LabelIndex: Sendable {
    private struct Label: Hashable {
        var name: String
        var value: String
    }

    private var ids: [Label: Set<String>] = [:]

    mutating func insert(_ id: String, _ labels: [String: String]) {
        for (name, value) in labels { self.ids[Label(name: name, value: value), default: []].insert(id) }
    }

    mutating func remove(_ id: String, _ labels: [String: String]) {
        for (name, value) in labels { self.ids.remove(id, from: Label(name: name, value: value)) }
    }

    /// The records that have all of these labels; nil where none is asked for.
    func ids(with labels: [String: String]) -> Set<String>? {
        var found: Set<String>?
        for (name, value) in labels {
            let ids = self.ids[Label(name: name, value: value)] ?? []
            found = found.map { $0.intersection(ids) } ?? ids
        }
        return found
    }
}
