import Core
import Documents
import Testing
import Wire

@testable import APIRules
@testable import KubernetesAPI

/// What a definition makes of its objects.
struct CustomKindTests {
    private static func kind(_ versions: String) throws -> CustomKind {
        let text = """
            {"metadata":{"name":"checks.example.org"},"spec":{"group":"example.org","scope":"Cluster",
             "names":{"plural":"checks","kind":"Check"},"versions":[\(versions)]}}
            """
        let definition = try APIExtensionsV1.CustomResourceDefinition(json: Array(text.utf8))
        let version = try #require(definition.spec.versions.first)
        let schemas = definition.declaredSchemas.mapValues { schema in VersionSchema { schema } }
        return CustomKind(definition, version, schemas: schemas)
    }

    private static func version(_ name: String, _ properties: String) -> String {
        """
        {"name":"\(name)","served":true,"storage":\(name == "v2"),"schema":{"openAPIV3Schema":{"type":"object",
         "properties":{"spec":{"type":"object","properties":{\(properties)}}}}}}
        """
    }

    @Test func storedObjectsHaveTheDefaultsOfTheirVersion() throws {
        let kind = try Self.kind(
            Self.version("v1", #""minutes":{"type":"integer","default":15},"mode":{"type":"string"}"#) + ","
                + Self.version("v2", #""mode":{"type":"string","default":"fast"},"new":{"type":"integer"}"#)
        )
        for (version, spec) in [("v2", #"{"mode":"fast"}"#), ("v1", #"{"minutes":15}"#)] {
            let stored = """
                {"apiVersion":"example.org/\(version)","kind":"Check","metadata":{"name":"a"},"spec":{"new":1}}
                """
            let object = try kind.adopt(stored: Array(stored.utf8), apiVersion: "example.org/v1").jsonValue
            #expect(object["apiVersion"] == "example.org/v1")
            let expected = try JSONParser.parse(spec)
            #expect(object["spec"] == expected)
            let text = kind.text(ofStored: Array(stored.utf8), apiVersion: "example.org/v1", resourceVersion: 7)
            let written = try JSONParser.parse(text ?? [])
            #expect(written["spec"] == expected)
        }
    }

    @Test func objectsInsideAreObjects() throws {
        let pod =
            #""pod":{"type":"object","x-kubernetes-embedded-resource":true,"#
            + #""x-kubernetes-preserve-unknown-fields":true}"#
        let kind = try Self.kind(Self.version("v2", pod))
        let sent = """
            {"apiVersion":"example.org/v2","kind":"Check","metadata":{"name":"a"},"spec":{"pod":{
             "apiVersion":"v1","metadata":{"name":"p","color":"red","creationTimestamp":null},"spec":{"a":1}}}}
            """
        var unknown: [String] = []
        let object = try kind.read(try JSONParser.parse(sent), unknownFields: &unknown).jsonValue
        #expect(unknown == ["spec.pod.metadata.color"])
        #expect(object["spec"]?["pod"] == ["apiVersion": "v1", "metadata": ["name": "p"], "spec": ["a": 1]])
        let errors = EmbeddedObjects.errors(in: object, schema: kind.schema, at: SchemaPlace())
        #expect(errors.map(\.description) == ["spec.pod.kind: Required value"])
    }

    @Test func columnsFollowAnyPath() throws {
        let paths = [
            (".status.conditions[-1:].type", "string"), (#".status.conditions[?(@.type==\"A\")].n"#, "integer"),
            (".status.none", "string"), (".status.conditions[5].type", "string"), (".status", "string"),
            // Those behind it are lost with one that is no path.
            (".status[", "string"), (".status.none", "string"),
        ]
        let columns = paths.map { #"{"name":"C","type":"\#($0.1)","jsonPath":"\#($0.0)"}"# }.joined(separator: ",")
        let kind = try Self.kind(
            #"{"name":"v1","served":true,"storage":true,"additionalPrinterColumns":[\#(columns)]}"#
        )
        let stored = """
            {"apiVersion":"example.org/v1","kind":"Check","metadata":{"name":"a"},
             "status":{"conditions":[{"n":3,"type":"A"},{"type":"B"}],"none":null}}
            """
        let message = try kind.adopt(stored: Array(stored.utf8), apiVersion: "example.org/v1")
        let object = try #require(message.unstructured)
        let expected: [JSONValue] = [
            "a", "B", 3, "<no value>", .null, #"{"conditions":[{"n":3,"type":"A"},{"type":"B"}],"none":null}"#,
        ]
        #expect(kind.cells(of: object.json) == expected)
        #expect(kind.cells(text: object.json.encoded) == expected)
        #expect(kind.tableColumns.count == 6)
    }
}
