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

    @Test(arguments: [
        #""spec":{}"#, #""spec":{"size":null,"other":1,"open":{"b":[{"z":1,"a":2}],"a":null}}"#,
        #""spec":{"parts":[{"name":"<&>\u2028 ü"},{"weight":1e21,"name":"","x":0},{}],"size":12}"#, #""gone":true"#,
    ])
    func theTextIsThatOfTheMessage(_ members: String) throws {
        let definition = try APIExtensionsV1.CustomResourceDefinition(json: Array(Self.definition.utf8))
        let version = try #require(definition.spec.versions.first)
        let kind = CustomKind(definition, version, schemas: CustomKind.schemas(of: definition))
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
