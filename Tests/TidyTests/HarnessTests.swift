import Foundation
import Testing

/// `make test` must not report success for tests that did not run.
struct HarnessTests {
    @Test func theRunnerAndTheCompilersCachePassTheirOwnTests() throws {
        let result = try SourceTree.run("/usr/bin/python3", ["-B", "-m", "unittest", "discover", "Tests/Harness"])
        #expect(result.status == 0 && !result.output.contains("Ran 0 tests"), "\(result.output)")
    }

    @Test func theComparisonWithAReleaseNamesWhatIsMissing() throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "openapi-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        func write(_ name: String, paths: String, fields: String) throws -> String {
            let text = """
                {"swagger": "2.0",
                "paths": {"/apis/apps/v1/pets": {"get": {"responses": {"$ref": "#/definitions/Pet"}}}\(paths)},
                "definitions": {"Pet": {"properties": {\(fields)}}, "Toy": {}}}
                """
            try Data(text.utf8).write(to: folder.appending(path: name))
            return folder.appending(path: name).path
        }
        let ours = try write("ours", paths: "", fields: #""age": {"type": "string"}, "old": {}"#)
        let release = try write(
            "release",
            paths: #", "/apis/apps/v1/pets/{name}": {"put": {}}, "/apis/apps/v2beta1/pets": {"get": {}}"#,
            fields: ##""age": {"type": "integer"}, "toys": {"items": {"$ref": "#/definitions/Toy"}}"##
        )
        #expect(try SourceTree.run("Tests/Harness/compare-openapi.py", [ours, ours]) == (0, ""))
        let expected = """
            changed field: Pet.age has type "integer", not "string"
            extra field: Pet.old
            missing field: Pet.toys []Toy
            missing operation: apps/v1 PUT pets/{name}
            unserved version: apps/v2beta1

            """
        #expect(try SourceTree.run("Tests/Harness/compare-openapi.py", [release, ours]) == (1, expected))
    }

    /// A test that returns when it does not find what it looks for passes without having checked anything.
    @Test func noTestGivesUpSilently() {
        var found: [String] = []
        for file in SourceTree.tests {
            var isInTest = false
            for (number, text) in file.code {
                if text.hasPrefix("    @Test") || text == "    }" { isInTest = text != "    }" }
                guard isInTest, text.hasSuffix("else { return }") else { continue }
                // Further in, a return usually leaves only a closure that builds an object.
                let leavesTheTest = text.hasPrefix("        guard ") || text.contains("guard case ")
                if leavesTheTest { found.append("\(file.path):\(number)") }
            }
        }
        #expect(found.isEmpty, "use `#require`, or a trait that says why:\n\(found.joined(separator: "\n"))")
    }
}
