import Foundation
import Store
import Testing

/// The data directory of a member that ended in peace, and what it acknowledged.
///
/// It holds everything a store can: several segments of the log, changed and deleted keys, large values and a lease.
struct WrittenStore {
    let directory: TemporaryDirectory
    private(set) var values: [[UInt8]: [UInt8]] = [:]
    private(set) var revision: Int64 = 0

    var path: String { self.directory.path }

    /// Writes `count` keys, of which some are written over or deleted.
    init(_ count: Int = 60) async throws {
        self.directory = try TemporaryDirectory()
        let member = try await Self.open(self.directory.path)
        _ = try await member.grantLease(id: 5, timeToLive: 6_000)
        for number in 0..<count {
            let key = Array("/k/\(number % (count - 7))".utf8)
            let value = [UInt8](repeating: UInt8(truncatingIfNeeded: number + 1), count: number % 9 == 0 ? 9_000 : 90)
            _ = try await member.put(key, value, expectedModRevision: nil, lease: number % 5 == 0 ? 5 : 0)
            self.values[key] = value
        }
        let deleted = Array("/k/3".utf8)
        _ = try await member.delete(deleted, expectedModRevision: nil)
        self.values[deleted] = nil
        self.revision = try await member.currentRevision()
        await member.shutdown()
    }

    private init(_ directory: TemporaryDirectory, _ values: [[UInt8]: [UInt8]], _ revision: Int64) {
        self.directory = directory
        self.values = values
        self.revision = revision
    }

    /// Opens the member of a directory, with small segments.
    static func open(_ path: String, forcesNewCluster: Bool = false, asEtcd: Bool = true) async throws -> StoreMember {
        var configuration = StoreMemberConfiguration(dataDirectory: path)
        configuration.segmentBytes = 16 << 10
        configuration.checkpointBytes = 64 << 10
        configuration.forcesNewCluster = forcesNewCluster
        configuration.forcesAsEtcd = asEtcd
        return try await StoreMember.open(configuration, logger: silentLogger)
    }

    /// Another directory with the same in it.
    func copy() throws -> WrittenStore {
        let copy = try TemporaryDirectory()
        try FileManager.default.removeItem(atPath: copy.path)
        try FileManager.default.copyItem(atPath: self.path, toPath: copy.path)
        return WrittenStore(copy, self.values, self.revision)
    }

    /// The files in it, by their paths below it.
    func files() throws -> [String] {
        try FileManager.default.subpathsOfDirectory(atPath: self.path).filter { name in
            var isDirectory: ObjCBool = false
            return FileManager.default.fileExists(atPath: "\(self.path)/\(name)", isDirectory: &isDirectory)
                && !isDirectory.boolValue
        }.sorted()
    }

    /// Checks that a member gives every acknowledged value, or refuses it as damaged: never another one, never none.
    /// Returns how many it refuses.
    func check(_ member: StoreMember, _ comment: Comment = "") async throws -> Int {
        var refused = 0
        for (key, value) in self.values {
            do {
                #expect(try await member.get(key, revision: 0).value?.value == value, comment)
            } catch let error as StoreError where error.code == .damaged {
                #expect(error.message.contains("state/state.mdb"), "\(comment): \(error)")
                refused += 1
            }
        }
        do {
            let page = try await member.list(start: [0], end: [0], limit: 0, revision: 0)
            #expect(page.values.count == self.values.count && refused == 0, comment)
        } catch let error as StoreError where error.code == .damaged {
            #expect(error.message.contains("state/state.mdb"), "\(comment): \(error)")
            refused += 1
        }
        return refused
    }
}
