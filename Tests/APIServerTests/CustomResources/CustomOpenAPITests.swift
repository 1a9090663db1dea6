import APIRules
import Documents
import KubernetesAPI
import Testing

@testable import APIServer

/// What clients read of custom resources before they send anything.
struct CustomOpenAPITests {
    private static let part = "/apis/example.org/v1/namespaces/{namespace}/widgets/{name}"

    private static func documents(_ schema: String, more: String = "") throws -> OpenAPIDocuments {
        let names = #"{"plural":"widgets","singular":"widget","kind":"Widget","listKind":"WidgetList"}"#
        let text = """
            {"metadata":{"name":"widgets.example.org"},
             "spec":{"group":"example.org","scope":"Namespaced","names":\(names),
              "versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":\(schema)}\(more)}]},
             "status":{"acceptedNames":\(names),"conditions":[{"type":"Established","status":"True"}]}}
            """
        let definition = try APIExtensionsV1.CustomResourceDefinition(json: Array(text.utf8))
        let schemas = CompressedSchemas(of: definition).makeSchemas()
        let resources = ResourceRegistry.builtIn.adding(ResourceDefinition.custom(definition, schemas: schemas))
        return OpenAPIDocuments(resources: resources, version: ServerVersion())
    }

    private static func kind(_ schema: String, more: String = "") throws -> (old: JSONValue?, new: JSONValue?) {
        let documents = try Self.documents(schema, more: more)
        let name = "org.example.v1.Widget"
        let new = documents.v3("apis/example.org/v1")?["components"]?["schemas"]?[name]
        return (documents.v2()["definitions"]?[name], new)
    }

    /// Kubectl sends the patch that is promised: a strategic merge patch would be refused.
    @Test func promisesThePatchesThatAreTaken() throws {
        let scale =
            #","subresources":{"status":{},"scale":{"specReplicasPath":".spec.n","statusReplicasPath":".status.n"}}"#
        let documents = try Self.documents(#"{"type":"object"}"#, more: scale)
        let types = ["application/json-patch+json", "application/merge-patch+json", "application/apply-patch+yaml"]
        let paths = documents.v3("apis/example.org/v1")?["paths"]
        for part in ["", "/status", "/scale"] {
            let patch = try #require(paths?[Self.part + part]?["patch"])
            #expect(patch["requestBody"]?["content"]?.object?.keys == types)
            #expect(
                patch["x-kubernetes-group-version-kind"] == ["group": "example.org", "kind": "Widget", "version": "v1"]
            )
        }
        let old = documents.v2()["paths"]
        #expect(old?[Self.part]?["patch"]?["consumes"] == .array(types.map(JSONValue.string)))
        let builtIn = old?["/apis/apps/v1/namespaces/{namespace}/deployments/{name}"]?["patch"]
        #expect(builtIn?["consumes"]?.array?.contains("application/strategic-merge-patch+json") == true)
    }

    @Test func namesOperationsAsKubernetesDoes() throws {
        let paths = try Self.documents(#"{"type":"object"}"#, more: #","subresources":{"status":{}}"#).v2()["paths"]
        func name(_ path: String, _ method: String) -> JSONValue? { paths?[path]?[method]?["operationId"] }
        #expect(name(Self.part, "get") == "readExampleOrgV1NamespacedWidget")
        #expect(name(Self.part + "/status", "put") == "replaceExampleOrgV1NamespacedWidgetStatus")
        #expect(name("/apis/example.org/v1/widgets", "get") == "listExampleOrgV1WidgetForAllNamespaces")
        #expect(name("/api/v1/namespaces/{namespace}/pods", "delete") == "deleteCoreV1CollectionNamespacedPod")
        #expect(name("/api/v1/namespaces/{name}", "patch") == "patchCoreV1Namespace")
        let roles = "/apis/rbac.authorization.k8s.io/v1/clusterroles"
        #expect(name(roles, "post") == "createRbacAuthorizationV1ClusterRole")
        #expect(paths?[roles]?["post"]?["tags"] == ["rbacAuthorization_v1"])
    }

    /// Of a kind that keeps everything, kubectl may not think that it knows the fields.
    @Test func kindsWithoutSchemaAreAnyObjects() throws {
        let (old, new) = try Self.kind(#"{"type":"object","x-kubernetes-preserve-unknown-fields":true}"#)
        let kind: JSONValue = [["group": "example.org", "kind": "Widget", "version": "v1"]]
        #expect(
            old == ["type": "object", "x-kubernetes-group-version-kind": kind, "x-kubernetes-selectable-fields": []]
        )
        #expect(new?["properties"]?.object?.keys == ["apiVersion", "kind", "metadata"])
    }

    @Test func versionTwoLeavesOutWhatItCannotSay() throws {
        let spec = """
            {"type":"object","required":["a","b"],"allOf":[{"required":["a"]}],"properties":{
             "a":{"type":"array","nullable":true,"items":{"type":"string"}},
             "b":{"type":"integer","default":3,"nullable":false},
             "open":{"type":"object","x-kubernetes-preserve-unknown-fields":true,"properties":{"x":{"type":"string"}}},
             "port":{"x-kubernetes-int-or-string":true},
             "pod":{"type":"object","x-kubernetes-embedded-resource":true,"properties":{"spec":{"type":"object"}}}}}
            """
        let (old, new) = try Self.kind(#"{"type":"object","properties":{"spec":\#(spec)}}"#)
        let before = old?["properties"]?["spec"]
        #expect(before?["required"] == ["b"])
        #expect(before?["allOf"] == nil)
        #expect(before?["properties"]?["a"] == [:])
        #expect(before?["properties"]?["b"] == ["type": "integer"])
        #expect(before?["properties"]?["open"] == ["x-kubernetes-preserve-unknown-fields": true])
        #expect(before?["properties"]?["port"] == ["x-kubernetes-int-or-string": true])
        let now = new?["properties"]?["spec"]
        #expect(now?["required"] == ["a", "b"])
        #expect(now?["properties"]?["b"] == ["type": "integer", "default": 3])
        #expect(now?["properties"]?["port"]?["anyOf"] == [["type": "integer"], ["type": "string"]])
        for pod in [before?["properties"]?["pod"], now?["properties"]?["pod"]] {
            #expect(pod?["required"] == ["kind", "apiVersion"])
            #expect(pod?["properties"]?.object?.keys == ["apiVersion", "kind", "metadata", "spec"])
        }
    }
}
