import Foundation
import TestPaths
import Testing

/// Generated/ is what Protos/, the dashboard's files and the generators give today.
@Suite(.enabled(if: FileManager.default.fileExists(atPath: "/usr/bin/protoc-c"), "needs protoc-c: run make deps"))
struct GeneratedCodeTests {
    @Test func swiftCodeIsFresh() throws {
        try Self.expectFresh(excluding: "*.pb-c.[ch]")
    }

    @Test(
        .enabled("needs protoc-c 1.4.1, since other versions word their code differently") {
            try SourceTree.run("protoc-c", ["--version"]).output.contains("protobuf-c 1.4.1")
        }
    )
    func cCodeIsFresh() throws {
        try Self.expectFresh(excluding: "*.swift")
    }

    private static func expectFresh(excluding pattern: String) throws {
        let plugin = Repository.build.appending(path: "protoc-gen-martlet").path
        let fresh = FileManager.default.temporaryDirectory.appending(path: "martlet-generated-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: fresh) }
        let made = try SourceTree.run("make", ["--silent", "generate", "GENERATED=\(fresh.path)", "PLUGIN=\(plugin)"])
        #expect(made.status == 0, "\(made.output)")
        let difference = try SourceTree.run("diff", ["-rq", "--exclude=\(pattern)", fresh.path, "Generated"])
        #expect(difference.status == 0, "run `make generate` and commit the result:\n\(difference.output)")
    }
}
