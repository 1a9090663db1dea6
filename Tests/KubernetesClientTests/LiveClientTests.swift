import ControllerTesting
import Credentials
import Foundation
import KubernetesClient
import TestSupport
import Testing

/// The public client on a real API server.
struct LiveClientTests {
    private let martlet =
        ProcessInfo.processInfo.environment["MARTLET_PROGRAM"] ?? Bundle.main.bundleURL.appending(path: "martlet").path

    @Test func builtInKinds() async throws {
        try await TestAPIServer.run(program: self.martlet) { server in
            try await self.writeAndList(server.client)
            try await self.applyAndScale(server.client)
            try await self.renewTokens(server)
        }
    }

    private func writeAndList(_ client: KubernetesClient) async throws {
        let type = CoreV1.Secret.self
        for name in ["a", "b", "c"] { try await client.create(CoreV1.Secret(metadata: .init(name: name))) }
        var pages: [[String]] = []
        for try await page in client.pages(of: type, ListOptions(limit: 2)) {
            pages.append(page.items.map(\.metadata.name))
        }
        #expect(pages == [["a", "b"], ["c"]])

        let list = try await client.list(type)
        try await client.patch(type, name: "a", .merge(["metadata": ["labels": ["app": "web"]]]))
        let conflict = await #expect(throws: StatusError.self) { try await client.update(list.items[0]) }
        #expect(conflict?.isConflict == true)
        await #expect(throws: StatusError.self) { try await client.delete(type, name: "") }
        try await client.delete(type, name: "b")
        var events: [String] = []
        for try await event in client.watch(type, after: list).prefix(2) {
            events.append("\(event.type) \(event.object.metadata.name)")
        }
        #expect(events == ["modified a", "deleted b"])
    }

    private func applyAndScale(_ client: KubernetesClient) async throws {
        var part = AppsV1.Deployment(metadata: .init(name: "web"))
        var whole = part
        whole.spec.selector = .init(matchLabels: ["app": "web"])
        whole.spec.template = .init(
            metadata: .init(labels: ["app": "web"]),
            spec: .init(containers: [.init(name: "a", image: "b")])
        )
        try await client.apply(whole, fieldManager: "first")
        part.spec.replicas = 2
        let applied = try await client.apply(part, fieldManager: "second")
        #expect(applied.spec.replicas == 2 && applied.spec.template.spec.containers.count == 1)

        var scale = try await client.get(AutoscalingV1.Scale.self, subresource: "scale", of: part)
        scale.spec.replicas = 3
        try await client.update(scale, subresource: "scale", of: part)
        let deployments = try await client.resource(named: "deploy")
        var dynamic = try #require(await deployments.list().items.first)
        #expect(dynamic.kind == "Deployment" && dynamic["spec", "replicas"] == 3)
        dynamic["spec", "paused"] = true
        #expect(try await deployments.update(dynamic)["spec", "paused"] == true)
        var resumed = AppsV1.Deployment(metadata: part.metadata)
        resumed.setExplicitly(\.spec.paused, to: false)
        #expect(try await !client.apply(resumed, fieldManager: "third", force: true).spec.paused)
        try await deployments.delete(name: "web", DeleteOptions(propagation: .background))

        let pod = try await client.create(CoreV1.Pod(metadata: .init(name: "web"), spec: whole.spec.template.spec))
        try await client.create(PolicyV1.Eviction(), subresource: "eviction", of: pod)
        #expect(try await client.list(CoreV1.Pod.self).items.isEmpty)
    }

