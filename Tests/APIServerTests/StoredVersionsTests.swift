import Core
import Documents
import KubernetesAPI
import Logging
import Store
import TestSupport
import Testing
import Transport
import Wire

@testable import APIServer

/// Objects in the storage versions of earlier Kubernetes releases.
struct StoredVersionsTests {
    private static let flow = "flowcontrol.apiserver.k8s.io"
    private let store = MemoryStore()

    private func put(_ key: String, _ value: [UInt8]) async throws {
        _ = try await self.store.put(Array("/registry/\(key)".utf8), value)
    }

    private func stored(_ schema: MessageSchema, as version: String, _ json: String, extra: [UInt8] = []) throws
        -> [UInt8]
    {
        let raw = try Message(schema, json: Array(json.utf8)).protobuf() + extra
        return ObjectEnvelope(apiVersion: version, kind: schema.shortName, raw: raw).bytes()
    }

    /// Kubernetes 1.37, and Martlet while it served 1.36, store these kinds in their beta versions.
    @Test(arguments: [
        ("clustertrustbundles", CertificatesV1beta1.ClusterTrustBundle.schema, #"{"trustBundle":"a"}"#),
        ("devicetaintrules", ResourceV1beta2.DeviceTaintRule.schema, #"{"taint":{"key":"k","effect":"None"}}"#),
        (
            "storageversionmigrations", StorageMigrationV1beta1.StorageVersionMigration.schema,
            #"{"resource":{"group":"apps","resource":"deployments"}}"#
        ),
    ])
    func aKindThatHasBecomeStableIsReadAsV1(resource: String, beta: MessageSchema, spec: String) async throws {
        let group = try #require(beta.group)
        let version = try #require(beta.version)
        let object = #"{"metadata":{"name":"old","uid":"1"},"spec":\#(spec)}"#
        try await self.put("\(resource)/old", self.stored(beta, as: "\(group)/\(version)", object))
        try await TestServer.run(store: self.store) { server in
            let found = try await server.send("GET", "/apis/\(group)/v1/\(resource)/old")
            #expect(found["apiVersion"]?.string == "\(group)/v1")
            #expect(found["spec"]?.text == spec)
        }
    }

    @Test func clientsGetTheServedVersion() async throws {
        let level = """
            {"metadata":{"name":"old","annotations":{"flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares":""}},
             "spec":{"type":"Limited","limited":{"nominalConcurrencyShares":0,"limitResponse":{"type":"Reject"}}}}
            """
        let scaler = #"{"metadata":{"name":"old","namespace":"default"},"spec":{"targetCPUUtilizationPercentage":70}}"#
        try await self.put(
            "prioritylevelconfigurations/old",
            self.stored(FlowControlV1.PriorityLevelConfiguration.schema, as: "\(Self.flow)/v1beta3", level)
        )
        try await self.put(
            "horizontalpodautoscalers/default/old",
            self.stored(AutoscalingV1.HorizontalPodAutoscaler.schema, as: "autoscaling/v1", scaler)
        )
        let policy = AdmissionRegistrationV1.ValidatingAdmissionPolicy.schema
        try await self.put(
            "validatingadmissionpolicies/old",
            self.stored(policy, as: "admissionregistration.k8s.io/v1beta1", #"{"metadata":{"name":"old"}}"#)
        )
        let gold = #"{"metadata":{"name":"old","uid":"1"},"driverName":"d.io","parameters":{"iops":"5"}}"#
        try await self.put(
            "volumeattributesclasses/old",
            self.stored(StorageV1.VolumeAttributesClass.schema, as: "storage.k8s.io/v1beta1", gold)
        )
        try await TestServer.run(store: self.store) { server in
            let attributes = try await server.send("GET", "/apis/storage.k8s.io/v1/volumeattributesclasses/old")
            #expect(attributes["apiVersion"] == "storage.k8s.io/v1" && attributes["driverName"] == "d.io")
            let found = try await server.send("GET", "/apis/\(Self.flow)/v1/prioritylevelconfigurations/old")
            #expect(found["spec"]?["limited"]?["nominalConcurrencyShares"] == 0)
            #expect(found["metadata"]?["name"] == "old" && found["metadata"]?["annotations"] == nil)
            let list = try await server.send("GET", "/apis/autoscaling/v2/horizontalpodautoscalers")
            let metric = list["items"]?.array?.first?["spec"]?["metrics"]?.array?.first
            #expect(metric?["resource"]?["target"]?["averageUtilization"] == 70)
            let path = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/old"
            let binary = try await server.send("GET", path, headers: ["accept": "application/vnd.kubernetes.protobuf"])
            #expect(try ObjectEnvelope(binary.bytes).apiVersion == "admissionregistration.k8s.io/v1")
        }
    }

    @Test(arguments: ["", "resource.k8s.io/v1beta1"])
    func claimsOfTheBetaVersionAreReadAndThenStoredAsStable(runtimeConfig: String) async throws {
        let claim = """
            {"metadata":{"name":"old","namespace":"default","uid":"1"},
             "spec":{"devices":{"requests":[{"name":"r","deviceClassName":"c","allocationMode":"All"}]}}}
            """
        let key = "resourceclaims/default/old"
        var features = FeatureGates()
        try features.apply(runtimeConfig: runtimeConfig)
        try await self.put(key, self.stored(ResourceV1beta1.ResourceClaim.schema, as: "resource.k8s.io/v1beta1", claim))
        try await TestServer.run(store: self.store) {
            $0.features = features
        } _: { server in
            let path = "namespaces/default/resourceclaims/old"
            let patch = #"{"metadata":{"labels":{"a":"b"}}}"#
            let headers: HTTPHeaders = ["content-type": "application/merge-patch+json"]
            let stable = try await server.send("PATCH", "/apis/resource.k8s.io/v1/\(path)", patch, headers: headers)
            #expect(stable["spec"]?["devices"]?["requests"]?.array?.first?["exactly"]?["deviceClassName"] == "c")
            let beta = try await server.send("GET", "/apis/resource.k8s.io/v1beta1/\(path)")
            let name = beta["spec"]?["devices"]?["requests"]?.array?.first?["deviceClassName"]?.string
            #expect(name == (runtimeConfig.isEmpty ? nil : "c"))
            let bytes = try await self.store.get(Array("/registry/\(key)".utf8), revision: 0).value?.value
            #expect(try ObjectEnvelope(bytes ?? []).apiVersion == "resource.k8s.io/v1")
        }
    }

    @Test func capacitiesOfAlphaResourceSlicesAreConverted() throws {
        func field(_ number: Int, _ content: [UInt8]) -> [UInt8] {
            var bytes: [UInt8] = []
            bytes.appendField(number, content)
            return bytes
        }
        let capacity = field(2, field(1, Array("memory".utf8)) + field(2, field(1, Array("80Gi".utf8))))
        let spec = field(1, Array("gpu.example".utf8)) + field(6, field(1, Array("a".utf8)) + field(2, capacity))
        let bytes = ObjectEnvelope(apiVersion: "resource.k8s.io/v1alpha3", kind: "ResourceSlice", raw: field(2, spec))
            .bytes()
        let schema = ResourceV1.ResourceSlice.schema
        let wanted = """
            {"spec":{"driver":"gpu.example","devices":[{"name":"a","capacity":{"memory":{"value":"80Gi"}}}]}}
            """
        let found = try StoredVersions.decode(bytes, in: #require(StoredEnvelope(bytes)), as: schema)
        #expect(try found.protobuf() == Message(schema, json: Array(wanted.utf8)).protobuf())
    }

    @Test func anInventoryNamesWhatCannotBeRead() async throws {
        let named = #"{"metadata":{"name":"a"}}"#
        let claim = ResourceV1beta1.ResourceClaim.schema
        // Field 99 has the value 0 in the first object, which means that it is not set.
        try await self.put("minions/a", self.stored(CoreV1.Node.schema, as: "v1", named, extra: [0x98, 0x06, 0]))
        try await self.put("minions/b", self.stored(CoreV1.Node.schema, as: "v1", named, extra: [0x98, 0x06, 1]))
        try await self.put("resourceclaims/n/new", self.stored(claim, as: "resource.k8s.io/v1alpha3", named))
        try await self.put("resourceclaims/n/old", self.stored(claim, as: "resource.k8s.io/v1alpha2", named))
        try await self.put("secrets/n/a", Array("k8s:enc:aescbc:v1:lost:bytes".utf8))
        try await self.put("leasecandidates/a", [])
        try await self.put("masterleases/192.0.2.1", [])
        try await self.put("ranges/serviceips", self.stored(CoreV1.RangeAllocation.schema, as: "v1", #"{"range":"r"}"#))
        try await self.put("a.example/gadgets/n/a", Array(named.utf8))
        try await self.put("a.example/gone/a", Array(named.utf8))
        let definition = #"{"spec":{"group":"a.example","names":{"plural":"gadgets"}}}"#
        try await self.put("apiextensions.k8s.io/customresourcedefinitions/gadgets.a.example", Array(definition.utf8))
        let logger = Logger(label: "inventory")
        let inventory = try await StoreInventory(
            self.store,
            encryptionPath: nil,
            clock: SystemWallClock(),
            logger: logger
        ) {
            _ in
        }
        func keys(_ problems: [StoreInventory.Problem]) -> [String] {
            problems.map { String(decoding: $0.key, as: UTF8.self) }
        }
        let counts = [
            "nodes": 2, "resourceclaims.resource.k8s.io": 1, "gadgets.a.example": 1,
            "customresourcedefinitions.apiextensions.k8s.io": 1,
        ]
        #expect(inventory.counts == counts)
        #expect(inventory.unserved == ["leasecandidates": 1, "a.example/gone": 1])
        #expect(inventory.gates.isEmpty)
        #expect(inventory.ranges == ["serviceips": "r"])
        #expect(keys(inventory.undecodable) == ["/registry/resourceclaims/n/old"])
        #expect(keys(inventory.undecryptable) == ["/registry/secrets/n/a"])
        #expect(keys(inventory.partlyKnown) == ["/registry/minions/b"])
    }
}
