import Foundation
import TestPaths
import Testing

/// Generated/ is what Protos/ and the generator give today.
struct GeneratedCodeTests {
    @Test(.enabled(if: FileManager.default.fileExists(atPath: "/usr/bin/protoc-c"), "needs protoc-c: run make deps"))
    func generatedCodeIsFresh() throws {
        let plugin = Repository.build.appending(path: "protoc-gen-martlet").path
        let fresh = FileManager.default.temporaryDirectory.appending(path: "martlet-generated-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: fresh) }
        let made = try SourceTree.run("make", ["--silent", "generate", "GENERATED=\(fresh.path)", "PLUGIN=\(plugin)"])
        #expect(made.status == 0, "\(made.output)")
        // The C files are those of Debian 12's protoc-c. Other versions word them differently.
        let isSameVersion = try SourceTree.run("protoc-c", ["--version"]).output.contains("protobuf-c 1.4.1")
        let exclusions = isSameVersion ? [] : ["--exclude=*.pb-c.[ch]"]
        let difference = try SourceTree.run("diff", ["-rq", fresh.path, "Generated"] + exclusions)
        #expect(difference.status == 0, "run `make generate` and commit the result:\n\(difference.output)")
    }
}
