import Core
import Linux
import RPCMessages
import TestSupport
import Testing
import Wire

@testable import Runtime

@Suite struct RecordTests {
    private func scratch() throws -> RuntimePaths {
        let path = "/tmp/martlet-records-\(RandomID.make().prefix(12))"
        return RuntimePaths(RuntimeConfiguration(root: path, state: path + "/state"))
    }

    private func sandbox(_ id: String, _ name: String, _ labels: [String: String] = [:]) -> SandboxRecord {
        let config = CRI.PodSandboxConfig {
            $0.metadata = CRI.PodSandboxMetadata { $0.name = name }
            $0.labels = labels
        }
        return SandboxRecord(id: id, configuration: config, runtimeHandler: "", createdAt: 1, cgroupParent: "/g")
    }

    @Test func recordsSurviveARestart() throws {
        let paths = try self.scratch()
        defer { try? Files.removeTree(paths.root) }
        let store = try RecordStore(paths: paths)
        try store.sandboxes.insert(self.sandbox("a1", "one"))
        try store.sandboxes.update("a1") { $0.isReady = true }
        let again = try RecordStore(paths: paths)
        #expect(again.sandboxes["a1"]?.isReady == true)
        #expect(again.sandboxes["a1"]?.config.metadata.name == "one")
        try again.sandboxes.remove("a1")
        #expect(try RecordStore(paths: paths).sandboxes.all.isEmpty)
    }

    @Test func recordsAreFoundByAllOfTheirLabels() throws {
        let paths = try self.scratch()
        defer { try? Files.removeTree(paths.root) }
        let store = try RecordStore(paths: paths)
        for (id, labels) in [("a", ["x": "1"]), ("b", ["x": "1", "y": "2"]), ("c", ["y": "2"]), ("d", [:])] {
            try store.sandboxes.insert(self.sandbox(id, id, labels))
        }
        try store.sandboxes.update("b") { $0.isReady = true }
        for store in [store, try RecordStore(paths: paths)] {
            #expect(store.sandboxes.all(with: ["x": "1"]).map(\.id) == ["a", "b"])
            #expect(store.sandboxes.all(with: ["x": "1", "y": "2"]).map(\.isReady) == [true])
            #expect(store.sandboxes.all(with: ["x": "2"]).isEmpty)
            #expect(store.sandboxes.all.count == 4)
        }
        try store.sandboxes.remove("b")
        #expect(store.sandboxes.all(with: ["y": "2"]).map(\.id) == ["c"])
    }

    /// Makes writing below a path fail, for root too.
    private func obstruct(_ path: String, _ body: () throws -> Void) throws {
        let blocked = path + ".new"
        try Files.makeDirectories(blocked + "/x")
        try body()
        try Files.removeTree(blocked)
    }

    @Test func whatCannotBeWrittenHasNotChanged() throws {
        let paths = try self.scratch()
        defer { try? Files.removeTree(paths.root) }
        let store = try RecordStore(paths: paths)
        try store.sandboxes.insert(self.sandbox("a1", "one"))
        try self.obstruct(paths.sandboxRecord("a1")) {
            #expect(throws: SyscallError.self) { try store.sandboxes.update("a1") { $0.isComplete = true } }
            #expect(store.sandboxes["a1"]?.isComplete == false)
        }
        try self.obstruct(paths.sandboxRecord("b2")) {
            #expect(throws: SyscallError.self) { try store.sandboxes.insert(self.sandbox("b2", "two")) }
            #expect(store.sandboxes.all.map(\.id) == ["a1"])
        }
        try store.sandboxes.insert(self.sandbox("b2", "two"))
    }

    @Test func whatHasHappenedIsSoAndWrittenLater() throws {
        let paths = try self.scratch()
        defer { try? Files.removeTree(paths.root) }
        let store = try RecordStore(paths: paths)
        try store.sandboxes.insert(self.sandbox("a1", "one"))
        try self.obstruct(paths.sandboxRecord("a1")) {
            #expect(!store.sandboxes.note("a1") { $0.isReady = true })
            #expect(store.sandboxes["a1"]?.isReady == true)
            #expect(throws: SyscallError.self) { try store.catchUp() }
        }
        #expect(try RecordStore(paths: paths).sandboxes["a1"]?.isReady == false)
        try store.catchUp()
        #expect(try RecordStore(paths: paths).sandboxes["a1"]?.isReady == true)
    }

    @Test func aDamagedRecordIsNoRecord() throws {
        let paths = try self.scratch()
        defer { try? Files.removeTree(paths.root) }
        try Files.makeDirectories(paths.sandboxRecords + "/x")
        try Files.write(Array("{\"id\":".utf8), to: paths.sandboxRecord("x"))
        #expect(try RecordStore(paths: paths).sandboxes.all.isEmpty)
    }

    @Test func idsMayBeShortenedWhileUnambiguous() throws {
        let paths = try self.scratch()
        defer { try? Files.removeTree(paths.root) }
        let store = try RecordStore(paths: paths)
        for id in ["abc1", "abd2"] { try store.sandboxes.insert(self.sandbox(id, id)) }
        #expect(store.sandboxes.id("abc") == "abc1")
        #expect(store.sandboxes.id("ab") == nil)
        #expect(store.sandboxes.id("") == nil)
        #expect(store.sandboxes.id("abd2") == "abd2")
    }
}