    /// Each user's first token is rejected or has expired, and the second is that of a service account.
    private func renewTokens(_ server: TestAPIServer) async throws {
        let account = try await server.client.create(CoreV1.ServiceAccount(metadata: .init(name: "renewed")))
        let token = try await server.client.create(AuthenticationV1.TokenRequest(), subresource: "token", of: account)
            .status.token
        let path = server.kubeconfigPath + ".other"
        let file = server.kubeconfigPath + ".token"
        var config = try YAMLReader.value(Array(Data(contentsOf: URL(filePath: server.kubeconfigPath))))
        let version: JSONValue = "client.authentication.k8s.io/v1"
        let plugin: JSONValue = ["exec": ["apiVersion": version, "command": "cat", "args": [.string(file)]]]
        func credential(_ token: String, until year: Int) -> String {
            let status: JSONValue = [
                "token": .string(token), "expirationTimestamp": .string("\(year)-01-01T00:00:00Z"),
            ]
            return (["apiVersion": version, "kind": "ExecCredential", "status": status] as JSONValue).text
        }
        let cases: [(user: JSONValue, first: String, second: String)] = [
            (["tokenFile": .string(file)], "stale", token),
            (plugin, credential("stale", until: 2200), credential(token, until: 2200)),
            (
                plugin, credential(config.list("users")[0].text("user.token"), until: 2000),
                credential(token, until: 2200)
            ),
        ]
        for (user, first, second) in cases {
            config[at: "users"] = [["name": "admin", "user": user]]
            try KeyFile.write(config.text, to: path, mode: 0o600)
            try KeyFile.write(first, to: file, mode: 0o600)
            let client = try KubernetesClient(ClientConfiguration(kubeconfig: path))
            let review = AuthenticationV1.SelfSubjectReview()
            let before = try? await client.create(review).status.userInfo.username
            #expect(before == (first.contains("stale") ? nil : "admin"))
            try KeyFile.write(second, to: file, mode: 0o600)
            #expect(try await client.create(review).status.userInfo.username == "system:serviceaccount:default:renewed")
        }
    }

    @Test func aCustomResourceComesAndGoes() async throws {
        try await TestAPIServer.run(program: self.martlet) { server in
            let client = server.client
            let log = CapturedLog()
            let informers = SharedInformers(client: client, logger: log.logger)
            let bySize = ObjectIndex("size", of: Widget.self) { ["\($0.spec.size)"] }
            let widgets = try informers.informer(Widget.self, namespace: "default", indexes: [bySize])
            _ = try informers.informer(APIExtensionsV1.CustomResourceDefinition.self)
            async let _ = informers.run()
            await informers.waitForSync()
            #expect(widgets.servedResource == nil && log.text.contains("not installed"))
            let absent = await #expect(throws: StatusError.self) { try await client.list(Widget.self) }
            #expect(absent?.message.contains("is its CRD installed?") == true)

            // The installed schema allows more than the type does.
            var definition = try Widget.definition()
            let schema = #"{"type":"object","x-kubernetes-preserve-unknown-fields":true}"#
            definition.spec.versions[0].schema?.openAPIV3Schema = try .init(json: Array(schema.utf8))
            try await client.create(definition)
            let dynamic = try await eventualValue("discovery") {
                try? await client.resource(of: Widget.groupVersionKind)
            }
            for (name, size) in [("bad", "large"), ("good", 1)] as [(String, JSONValue)] {
                var object = DynamicObject(apiVersion: "example.com/v1", kind: "Widget", metadata: .init(name: name))
                object["spec"] = ["size": size, "color": "red"]
                try await dynamic.apply(object, fieldManager: "test")
            }
            var good = try await eventualValue("the widget") { widgets.list(by: bySize, "1").first }
            #expect(widgets.undecodable.map(\.metadata.name) == ["bad"] && widgets.list().count == 1)
            try await eventually { log.text.contains("default/bad") }
            #expect(try await client.list(Widget.self).undecodable.map(\.metadata.name) == ["bad"])

            good.spec.size = 2
            try await client.update(good)
            #expect(try await dynamic.get(name: "good")["spec", "color"] == "red")
            try await eventually { informers.world.get(Widget.self, ObjectKey(good.metadata))?.spec.size == 2 }

            try await client.delete(type(of: definition), name: definition.metadata.name)
            try await eventually { widgets.servedResource == nil && widgets.count == 0 }
        }
    }
}
