import Foundation
import Testing

/// `make test` must not report success for tests that did not run.
struct HarnessTests {
    /// The recorded run of a part with one test.
    struct Case: Sendable, CustomTestStringConvertible {
        var testDescription: String
        /// Event kinds, each followed by the text of its message if it has one.
        var events: [String]
        var status = 0
        var lastLine: String
    }

    private static let failed = "0 passed, 1 failed, 0 skipped"
    private static let cases = [
        Case(
            testDescription: "a pass",
            events: ["function", "testStarted", "testEnded", "runEnded"],
            lastLine: "1 passed, 0 failed, 0 skipped"
        ),
        Case(
            testDescription: "an allowed skip",
            events: ["function", #"testSkipped Test t() skipped: \"make test-long runs it\""#, "runEnded"],
            lastLine: "0 passed, 0 failed, 1 skipped"
        ),
        Case(
            testDescription: "another skip",
            events: ["function", #"testSkipped Test t() skipped: \"needs kubectl\""#, "runEnded"],
            lastLine: Self.failed
        ),
        Case(
            testDescription: "a skip without a reason",
            events: ["function", "testSkipped Test t() skipped.", "runEnded"],
            lastLine: Self.failed
        ),
        Case(
            testDescription: "a warning",
            events: ["function", "testStarted", "issueRecorded not tried", "testEnded", "runEnded"],
            lastLine: Self.failed
        ),
        Case(testDescription: "a crash", events: ["function", "testStarted"], status: 132, lastLine: Self.failed),
        Case(testDescription: "an exit with status 0", events: ["function", "testStarted"], lastLine: Self.failed),
        Case(testDescription: "a target without tests", events: ["runEnded"], status: 69, lastLine: Self.failed),
    ]

    @Test(arguments: Self.cases) func theReportTellsWhatHappened(_ run: Case) throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "martlet-report-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let records = run.events.map { event in
            let words = event.split(separator: " ", maxSplits: 1)
            let test = #""testID":"A.B/t()/B.swift:1:1","instant":{"absolute":0},"issue":{}"#
            return #"{"payload":{"kind":"\#(words[0])",\#(test),"messages":[{"text":"\#(words.last ?? "")"}]}}\#n"#
        }
        for (name, text) in ["A.events": records.joined(), "A.log": "", "A.end": "\(run.status)\n1 1 0\n"] {
            try Data(text.utf8).write(to: folder.appending(path: name))
        }
        let report = try SourceTree.run("Tests/Harness/report.py", [folder.path])
        #expect(report.output.hasSuffix("\n\(run.lastLine)\n"), "\(report.output)")
        #expect(report.status == (run.lastLine == Self.failed ? 1 : 0))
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
