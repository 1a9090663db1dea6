import Documents
import KubernetesAPI
import Testing

@testable import APIRules

/// Which validation rules a CRD may have, and what they make of an object. The verdicts are those of Kubernetes.
struct SchemaRuleTests {
    /// Returns the schema of a resource whose `spec` has this schema, with the rule in the place of `rules`.
    private static func resource(_ spec: String, _ rule: JSONValue) throws -> JSONValue {
        func fill(_ json: JSONValue) -> JSONValue {
            guard let object = json.object else { return json }
            let members = object.members.map { member -> (String, JSONValue) in
                member.key == "rules" ? ("x-kubernetes-validations", .array([rule])) : (member.key, fill(member.value))
            }
            return .object(JSONObject(members))
        }
        return ["type": "object", "properties": ["spec": fill(try JSONParser.parse(spec))]]
    }

    private static let text = #"{"type":"string","rules":0}"#
    private static let defaulted = #"{"type":"string","default":"a","rules":0}"#
    private static let record = #"{"type":"object","properties":{"a":{"type":"string","nullable":true}},"rules":0}"#
    private static let item = #""items":{"type":"object","required":["k"],"properties":{"k":{"type":"string"}}"#
    private static let keyed = #""x-kubernetes-list-type":"map","x-kubernetes-list-map-keys":["k"]"#
    private static let list = #"{"type":"array","items":\#(text)}"#
    private static let unpaired = "uncorrelatable portion of the schema within schema.properties[spec]"

    private static let declarations: [(spec: String, rule: JSONValue, error: String?)] = [
        (list, ["rule": "self == oldSelf"], unpaired), (list, ["rule": "self != 'oldSelf'"], nil),
        (#"{"type":"array","x-kubernetes-list-type":"set","items":\#(text)}"#, ["rule": "self == oldSelf"], unpaired),
        (
            #"{"type":"array","items":{"type":"array",\#(keyed),\#(item),"rules":0}}}"#, ["rule": "self == oldSelf"],
            unpaired
        ),
        (#"{"type":"array",\#(keyed),\#(item),"rules":0}}"#, ["rule": "self == oldSelf"], nil),
        (#"{"type":"object","additionalProperties":\#(text)}"#, ["rule": "self == oldSelf"], nil),
        (text, ["rule": "true", "optionalOldSelf": false], "may not be set if oldSelf is not used in rule"),
        (text, ["rule": "true", "messageExpression": "1"], "messageExpression must evaluate to a string"),
        (text, ["rule": "int('x') == 1"], "program instantiation failed: type conversion error from 'string' to 'int'"),
        (record, ["rule": "true", "fieldPath": ".b"], "must be a valid path"),
        (record, ["rule": "true", "fieldPath": "['a']"], nil),
        (defaulted, ["rule": "self == 'a' && self == oldSelf"], nil),
        (defaulted, ["rule": "self == 'b'"], "failed rule: self == 'b'"),
        (defaulted, ["rule": "self != oldSelf"], "failed rule: self != oldSelf"),
        (defaulted, ["rule": "oldSelf.hasValue()", "optionalOldSelf": true], "failed rule: oldSelf.hasValue()"),
    ]

    @Test(arguments: Self.declarations.indices) func isDeclared(_ index: Int) throws {
        let (spec, rule, error) = Self.declarations[index]
        let errors = SchemaDeclarationRules.errors(try Self.resource(spec, rule), "schema").map(\.detail)
        #expect(errors.count == (error == nil ? 0 : 1) && errors.allSatisfy { $0.hasSuffix(error ?? "") }, "\(errors)")
    }

    private static let evaluations: [(spec: String, rule: String, old: String, new: String, error: String?)] = [
        (record, "!has(self.a)", "null", #"{"a":null}"#, nil),
        (record, "self.a == ''", "null", "{}", "no such key: a evaluating rule: self.a == ''"),
        (text, "self == oldSelf", "null", #""a""#, nil), (list, "false", #"["a"]"#, #"["a"]"#, nil),
        (list, " false\n", #"["a"]"#, #"["b"]"#, "failed rule: false"),
        (
            #"{"type":"array","x-kubernetes-list-type":"set","items":{"type":"integer"},"rules":0}"#, "self == oldSelf",
            "[1,2]", "[2,1]", nil
        ),
        (
            #"{"type":"array","items":{"type":"integer"},"rules":0}"#, "self == oldSelf", "[1,2]", "[2,1]",
            "failed rule: self == oldSelf"
        ),
        (
            #"{"type":"array",\#(keyed),\#(item)},"rules":0}"#, "self == oldSelf", #"[{"k":"a"},{"k":"b"}]"#,
            #"[{"k":"b"},{"k":"a"}]"#, nil
        ),
        (
            #"{"type":"object","x-kubernetes-preserve-unknown-fields":true,"rules":0}"#, "self == oldSelf",
            #"{"a b":1}"#,
            #"{"a b":2}"#, "failed rule: self == oldSelf"
        ),
        (
            text, "int('x') == 1", "null", #""a""#,
            "rule compile error: program instantiation failed: type conversion error from 'string' to 'int'"
        ),
    ]

    @Test(arguments: Self.evaluations.indices) func isEvaluated(_ index: Int) throws {
        let (spec, rule, old, new, error) = Self.evaluations[index]
        let schema = StructuralSchema(try Self.resource(spec, ["rule": .string(rule)]), isRoot: true)
        let before = try JSONParser.parse(old)
        let after = try JSONParser.parse(new)
        let errors = RuleChecker.errors(["spec": after], schema, from: ["spec": before])
        #expect(errors.map(\.detail) == [error].compactMap(\.self))
    }
}
