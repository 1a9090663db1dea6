import Linux
import Testing

@testable import Runtime

struct AccountFileTests {
    @Test func onlyASmallRegularFileIsRead() async throws {
        let root = try ConfinedDirectory(creating: "/tmp/martlet-accounts-\(UInt64.random(in: 0...UInt64.max))")
        defer { try? Files.removeTree(root.path) }
        func lines(_ layers: String...) async throws -> [[String]] {
            try await AccountFile.read("etc/group", in: layers.map { "\(root.path)/\($0)" }).lines
        }
        try root.write(Array("staff:x:50:ann\n\nshort:x\n".utf8), to: "plain/etc/group")
        try root.write([UInt8](repeating: 10, count: (4 << 20) + 1), to: "large/etc/group")
        try root.write(Array(String(repeating: "::\n", count: 100_001).utf8), to: "long/etc/group")
        try root.makeDirectory("empty")
        try Files.makeFIFO(try root.makeDirectory("pipe/etc").path + "/group")
        #expect(try await lines("pipe", "plain", "empty") == [["staff", "x", "50", "ann"]])
        #expect(try await lines("empty").isEmpty)
        for layer in ["large", "long", "pipe"] {
            await #expect(throws: RuntimeError.self) { try await lines("plain", layer) }
        }
    }
}
