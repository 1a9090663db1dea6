import Documents
import TestSupport
import Testing

/// CustomResourceDefinitions as kube-apiserver stores them.
struct StoredDefinitionTests {
    private let name = "gadgets.shop.example"
    private let stored = """
        {"kind":"CustomResourceDefinition","apiVersion":"apiextensions.k8s.io/v1beta1",
         "metadata":{"name":"gadgets.shop.example","uid":"1","generation":1},
         "spec":{"group":"shop.example","version":"v1","scope":"Cluster",
          "names":{"plural":"gadgets","singular":"gadget","kind":"Gadget","listKind":"GadgetList"},
          "validation":{"openAPIV3Schema":{"type":"object","properties":{"size":{"type":"integer"}}}},
          "subresources":{"status":{}},"selectableFields":[{"jsonPath":".size"}],
          "versions":[{"name":"v1","served":true,"storage":true,
            "additionalPrinterColumns":[{"name":"Size","type":"integer","JSONPath":".size"}]},
           {"name":"v2","served":true,"storage":false}],
          "conversion":{"strategy":"Webhook","webhookClientConfig":{"url":"https://127.0.0.1:1"},
           "conversionReviewVersions":["v1"]},
          "preserveUnknownFields":false},
         "status":{"storedVersions":["v1"]}}
        """

    @Test func nothingIsLostAndTheKindIsDescribed() async throws {
        let store = MemoryStore()
        let key = Array("/registry/apiextensions.k8s.io/customresourcedefinitions/\(self.name)".utf8)
        _ = try await store.put(key, Array(self.stored.utf8), expectedModRevision: nil, lease: 0)
        try await TestServer.run(store: store) { server in
            let path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/\(self.name)"
            let spec = try #require(try await server.send("GET", path)["spec"])
            let versions = try #require(spec["versions"]?.array)
            #expect(versions.map { $0["additionalPrinterColumns"]?.array?.first?["jsonPath"] } == [".size", nil])
            for version in versions {
                #expect(version["schema"]?["openAPIV3Schema"]?["properties"]?["size"]?["type"] == "integer")
                #expect(version["subresources"]?["status"] != nil && version["selectableFields"] != nil)
            }
            #expect(spec["conversion"]?["webhook"]?["clientConfig"]?["url"] == "https://127.0.0.1:1")
            #expect(spec["conversion"]?["webhook"]?["conversionReviewVersions"] == ["v1"])
            #expect(spec["preserveUnknownFields"] == nil)
            try await eventually {
                try await server.send("GET", "/openapi/v3/apis/shop.example/v1").text.contains("shop.v1.Gadget")
            }
            // The conformance suite looks for these phrases.
            let document = try await server.send("GET", "/openapi/v3/apis/shop.example/v1").text
            for phrase in ["APIVersion defines", "Standard object's metadata", "CreationTimestamp is a timestamp"] {
                #expect(document.contains(phrase))
            }
        }
    }
}
