import Foundation
import KubernetesAPI
import Testing

/// `Codable` types as resources, and the other forms of objects that the library offers.
struct TypedResourceTests {
    private struct Aviary: CustomResource, Equatable {
        static let group = "example.com"
        static let printerColumns = [
            PrinterColumn("Size", path: "spec.size"), PrinterColumn("Ready", condition: "Ready", isWide: true),
        ]
        static let fieldRules = [
            FieldRule("spec.size", default: 3), FieldRule("spec.birds.*.name") { $0.maxLength = 9 },
        ]

        enum Diet: String, Codable, CaseIterable { case seeds, insects }
        struct Bird: Codable, Equatable { var name: String, diet: Diet?, chicks: [Bird]? }
        struct Perch: Codable, Equatable { var height: Double }
        struct Spec: Codable, Equatable {
            var size: UInt8
            var birds: [Bird]?
            var perches: [Perch]?
            var limits: [String: Resource.Quantity]?
            var template: CoreV1.PodTemplateSpec?
            var policy: CoreV1.PullPolicy?
            var opened: Date?
            var note: String?
            var extra: JSONValue?
        }
        struct Status: Codable, Equatable { var conditions: [MetaV1.Condition] }

        var metadata: MetaV1.ObjectMeta
        var spec: Spec
        var status: Status?
    }

    private struct Box<Spec: Codable & Sendable>: CustomResource {
        static var group: String { "example.com" }
        static var kind: String { "Box" }
        static var isNamespaced: Bool { false }
        static var fieldRules: [FieldRule] { Spec.self == Bool.self ? [FieldRule("sepc")] : [] }

        var metadata: MetaV1.ObjectMeta
        var spec: Spec
    }

    private func yaml(_ text: String) throws -> JSONValue { try YAMLReader.value(Array(text.utf8)) }

    private func aviary(_ spec: String) throws -> DynamicObject {
        let head = "apiVersion: example.com/v2, kind: Aviary, metadata: {name: a, namespace: zoo}, newer: 1"
        return try #require(DynamicObject.all(inYAML: "{\(head), spec: \(spec)}").first)
    }

    @Test func theDerivedDefinitionIsValid() throws {
        for definition in [try Aviary.definition(), try Box<[AppsV1.StatefulSetSpec?]>.definition()] {
            var stored = definition
            stored.status.storedVersions = ["v1"]
            #expect(try creationErrors(type(of: stored), stored.debugDescription) == [])
        }
        #expect(try Box<Int>.definition().metadata.name == "boxes.example.com")
        #expect(try Box<Int>.definition().spec.scope == .cluster)
        #expect(try Box<Int>.definition().spec.versions[0].subresources == nil)
    }

    @Test func theDefinitionFollowsTheType() throws {
        let definition = try Aviary.definition()
        let version = definition.spec.versions[0]
        #expect(definition.metadata.name == "aviaries.example.com")
        #expect(version.subresources?.status != nil)
        #expect(version.additionalPrinterColumns.map(\.type) == ["integer", "string", "date"])
        let root = try #require(version.schema?.openAPIV3Schema)
        let spec = try #require(root.properties["spec"])
        #expect(root.required == ["spec"] && spec.required.isEmpty)
        #expect(root.properties["status"]?.properties["conditions"]?.xKubernetesListMapKeys == ["type"])
        let expected = [
            "size": "{type: integer, format: int32, minimum: 0, maximum: 255, default: 3}",
            "policy": "{type: string}",
            "opened": "{type: string, format: date-time}",
            "birds": """
            {type: array, items: {type: object, required: [name], properties: {name: {type: string, maxLength: 9},
             diet: {type: string, enum: [seeds, insects]}, chicks: {x-kubernetes-preserve-unknown-fields: true}}}}
            """,
        ]
        for (name, text) in expected { #expect(try spec.properties[name]?.jsonValue() == self.yaml(text)) }
    }

    @Test func aTypeWithoutASchemaIsExplained() {
        enum Unlisted: Int, Codable { case one }
        enum Union: Codable { case one(Int) }
        let cases: [(any CustomResource.Type, String)] = [
            (Box<[Unlisted]>.self, "spec.*: the cases of Unlisted are unknown; make it CaseIterable"),
            (Box<Union>.self, "adopt SchemaProviding"), (Box<Set<Int>>.self, "use an array"),
            (Box<Bool>.self, "sepc: there is no field"),
        ]
        for (type, advice) in cases {
            let error = #expect(throws: SchemaError.self) { try type.definition() }
            #expect(error?.description.contains(advice) == true)
        }
    }

    @Test func unknownFieldsSurviveAChange() throws {
        let read = try self.aviary(
            """
            {size: 1, note: old, u: 1, opened: '2026-01-02T03:04:05.5+02:00',
             perches: [{height: 1, u: 2}, {height: 2, u: 3}],
             birds: [{name: a, u: 4}, {name: b, u: 5}, {name: c, chicks: [{name: d, u: 6}]}],
             template: {metadata: {name: t}, spec: {containers: [{name: c, u: 7}]}}}
            """
        )
        var aviary = try read.decoded(as: Aviary.self)
        #expect(try DynamicObject(aviary) == read)
        aviary.spec.note = nil
        aviary.spec.birds?[1].diet = .seeds
        aviary.spec.birds?[0] = Aviary.Bird(name: "new", diet: nil, chicks: nil)
        aviary.spec.birds?.reverse()
        aviary.spec.perches?[1].height = 9
        aviary.spec.template?.spec.containers[0].image = "i"
        let written = try self.aviary(
            """
            {size: 1, u: 1, opened: '2026-01-02T03:04:05.5+02:00', perches: [{height: 1, u: 2}, {height: 9, u: 3}],
             birds: [{name: c, chicks: [{name: d, u: 6}]}, {name: b, diet: seeds, u: 5}, {name: new}],
             template: {metadata: {name: t}, spec: {containers: [{name: c, image: i, u: 7}]}}}
            """
        )
        #expect(try DynamicObject(aviary) == written)
        #expect(aviary.metadata == read.metadata)
        #expect(try DynamicObject(Box(metadata: aviary.metadata, spec: 1)).json.object?.count == 4)
    }

    @Test func unknownFieldsStayWithTheirElement() throws {
        struct Server: Codable, Hashable { var host: String, port: Int? }
        var object = DynamicObject(apiVersion: "example.com/v1", kind: "Box")
        object["spec"] = try self.yaml("[{host: a, u: 1}, {host: b, u: 2}, {host: c, u: 3}]")
        var list = try object.decoded(as: Box<[Server]>.self)
        list.spec[2].port = 1
        list.spec = list.spec.dropFirst() + [Server(host: "new", port: nil)]
        #expect(
            try DynamicObject(list)["spec"] == self.yaml("[{host: b, u: 2}, {host: c, port: 1, u: 3}, {host: new}]")
        )
        var set = try object.decoded(as: Box<Set<Server>>.self)
        set.spec = set.spec.filter { $0.host == "b" }
        #expect(try DynamicObject(set)["spec"] == self.yaml("[{host: b, u: 2}]"))
    }

