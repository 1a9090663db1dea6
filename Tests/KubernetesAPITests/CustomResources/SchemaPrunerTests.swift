import Documents
import Testing

@testable import APIRules

/// What stays of values that a schema knows only in part.
struct SchemaPrunerTests {
    /// Nothing is pruned where no other value is given.
    @Test(arguments: [
        // A list that keeps unknown fields keeps those of its elements, and of lists in it.
        (#"{"type":"array","items":{"type":"object"},"keep":true}"#, #"[{"a":{"b":1}}]"#, ""),
        (
            #"{"type":"array","items":{"type":"array","items":{"type":"object"}},"keep":true}"#,
            #"[[{"a":[{"b":1}]}]]"#, ""
        ),
        // What is declared in them is pruned by what it is declared to be.
        (
            #"{"type":"array","items":{"type":"object","properties":{"p":{"type":"object"}}},"keep":true}"#,
            #"[{"a":1,"p":{"b":1}}]"#, #"[{"a":1,"p":{}}]"#
        ),
        (
            #"{"type":"object","additionalProperties":{"type":"object"},"keep":true}"#, #"{"a":{"b":1}}"#, #"{"a":{}}"#
        ),
        (#"{"type":"array","items":{"type":"object"}}"#, #"[{"a":1}]"#, "[{}]"),
        (#"{"type":"object","additionalProperties":{"type":"object","keep":true}}"#, #"{"a":{"b":{"c":1}}}"#, ""),
        (
            #"{"type":"object","x-kubernetes-embedded-resource":true,"#
                + #""properties":{"spec":{"type":"object","keep":true}}}"#,
            #"{"kind":"K","metadata":{"name":"n"},"spec":{"a":1},"status":{}}"#,
            #"{"kind":"K","metadata":{"name":"n"},"spec":{"a":1}}"#
        ),
    ])
    func keepsWhatItIsToldTo(_ schema: String, _ text: String, _ pruned: String) throws {
        let original = try JSONParser.parse(text)
        let expected = pruned.isEmpty ? original : try JSONParser.parse(pruned)
        let full = schema.replacing(#""keep""#, with: #""x-kubernetes-preserve-unknown-fields""#)
        let schema = StructuralSchema(try JSONParser.parse(full))
        var value = original
        var pruner = SchemaPruner()
        pruner.prune(value: &value, schema)
        #expect(value == expected)
        #expect(pruner.unknownFields.isEmpty == pruned.isEmpty)
    }
}
