import Documents
import KubernetesAPI
import Synchronization
import Testing
import Wire

@testable import APIRules

/// The shortcuts that writes take: they save what they should, and change no result.
struct WriteCostTests {
    private final class Lookups: Sendable {
        let count = Mutex(0)
    }

    /// Counts the members that walks over an object visit.
    private struct CountedRules: OwnershipSchema {
        let rules: TestRules
        let lookups: Lookups

        var structure: FieldStructure { self.rules.structure }
        var element: Self? { self.rules.element.map { Self(rules: $0, lookups: self.lookups) } }
        func declares(_ name: String) -> Bool { self.rules.declares(name) }
        func keyDefault(_ name: String) -> JSONValue? { self.rules.keyDefault(name) }

        func member(_ name: String) -> Self? {
            self.lookups.count.withLock { $0 += 1 }
            return self.rules.member(name).map { Self(rules: $0, lookups: self.lookups) }
        }
    }

    @Test func applyingOneChangeVisitsEachMemberAFewTimes() throws {
        let rules = CountedRules(rules: .root, lookups: Lookups())
        let empty = JSONTree(["apiVersion": "v1", "kind": "Test"], rules)
        let items = (0..<12).map { index -> JSONValue in ["name": .string("item-\(index)"), "value": 1] }
        let key = FieldManagerKey(manager: "a", operation: .apply, apiVersion: "v1")
        let application = FieldApplication<CountedRules>(
            key: key,
            apiVersion: "v1",
            isForced: false,
            ignored: FieldSet()
        ) { tree, _ in tree }
        var managers = FieldManagers()
        var live = empty
        for number: Int64 in 1...2 {
            rules.lookups.count.withLock { $0 = 0 }
            let config: JSONValue = [
                "apiVersion": "v1", "kind": "Test", "number": .integer(number), "items": .array(items),
            ]
            live = try managers.apply(JSONTree(config, rules), to: live, empty: empty, application, now: MetaV1.Time())
        }
        let lookups = rules.lookups.count.withLock { $0 }
        let members = 4 + 2 * items.count
        #expect(live.value["number"] == 2)
        #expect(lookups <= 4 * members)
    }

    @Test(arguments: ["spec", "status"]) func onlyConcernedManagersAreParsed(changed: String) throws {
        func write(_ name: String, by manager: String, _ managers: inout FieldManagers) throws {
            var changes = FieldComparison()
            changes.modified = FieldSet(paths: [
                [.member(name), .member("shared")], [.member(name), .member(manager)],
            ])
            let key = FieldManagerKey(manager: manager, operation: .update, apiVersion: "v1")
            try managers.update(key, apiVersion: "v1", now: MetaV1.Time()) { _ in changes }
        }
        var parsed = FieldManagers()
        try write("spec", by: "creator", &parsed)
        var stored = try FieldManagers(parsed.entries, areStored: true)
        try write(changed, by: "writer", &parsed)
        try write(changed, by: "writer", &stored)
        #expect(stored.entries == parsed.entries)
        #expect(stored.owned.values.compactMap(\.unparsed).count == (changed == "status" ? 1 : 0))
    }

    @Test func aCompleteCustomObjectIsNotCopied() throws {
        let schema = StructuralSchema(
            try JSONParser.parse(#"{"properties":{"list":{"items":{"properties":{"a":{"default":1}}}}}}"#)
        )
        let stored: JSONObject = ["list": [["a": 2]]]
        var value = JSONValue.object(stored)
        var pruner = SchemaPruner()
        pruner.prune(object: &value, schema)
        SchemaDefaulter.apply(to: &value, schema)
        #expect(value.sorted.object?.sharesStorage(with: stored) == true)
    }

    @Test func aStatusPatchConvertsNeitherSpecNorManagedFields() throws {
        let text = #"{"metadata":{"managedFields":[{"manager":"a"}]},"spec":{"nodeName":"n"},"status":{"reason":"r"}}"#
        let scope = try #require(PatchScope(["metadata": ["uid": "u"], "status": ["reason": "s"]]))
        for schema in [CoreV1.Pod.schema, Unstructured.Object.schema] {
            let object = try Message(schema, json: Array(text.utf8))
            var part = scope.part(of: object)
            let converted = part.jsonValue.text
            #expect(["manager", "nodeName", "reason"].filter { converted.contains($0) } == ["reason"])
            scope.restore(&part, from: object)
            #expect(part == object)
        }
        let wide: [JSONValue] = [
            ["$patch": "replace"], ["metadata": .null], ["metadata": ["$patch": "replace"]],
            ["metadata": ["managedFields": []]],
        ]
        #expect(wide.compactMap { PatchScope($0) }.isEmpty)
    }

    @Test func aMessageConvertsToWhatItsTextWouldGive() {
        var random = RandomMessage(seed: 38)
        for schema in MessageSchema.all where schema.isKind && schema.metadata != "list" && !schema.hasJSONForm {
            let message = random.message(schema)
            guard let parsed = try? JSONParser.parse(MessageJSONEncoder.encode(message)) else { continue }
            #expect(message.jsonValue.text == parsed.text, "\(schema)")
        }
    }

    @Test func onlyCanonicalFieldsAreLeftUnparsed() {
        let text = Array(#"{"f:a":{".":{},"k:{\"n\":\"a\"}":{},"k:{\"n\":\"a0\"}":{}},"f:b":{}}"#.utf8)
        #expect(FieldsText.isCanonical(text))
        for index in text.indices {
            #expect(!FieldsText.isCanonical(Array(text[..<index])))
            for byte in #"{}",:\<! abz"#.utf8 {
                var changed = text
                changed[index] = byte
                if FieldsText.isCanonical(changed) {
                    #expect((try? JSONParser.parse(changed))?.encodedByName == changed)
                }
            }
        }
    }

    @Test func usualQuantitiesParseAsAllOthers() throws {
        for digits in ["0", "007", "1000", "1024", "999999999"] {
            for suffix in ["", "m", "Mi", "Gi"] {
                #expect(try Quantity(digits + suffix).description == Quantity("+" + digits + suffix).description)
            }
        }
    }

    @Test func aDeepPathKeepsItsText() {
        let path = (0..<20).reduce(FieldPath("a")) { path, _ in path.child("b").index(1) }
        #expect(path == FieldPath("a" + String(repeating: ".b[1]", count: 20)))
    }
}
