import Foundation
import Linux
import TestPaths
import Testing

@testable import Lifecycle
@testable import NodeConfiguration
@testable import NodeState
@testable import Reporting

/// The log of a node.
struct LogTests {
    @Test func twoLogsAreMergedByTime() throws {
        let file = """
            2026-01-01T00:00:01.000000Z notice console: one
            2026-01-01T00:00:03.000000Z warning dns: three
            Error: four

            """
        let journal = #"{"time":"2026-01-01T00:00:02.000000Z","level":"error","component":"dns","message":"two"}"#
        func messages(_ query: LogQuery) -> [String] {
            query.select(from: [Array(file.utf8), Array(journal.utf8)]).map(\.message)
        }
        #expect(messages(try LogQuery(lines: 9)) == ["one", "two", "three", "Error: four"])
        #expect(messages(try LogQuery(lines: 1)) == ["Error: four"])
        #expect(messages(try LogQuery(lines: 9, component: "dns")) == ["two", "three"])
        #expect(messages(try LogQuery(lines: 9, since: "2026-01-01T01:00:03+01:00")) == ["three", "Error: four"])
        let failed = try LogQuery(lines: 1).select(from: [Array(file.utf8), Array("Error: five\n".utf8)])
        #expect(failed.map(\.message) == ["Error: five"])
        #expect(throws: BootstrapError.self) { try LogQuery(lines: 9, since: "yesterday") }
    }

    @Test func aFollowerMissesNothingAcrossARotation() throws {
        let path = FileManager.default.temporaryDirectory.appending(path: "log-\(UUID().uuidString)").path
        defer { for name in [path, path + ".1"] { try? Files.remove(name) } }
        var follower = LogFollower(path: path, skipsPast: true)
        let old = try LogRotation(path: path).open()
        try old.writeAll(Array("a\nb".utf8))
        #expect(follower.newEntries().map(\.text) == ["a"])
        try old.writeAll(Array("c\n".utf8))
        try Files.rename(path, to: path + ".1")
        try LogRotation(path: path).open().writeAll(Array("d\n".utf8))
        #expect(follower.newEntries().map(\.text) == ["bc", "d"])
        try old.writeAll(Array("late\n".utf8))
        #expect(follower.newEntries().map(\.text) == ["late"])
    }

    @Test func onlyTheUsualNodeLogsInVarLog() throws {
        #expect(ClusterLayout(try ClusterOptions(flags: ["--node-ip": "192.0.2.1"])).logFile.hasPrefix("/var/log/"))
        let other = try ClusterOptions(flags: ["--node-ip": "192.0.2.1", "--data-dir": "/a/d", "--state-dir": "/a/s"])
        #expect(ClusterLayout(other).logFile == "/a/s/martlet.log")
    }

    @Test func everyComponentCanBeNamed() throws {
        let root = Repository.path("Sources/Assembly")
        var names: Set<String> = []
        for path in try FileManager.default.subpathsOfDirectory(atPath: root) where path.hasSuffix(".swift") {
            let text = try String(contentsOfFile: "\(root)/\(path)", encoding: .utf8)
            for part in text.components(separatedBy: "ogger.of(\"").dropFirst() {
                names.insert(part.components(separatedBy: "\"")[0])
            }
        }
        #expect(names.contains("kubelet") && names.subtracting(LogQuery.components) == [])
    }
}