    @Test func freeFormValuesAreFoundInEveryContainer() throws {
        var object = DynamicObject(apiVersion: "example.com/v1", kind: "Box")
        object["spec"] = try self.yaml("[{a: {'1': [[2], {b: 3}]}}, {'0': {'7': [null, 1.5, []]}}]")
        let spec = try object.decoded(as: Box<[[String: [Int: [JSONValue?]]]]>.self).spec
        #expect(try JSONValue(encoding: spec) == object["spec"])
    }

    @Test(arguments: [
        ("{}", "spec.size: required value is missing"), ("{size: 1, birds: [{name: 1}]}", "spec.birds[0].name: "),
        ("{size: 1, limits: {cpu: much}}", "spec.limits.cpu: quantities must"), ("{size: 256}", "out of range"),
    ])
    func anObjectThatDoesNotFitIsNamed(spec: String, reason: String) throws {
        let error = try #require(throws: ObjectCodingError.self) { try self.aviary(spec).decoded(as: Aviary.self) }
        #expect(error.description.hasPrefix("Aviary \"zoo/a\": ") && error.reason.contains(reason), "\(error)")
    }

    @Test func onlyClientsKeepUnknownFieldsOfBuiltInKinds() throws {
        // The fields 100 to 103, one of each wire type.
        let unknown: [UInt8] = [0xA0, 6, 0, 0xAA, 6, 2, 0, 0xFF, 0xB5, 6, 1, 2, 3, 4, 0xB9, 6, 1, 2, 3, 4, 5, 6, 7, 8]
        let bytes = [0x12, UInt8(unknown.count)] + unknown
        #expect(try CoreV1.Pod(protobuf: bytes) == CoreV1.Pod())
        var pod = try CoreV1.Pod(decoding: Message(CoreV1.Pod.schema, protobuf: bytes, keepingUnknownFields: true))
        pod.spec.nodeName = "n"
        let spec = CoreV1.PodSpec(nodeName: "n").protobuf() + unknown
        #expect(pod.protobuf() == [0x12, UInt8(spec.count)] + spec)
    }

    @Test func builtInObjectsHaveADynamicForm() throws {
        let pod = CoreV1.Pod(spec: .init(volumes: [.init(name: "v", configMap: .init(name: "c"))], nodeName: "n"))
        var object = try DynamicObject(pod)
        #expect(object["spec", "volumes"] == [["name": "v", "configMap": ["name": "c"]]])
        object["spec", "volumes"] = nil
        object["spec", "os", "name"] = "linux"
        #expect(try object.decoded(as: CoreV1.Pod.self).spec == .init(nodeName: "n", os: .init(name: "linux")))
        #expect(throws: ObjectCodingError.self) { try object.decoded(as: CoreV1.Node.self) }
        #expect(try JSONDecoder().decode(CoreV1.Pod.self, from: JSONEncoder().encode(pod)) == pod)
    }

    /// The generator's `PublicSurface` names the same kinds. For another one, `resource` would trap.
    @Test func everyOtherKindHasAResource() {
        let served = Set(ResourceRegistry.withAllFeatures.resources.map(\.schema))
        let others = MessageSchema.all.filter { $0.isKind && $0.metadata == "object" && !served.contains($0) }
        let expected: Set = [
            "APIGroupDiscovery", "Eviction", "PartialObjectMetadata", "Policy", "RangeAllocation", "Scale",
            "TokenRequest",
        ]
        #expect(Set(others.map(\.shortName)) == expected)
    }
}
