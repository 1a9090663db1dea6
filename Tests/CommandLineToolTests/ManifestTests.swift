import Documents
import KubernetesAPI
import Testing

@testable import ClientSession
@testable import CommandLineTool

/// What files of manifests hold, as kubectl reads them.
struct ManifestTests {
    private func read(_ text: String, validates: Bool = true) -> (names: [String], problems: [String]) {
        self.read(Array(text.utf8), validates: validates)
    }

    private func read(_ bytes: [UInt8], validates: Bool = true) -> (names: [String], problems: [String]) {
        let text = ManifestText(bytes)
        let found = ManifestOptions.manifests(text, source: "f", .builtIn, validates: validates)
        return (found.manifests.map(\.name), found.problems)
    }

    private func map(_ name: String) -> String {
        "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: \(name)\n"
    }

    @Test func anAnnotationWithoutAValueIsAppliedAsEmpty() throws {
        let json: JSONValue = ["apiVersion": "v1", "kind": "ConfigMap", "metadata": ["annotations": ["a": .null]]]
        #expect(try Manifest(json, source: "f", .builtIn).annotated.json[at: "metadata.annotations.a"] == .string(""))
    }

    @Test func emptyDocumentsCountForNothing() {
        let text = "---\n\(self.map("a"))--- # next\n---\n# nothing\n---\r\n\(self.map("b"))---"
        #expect(self.read(text).names == ["a", "b"])
        #expect(self.read(text).problems.isEmpty)
        #expect(self.read("").names.isEmpty)
    }

    @Test func whatStandsBeforeABrokenDocumentIsRead() {
        let found = self.read("\(self.map("a"))---\nkind: [\n---\n\(self.map("b"))")
        #expect(found.names == ["a"])
        #expect(found.problems.count == 1)
        #expect(found.problems.first?.hasPrefix("error parsing f: error converting YAML to JSON: yaml: line ") == true)
    }

    @Test func aDocumentMayBeginOnTheLineOfItsSeparator() {
        #expect(self.read("\(self.map("a"))--- !!map\n\(self.map("b"))").names == ["a", "b"])
    }

    @Test func unknownKindsStopNothing() {
        let unknown = "apiVersion: v1\nkind: Nope\nmetadata: {name: x}\n"
        let found = self.read([self.map("a"), unknown, self.map("b")].joined(separator: "---\n"))
        #expect(found.names == ["a", "b"])
        #expect(
            found.problems == [
                """
                resource mapping not found for name: "x" namespace: "" from "f": \
                no matches for kind "Nope" in version "v1"
                ensure CRDs are installed first
                """
            ]
        )
    }

    @Test func whatIsNoObjectEndsAValidatedFile() {
        let text = "metadata: {name: x}\napiVersion: v1\n---\n\(self.map("a"))"
        let hint = "if you choose to ignore these errors, turn validation off with --validate=false"
        #expect(self.read(text).names.isEmpty)
        #expect(self.read(text).problems == ["error validating \"f\": error validating data: kind not set; \(hint)"])
        #expect(self.read(text, validates: false).names == ["a"])
        #expect(self.read("text").problems.first?.contains("invalid object to validate") == true)
    }

    @Test func byteOrderMarksAreNoText() {
        let text = self.map("a")
        #expect(self.read([0xEF, 0xBB, 0xBF] + Array(text.utf8)).names == ["a"])
        #expect(self.read([0xFF, 0xFE] + text.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }).names == ["a"])
    }

    @Test func jsonObjectsMayFollowEachOther() {
        func map(_ name: String) -> String {
            #"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"\#(name)"}}"#
        }
        #expect(self.read("\n\(map("a"))\n\(map("b"))\(map("c"))\n").names == ["a", "b", "c"])
        let mixed = self.read("\(map("j1"))\n---\n\(self.map("b"))")
        #expect(mixed.names == ["j1", "b"])
        #expect(mixed.problems.isEmpty)
        let late = self.read("\(map("a"))\(map("b"))\n---\n\(self.map("c"))")
        #expect(late.names == ["a", "b"])
        #expect(late.problems.first?.hasSuffix("invalid character '-' in numeric literal") == true)
    }

    @Test func yamlMayBeginWithABrace() {
        #expect(self.read("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}").names == ["a"])
        #expect(self.read("{apiVersion: [}").problems.first?.hasPrefix("error parsing f: json: offset 2:") == true)
    }

    @Test func listsStandForWhatTheyHold() {
        let item = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"
        let list = "apiVersion: v1\nkind: List\nitems:\n- \(item)\n- {apiVersion: v1, kind: List, items: [\(item)]}\n"
        #expect(self.read(list).names == ["a", "a"])
    }
}
