import Documents
import KubernetesAPI
import KubernetesClient
import TestSupport
import Testing
import Wire

/// Controllers and custom resources over the real wire.
struct CustomResourcePlaneTests {
    private static let widgets = GroupVersionResource(group: "example.com", version: "v1", resource: "widgets")
    private static let zones = GroupVersionResource(group: "example.com", version: "v1", resource: "zones")

    private func define(_ plane: ControlPlane, _ plural: String, _ kind: String, scope: String) async throws {
        let json = """
            {"metadata":{"name":"\(plural).example.com"},"spec":{"group":"example.com","scope":"\(scope)",
             "names":{"plural":"\(plural)","kind":"\(kind)"},"versions":[{"name":"v1","served":true,"storage":true,
              "schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}}}]}}
            """
        let definition = try APIExtensionsV1.CustomResourceDefinition(json: Array(json.utf8))
        try await plane.client.create(definition)
        try await eventually("the kind must be served") {
            let found = try await plane.client.get(
                APIExtensionsV1.CustomResourceDefinition.self,
                name: definition.metadata.name
            )
            return found.isTrue("Established")
        }
    }

    @discardableResult
    private func apply(
        _ plane: ControlPlane,
        _ resource: GroupVersionResource,
        _ kind: String,
        _ name: String,
        owner: MetaV1.OwnerReference? = nil
    ) async throws -> MetaV1.OwnerReference {
        let references: JSONValue = .array(owner.map { [$0.underlying.jsonValue] } ?? [])
        let object: JSONValue = [
            "apiVersion": "example.com/v1", "kind": .string(kind),
            "metadata": ["name": .string(name), "ownerReferences": references], "spec": ["size": 1],
        ]
        var options = WriteOptions()
        options.fieldManager = "test"
        let made = try await plane.client.patch(
            resource,
            namespace: resource == Self.widgets ? "default" : nil,
            name: name,
            type: .apply,
            bytes: object.encoded,
            options: options
        )
        let metadata: MetaV1.ObjectMeta = made[1]
        return MetaV1.OwnerReference {
            $0.apiVersion = "example.com/v1"
            $0.kind = kind
            $0.name = name
            $0.uid = metadata.uid
            $0.blockOwnerDeletion = true
        }
    }

    private func names(_ plane: ControlPlane, _ resource: GroupVersionResource) async throws -> [String] {
        try await plane.client.list(resource, namespace: nil).items.map {
            let metadata: MetaV1.ObjectMeta = $0[1]
            return metadata.name
        }
    }

    @Test(.timeLimit(.minutes(2))) func ownAndAreOwned() async throws {
        try await ControlPlane.run { plane in
            try await self.define(plane, "widgets", "Widget", scope: "Namespaced")
            try await self.define(plane, "zones", "Zone", scope: "Cluster")
            let zone = try await self.apply(plane, Self.zones, "Zone", "z")
            let a = try await self.apply(plane, Self.widgets, "Widget", "a", owner: zone)
            try await self.apply(plane, Self.widgets, "Widget", "b", owner: a)
            try await self.apply(plane, Self.widgets, "Widget", "alone")
            try await plane.client.create(
                CoreV1.ConfigMap {
                    $0.metadata.namespace = "default"
                    $0.metadata.name = "c"
                    $0.metadata.ownerReferences = [a]
                }
            )
            // First the dependents, then the owner.
            let options = DeleteOptions(propagation: .foreground)
            try await plane.client.delete(Self.widgets, namespace: "default", name: "a", options)
            try await eventually("what it owned must go, and it after that") {
                let maps = try await plane.client.list(CoreV1.ConfigMap.self, namespace: "default").items
                return try await self.names(plane, Self.widgets) == ["alone"]
                    && !maps.contains { $0.metadata.name == "c" }
            }
            let d = try await self.apply(plane, Self.widgets, "Widget", "d", owner: zone)
            try await self.apply(plane, Self.widgets, "Widget", "e", owner: d)
            let orphaning = DeleteOptions(propagation: .orphan)
            try await plane.client.delete(Self.widgets, namespace: "default", name: "d", orphaning)
            try await eventually("only the owner must go") {
                try await self.names(plane, Self.widgets) == ["alone", "e"]
            }
            try await self.apply(plane, Self.widgets, "Widget", "f", owner: zone)
            try await plane.client.delete(Self.zones, namespace: nil, name: "z")
            try await eventually("what lives in namespaces must follow an owner that lives in none") {
                try await self.names(plane, Self.widgets) == ["alone", "e"]
            }
        }
    }

    @Test(.timeLimit(.minutes(2))) func areCountedByQuotas() async throws {
        try await ControlPlane.run { plane in
            try await self.define(plane, "widgets", "Widget", scope: "Namespaced")
            try await self.apply(plane, Self.widgets, "Widget", "a")
            try await plane.client.create(
                CoreV1.ResourceQuota {
                    $0.metadata.namespace = "default"
                    $0.metadata.name = "q"
                    $0.spec.hard["count/widgets.example.com"] = Resource.Quantity { $0.string = "2" }
                }
            )
            func used() async throws -> String? {
                let quota = try await plane.client.get(CoreV1.ResourceQuota.self, namespace: "default", name: "q")
                return quota.status.used["count/widgets.example.com"]?.string
            }
            try await eventually("what is there must be counted") { try await used() == "1" }
            try await self.apply(plane, Self.widgets, "Widget", "b")
            #expect(try await used() == "2")
            do {
                try await self.apply(plane, Self.widgets, "Widget", "c")
                Issue.record("the third must be refused")
            } catch let error as StatusError {
                #expect(
                    error.status.message == "widgets.example.com \"c\" is forbidden: exceeded quota: q, requested: "
                        + "count/widgets.example.com=1, used: count/widgets.example.com=2, limited: "
                        + "count/widgets.example.com=2"
                )
            }
            try await plane.client.delete(Self.widgets, namespace: "default", name: "a")
            try await eventually("what goes must be given back") { try await used() == "1" }
        }
    }

    /// What the store does not take is refused as Kubernetes refuses it; what it does take is served as any object.
    @Test(.timeLimit(.minutes(2))) func largeObjectsAreKeptUpToWhatTheStoreTakes() async throws {
        try await ControlPlane.run { plane in
            try await self.define(plane, "widgets", "Widget", scope: "Namespaced")
            func apply(_ name: String, bytes: Int) async throws {
                let object: JSONValue = [
                    "apiVersion": "example.com/v1", "kind": "Widget", "metadata": ["name": .string(name)],
                    "spec": ["text": .string(String(repeating: "x", count: bytes))],
                ]
                var options = WriteOptions()
                options.fieldManager = "test"
                let client = plane.client
                try await client.patch(
                    Self.widgets,
                    namespace: "default",
                    name: name,
                    type: .apply,
                    bytes: object.encoded,
                    options: options
                )
            }
            try await apply("large", bytes: 1_500_000)
            do {
                try await apply("larger", bytes: 1_600_000)
                Issue.record("it must be refused")
            } catch let error as StatusError {
                #expect(error.status.message == "etcdserver: request is too large")
                #expect(error.status.code == 500 && error.status.reason.isEmpty)
            }
            #expect(try await self.names(plane, Self.widgets) == ["large"])
        }
    }
}
