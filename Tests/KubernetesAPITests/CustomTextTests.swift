import Testing
import Wire

@testable import APIRules
@testable import KubernetesAPI

/// What is written of a stored custom resource without a message in between is what is written of the message.
struct CustomTextTests {
    private static let definition = """
        {"metadata":{"name":"widgets.example.com"},"spec":{"group":"example.com",
        "names":{"kind":"Widget","plural":"widgets"},
        "scope":"Namespaced","versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{
        "type":"object","properties":{"spec":{"type":"object","properties":{
        "size":{"type":"integer","default":3},"open":{"type":"object","x-kubernetes-preserve-unknown-fields":true},
        "parts":{"type":"array","items":{"type":"object","properties":{
        "name":{"type":"string"},"weight":{"type":"number","default":1.5}}}}}}}}}}]}}
        """

    private static func kind() throws -> CustomKind {
        let definition = try APIExtensionsV1.CustomResourceDefinition(json: Array(Self.definition.utf8))
        let version = try #require(definition.spec.versions.first)
        let schemas = definition.declaredSchemas.mapValues { schema in VersionSchema { schema } }
        return CustomKind(definition, version, schemas: schemas)
    }

    /// Every deletion of a member or a byte, and every change of a byte, is either noticed or harmless.
    @Test func textThatIsNotParsedIsTheSameAsIfItWere() throws {
        let kind = try Self.kind()
        func passes(_ stored: [UInt8]) -> Bool {
            let version = "example.com/v1"
            guard let text = kind.unchangedText(ofStored: stored, apiVersion: version, resourceVersion: 7) else {
                return false
            }
            let parsed = kind.text(ofStored: stored, apiVersion: version, resourceVersion: 7)
            #expect(text == parsed, "\(String(decoding: stored, as: UTF8.self))")
            return true
        }
        let text =
            #"{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"w","uid":"u"},"spec":{"#
            + #""open":{"a":{"k\"":[null,true,-10],"k1":{}}},"parts":[{"name":"\u003c\nü","weight":2.5}],"size":10}}"#
        let stored = Array((text + "\n").utf8)
        #expect(passes(stored))
        let edits = [
            (#","size":10"#, ""), (#","weight":2.5"#, ""), ("2.5", "null"), (":10}", #":10,"z":1}"#), ("/v1", "/v2"),
            (#""uid""#, #""resourceVersion":"1","uid""#),
        ]
        for (old, new) in edits { #expect(!passes(Array(text.replacing(old, with: new).utf8)), "\(old)") }
        for index in stored.indices {
            _ = passes(Array(stored[..<index]))
            _ = passes(Array(stored[..<index] + stored[(index + 1)...]))
            for byte in Array(#" "\0z<,}"#.utf8) + [0x7F, 0xFF] {
                var changed = stored
                changed[index] = byte
                _ = passes(changed)
            }
        }
    }

    @Test(arguments: [
        #""spec":{}"#, #""spec":{"size":null,"other":1,"open":{"b":[{"z":1,"a":2}],"a":null}}"#,
        #""spec":{"parts":[{"name":"<&>\u2028 ü"},{"weight":1e21,"name":"","x":0},{}],"size":12}"#, #""gone":true"#,
    ])
    func theTextIsThatOfTheMessage(_ members: String) throws {
        let kind = try Self.kind()
        // Other servers may have stored it with names in any order.
        let stored = """
            {\(members),"kind":"Widget","metadata":{"uid":"u","name":"w","labels":{"b":"1","a":"2"},
            "creationTimestamp":"2024-02-29T12:00:01Z"},"apiVersion":"example.com/v1beta1"}
            """
        var message = try kind.adopt(stored: Array(stored.utf8), apiVersion: "example.com/v1")
        var metadata: MetaV1.ObjectMeta = message[1]
        metadata.resourceVersion = "77"
        message[1] = .message(metadata.underlying)
        let text = kind.text(ofStored: Array(stored.utf8), apiVersion: "example.com/v1", resourceVersion: 77)
        let expected = MessageJSONEncoder.encode(message)
        #expect(text.map { String(decoding: $0, as: UTF8.self) } == String(decoding: expected, as: UTF8.self))
        #expect(kind.text(ofStored: Array("[]".utf8), apiVersion: "example.com/v1", resourceVersion: 77) == nil)
    }
}
