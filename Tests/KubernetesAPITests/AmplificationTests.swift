import Documents
import Testing
import Wire

@testable import APIRules
@testable import KubernetesAPI

/// Requests that are small to send, and would take much time or memory without a limit. Each is just past its limit.
struct AmplificationTests {
    @Test func percentagesSaturate() {
        #expect(IntStr.IntOrString("9000000000000000000%").scaled(of: 200, roundUp: true) == Int(Int32.max))
    }

    @Test func yamlAliasesCountWithTheirText() throws {
        func document(aliases: Int) -> [UInt8] {
            let text = String(repeating: "x", count: 1 << 16)
            return Array("[&a '\(text)', &b [*a, *a]\(String(repeating: ", *b", count: aliases))]".utf8)
        }
        #expect(try YAMLReader.value(document(aliases: 127)).array?.count == 129)
        let error = #expect(throws: YAMLError.self) { try YAMLReader.value(document(aliases: 128)).array?.count }
        #expect(error?.code == .excessiveAliasing)
    }

    @Test func aJSONPatchCannotCopyALargeListWithoutEnd() {
        let original: JSONValue = ["a": .array(Array(repeating: 0, count: Patch.touchedValuesMax / 5_000))]
        let operation: JSONValue = ["op": "replace", "path": "/a/0", "value": 1]
        let error = #expect(throws: StatusError.self) {
            try Patch.json(.array(Array(repeating: operation, count: 5_000)), to: original).array?.count
        }
        #expect(error?.code == 413)
    }

    @Test func aStrategicMergePatchNamesAnElementOnlyAFewTimes() throws {
        func pod(containers: Int) -> JSONValue {
            ["spec": ["containers": .array(Array(repeating: ["name": "c"], count: containers))]]
        }
        func merged(_ count: Int) throws -> JSONValue {
            try Patch.strategic(pod(containers: count), into: pod(containers: 1), schema: CoreV1.Pod.schema)
        }
        #expect(try merged(Patch.repeatsMax) == pod(containers: 1))
        #expect(throws: StatusError.self) { try merged(Patch.repeatsMax + 1) }
    }

    @Test func pairwiseWarningsAreLimited() {
        let ports = Array(repeating: CoreV1.ContainerPort { $0.containerPort = 80 }, count: 50)
        #expect(PodPortWarnings.texts([(ports, "ports")]).count == 100)
        let map = CoreV1.ConfigMapVolumeSource {
            $0.items = Array(repeating: CoreV1.KeyToPath { $0.path = "a" }, count: 10)
        }
        let volumes = Array(repeating: CoreV1.Volume { $0.volumeSource.configMap = map }, count: 10)
        #expect(VolumePathWarnings.texts(volumes).count == 100)
    }

    @Test func anAnswerListsOnlySoManyFieldErrors() {
        let errors = (0..<1_005).map { FieldError.required(FieldPath("a").index($0)) }
        let status = StatusError.invalid(GroupKind(group: "", kind: "Pod"), "p", errors).status
        #expect(status.details?.causes.count == 1_000 && status.message.hasSuffix("(and 5 more)"))
    }

    @Test func aColumnsPathCannotMultiplyValuesWithoutEnd() throws {
        let nested = (0..<6).reduce(JSONValue.integer(1)) { inner, _ in [inner] }
        let path = try #require(JSONPath(String(repeating: "[0,0,0,0,0,0,0,0,0,0]", count: 6)))
        #expect(path.values(in: nested) == nil)
    }

    @Test func defaultsStopOnceAnObjectIsTooLargeToStore() {
        let text = JSONValue.string(String(repeating: "x", count: 1 << 20))
        let schema = StructuralSchema(["type": "array", "items": ["type": "string", "default": text]])
        var list = JSONValue.array(Array(repeating: .null, count: 20))
        SchemaDefaulter.apply(to: &list, schema)
        #expect(list.array?.count { $0 != .null } == 8)
    }
}
