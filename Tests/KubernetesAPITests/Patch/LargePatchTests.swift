import APIRules
import Documents
import KubernetesAPI
import Testing
import Wire

/// The cost of a patch grows with its length, not with its square: ten thousand elements would take minutes.
struct LargePatchTests {
    private static let count = 10_000

    private func merge(_ patch: JSONValue, into original: JSONValue) throws -> JSONValue {
        try Patch.strategic(patch, into: original, schema: CoreV1.Pod.schema)
    }

    private func metadata(_ field: String, _ elements: some Sequence<JSONValue>) -> JSONValue {
        ["metadata": .object(JSONObject([(field, .array(Array(elements)))]))]
    }

    @Test(.timeLimit(.minutes(1))) func owners() throws {
        func owner(_ index: Int, _ name: JSONValue) -> JSONValue { ["uid": .string("\(index)"), "name": name] }
        let old = self.metadata("ownerReferences", (0..<Self.count).map { owner($0, "old") })
        let patch = self.metadata("ownerReferences", (0..<Self.count).map { owner($0 + 1, "new") })
        let merged = try self.merge(patch, into: old)["metadata"]?["ownerReferences"]?.array ?? []
        #expect(merged == [owner(0, "old")] + (1...Self.count).map { owner($0, "new") })
        let deletions = (0..<Self.count).map { index -> JSONValue in ["uid": .string("\(index)"), "$patch": "delete"] }
        #expect(
            try self.merge(self.metadata("ownerReferences", deletions), into: old)
                == self.metadata("ownerReferences", [])
        )
    }

    @Test(.timeLimit(.minutes(1))) func finalizers() throws {
        let names = (0..<2 * Self.count).map { JSONValue.string("a.b/\($0)") }
        let old = self.metadata("finalizers", names[..<Self.count])
        let merged = try self.merge(self.metadata("finalizers", names[Self.count...]), into: old)
        // What the patch names comes first.
        #expect(merged == self.metadata("finalizers", names[Self.count...] + names[..<Self.count]))
    }

    @Test(.timeLimit(.minutes(1))) func membersTakenAway() throws {
        func labels(_ value: JSONValue) -> JSONValue {
            ["metadata": ["labels": .object(JSONObject((0..<Self.count).map { ("\($0)", value) }))]]
        }
        let expected: JSONValue = ["metadata": ["labels": [:]]]
        #expect(try self.merge(labels(nil), into: labels("x")) == expected)
        #expect(Patch.merge(labels(nil), into: labels("x")) == expected)
    }
}
