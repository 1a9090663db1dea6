internal import Core
internal import Linux
internal import Synchronization

/// The runtime's persistent record of one object, in a file of its own.
protocol StoredRecord: Codable, Sendable {
    var id: String { get }
    /// Nanoseconds since the Unix epoch.
    var createdAt: Int64 { get }
    /// The labels by which the record is indexed. They never change.
    var indexedLabels: [String: String] { get }
}

/// A table of records of one kind, kept in memory for lookups and in files for the next start.
///
/// An intent is written before it is carried out (`insert`, `update`), so on a full disk the operation fails and
/// nothing has changed. A fact (`note`) is recorded in memory even if it cannot be written, and its file is written
/// when there is space (`catchUp`).
///
/// A file is replaced by rename, so that a runtime that is killed at any instant finds the old record or the new. Power
/// loss may lose the latest changes, but then nothing that needs them is still running.
///
/// State: `Mutex`, which no call holds while it writes. Changes of one record wait for each other.
final class RecordTable<Record: StoredRecord>: Sendable {
    private struct State {
        var records: [String: Record] = [:]
        var labels = LabelIndex()
        /// The IDs of the records whose files are out of date.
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
    /// The file locks, each shared by the records whose IDs hash to it.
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

    /// Returns the records that have all of these labels, oldest first.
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

    /// Resolves a full ID or an unambiguous ID prefix to the full ID.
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

    /// Changes a record before the action that it describes is carried out. An unknown ID is not an error.
    func update(_ id: String, _ change: (inout Record) -> Void) throws {
        try self.fileLock(id).hold {
            guard var record = self[id] else { return }
            change(&record)
            try JSONFile.write(record, to: self.path(id), durable: false)
            self.replace(record, isWritten: true)
        }
    }

    /// Records a change that has already happened, even if the file cannot be written.
    /// - Returns: whether it was written to disk.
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

    /// Writes the records whose files are out of date. Throws while the disk is full.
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

/// An index of records by label, because a kubelet constantly queries for one pod among many.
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

    /// Returns the IDs of the records that have all of these labels; nil if `labels` is empty.
    func ids(with labels: [String: String]) -> Set<String>? {
        var found: Set<String>?
        for (name, value) in labels {
            let ids = self.ids[Label(name: name, value: value)] ?? []
            found = found.map { $0.intersection(ids) } ?? ids
        }
        return found
    }
}
