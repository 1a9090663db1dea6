import Core
import Documents
import Identity
import TestSupport
import Testing
import Transport

/// Versions of a custom resource between which a webhook converts.
struct CustomConversionTests {
    private let stored = CustomDefinition.tabs
    private let other = CustomDefinition.tabs.replacing("v1/", with: "v2/")

    private static func definition(_ url: String, _ authority: String, review: String = "v1") -> String {
        let bundle = Base64.encode(Array(authority.utf8))
        let conversion =
            #""conversion":{"strategy":"Webhook","webhook":{"conversionReviewVersions":["v9","\#(review)"],"#
            + #""clientConfig":{"url":"\#(url)","caBundle":"\#(bundle)"}}},"#
        let version =
            #","served":true,"storage":false,"schema":{"openAPIV3Schema":{"type":"object","#
            + #""properties":{"spec":{"type":"object","properties":{"picture":{"type":"string"}}}}}}}"#
        return CustomDefinition.cronTab()
            .replacing(#""scope":"Namespaced","#, with: #""scope":"Namespaced",\#(conversion)"#)
            .replacing(
                #""jsonPath":".metadata.creationTimestamp"}]}]}}"#,
                with: #""jsonPath":".metadata.creationTimestamp"}]},{"name":"v2"\#(version)]}}"#
            )
    }

    /// `spec.image` of v1 is `spec.picture` of v2. Nil where the review is of another version.
    private static func convert(_ review: JSONValue, version: String) -> JSONValue? {
        let apiVersion = "apiextensions.k8s.io/\(version)"
        guard review["apiVersion"]?.string == apiVersion else { return nil }
        let wanted = review["request"]?["desiredAPIVersion"]?.string ?? ""
        let objects = (review["request"]?["objects"]?.array ?? []).map { object -> JSONValue in
            var result = object.object ?? [:]
            let image = object["spec"]?["image"] ?? object["spec"]?["picture"] ?? .null
            result["apiVersion"] = .string(wanted)
            result["spec"] = wanted.hasSuffix("v1") ? ["image": image] : ["picture": image]
            return .object(result)
        }
        return [
            "kind": "ConversionReview", "apiVersion": .string(apiVersion),
            "response": [
                // Hooks of the older version need not say whom they answer.
                "uid": version == "v1" ? review["request"]?["uid"] ?? "" : "", "result": ["status": "Success"],
                "convertedObjects": .array(objects),
            ],
        ]
    }

    @Test(arguments: ["v1", "v1beta1"]) func areConvertedByTheirWebhook(_ review: String) async throws {
        try await TestServer.run { server in
            try await WebhookServer.run(server.authority) { path, body in
                path.hasPrefix("/convert") ? Self.convert(body, version: review) : nil
            } _: { url in
                let authority = server.authority.certificatePEM
                try await server.define(Self.definition(url + "/convert", authority, review: review))
                let sent = CustomDefinition.object("a", spec: #"{"picture":"p"}"#).replacing("/v1", with: "/v2")
                let created = try await server.send("POST", self.other, sent)
                #expect(created.status == 201)
                #expect(created["spec"] == ["picture": "p"])
                let read = try await server.send("GET", self.stored + "/a")
                #expect(read["apiVersion"] == "stable.example.com/v1")
                #expect(read["spec"] == ["image": "p"])
                #expect(try await server.mergePatch(self.stored + "/a", #"{"spec":{"image":"q"}}"#).status == 200)
                let list = try await server.send("GET", self.other)
                #expect(list["items.0.spec"] == ["picture": "q"])
                #expect(list["items.0.apiVersion"] == "stable.example.com/v2")
                try await self.changeStorageVersion(server)
            }
        }
    }

    @Test func anAdmissionWebhookSeesTheVersionThatItAsksFor() async throws {
        try await TestServer.run { server in
            try await WebhookServer.run(server.authority) { path, body in
                path.hasPrefix("/convert") ? Self.convert(body, version: "v1") : Self.addTag(body)
            } _: { url in
                let authority = server.authority.certificatePEM
                try await server.define(Self.definition(url + "/convert", authority))
                try await server.make(
                    "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations",
                    """
                    {"metadata":{"name":"tag"},"webhooks":[{"name":"tag.example.com","sideEffects":"None",
                     "admissionReviewVersions":["v1"],"rules":[{"operations":["CREATE"],"resources":["crontabs"],
                     "apiGroups":["stable.example.com"],"apiVersions":["v1"]}],
                     "clientConfig":{"url":"\(url)/tag","caBundle":"\(Base64.encode(Array(authority.utf8)))"}}]}
                    """
                )
                let sent = CustomDefinition.object("a", spec: #"{"picture":"p"}"#).replacing("/v1", with: "/v2")
                try await eventually {
                    try await server.send("POST", self.other + "?dryRun=All", sent)["spec"] == ["picture": "p:1"]
                }
            }
        }
    }

    /// Answers an admission review with a patch that adds a tag to `spec.image`, which only v1 has.
    private static func addTag(_ review: JSONValue) -> JSONValue {
        let image = review["request"]?["object"]?["spec"]?["image"]?.string ?? ""
        let patch: JSONValue = [["op": "add", "path": "/spec/image", "value": .string(image + ":1")]]
        return [
            "kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1",
            "response": [
                "uid": review["request"]?["uid"] ?? "", "allowed": true, "patchType": "JSONPatch",
                "patch": .string(Base64.encode(patch.encoded)),
            ],
        ]
    }

    /// A write that changes nothing stores the object again only if the storage version has changed.
    private func changeStorageVersion(_ server: TestServer) async throws {
        let path = self.other + "/a"
        let version = "metadata.resourceVersion"
        let before = try await server.mergePatch(path, "{}")[version]
        #expect(try await server.mergePatch(path, "{}")[version] == before)
        let definition = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/crontabs.stable.example.com"
        let versions = (try await server.send("GET", definition)["spec.versions"]?.array ?? []).map { version in
            var members = version.object ?? [:]
            members["storage"] = .bool(version["name"] == "v2")
            return JSONValue.object(members)
        }
        let patch: JSONValue = ["spec": ["versions": .array(versions)]]
        try #require(try await server.mergePatch(definition, patch.text).status == 200)
        try await eventually {
            let answer = try await server.mergePatch(path, "{}")
            return answer.status == 200 && answer[version] != before
        }
    }

    @Test func failsWithItsWebhook() async throws {
        try await TestServer.run { server in
            try await WebhookServer.run(server.authority) { _, _ in
                nil
            } _: { url in
                try await server.define(Self.definition(url, server.authority.certificatePEM))
                let sent = CustomDefinition.object("a", spec: "{}")
                #expect(try await server.send("POST", self.stored, sent).status == 201)
                let refused = try await server.send("GET", self.other + "/a")
                #expect(refused.status == 500)
                #expect(
                    refused["message"]?.string?.contains(
                        "conversion webhook for stable.example.com/v1, Kind=CronTab failed: "
                    ) == true
                )
            }
        }
    }
}
