import ControllerRuntime
import KubernetesAPI
import KubernetesClient
import Logging
import Testing
import Wire

@testable import Controllers

/// Counts the bytes that the controllers keep of large objects.
struct CachedFormTests {
    private struct NoServer: APITransport {
        func send(_ request: APIRequest) async throws -> APIResponse { throw CancellationError() }
    }

    private static let large = String(repeating: "x", count: 100_000)
    private static let metadata = """
        "annotations":{"kubectl.kubernetes.io/last-applied-configuration":"\(Self.large)"},
        "managedFields":[{"manager":"\(Self.large)"}]
        """

    private static func cached<T: BuiltInObject>(_ type: T.Type, _ json: String) throws -> T {
        let client = KubernetesClient(transport: NoServer())
        let manager = ControllerManager(.init(client: client, rootCAPEM: "", seed: 1, logger: Logger(label: "test")))
        let controllers = try manager.controllers() + [BootstrapSigner(), TokenCleaner()]
        let transform = try #require(CachedForm.transforms(for: controllers)[InformerScope(T.resource)])
        return T(underlying: transform(try T(json: Array(json.utf8)).underlying))
    }

    private static func bytes(_ object: some BuiltInObject) -> Int { ObjectEnvelope(object.underlying).bytes().count }

    @Test func ofLargeObjectsOnlyOutlinesAreKept() throws {
        let head = #""metadata":{"namespace":"shop","name":"a","finalizers":["f"],\#(Self.metadata)}"#
        let secret = try Self.cached(CoreV1.Secret.self, #"{\#(head),"type":"t","data":{"a":"\#(Self.large)"}}"#)
        let map = try Self.cached(CoreV1.ConfigMap.self, #"{\#(head),"data":{"a":"\#(Self.large)"}}"#)
        let version = #"{"name":"v1","served":true,"schema":{"openAPIV3Schema":{"description":"\#(Self.large)"}}}"#
        let text = #"{\#(head),"spec":{"versions":[\#(version)]}}"#
        let definition = try Self.cached(APIExtensionsV1.CustomResourceDefinition.self, text)
        #expect([Self.bytes(secret), Self.bytes(map), Self.bytes(definition)].allSatisfy { $0 < 300 })
        #expect(secret.type == "t" && map.metadata.finalizers == ["f"] && definition.spec.versions[0].served)
    }

    @Test(arguments: ["shop/kube-root-ca.crt", "kube-public/cluster-info"])
    func aConfigMapThatIsWrittenBackStaysWhole(_ key: String) throws {
        let names = key.split(separator: "/")
        let text =
            #"{"metadata":{"namespace":"\#(names[0])","name":"\#(names[1])",\#(Self.metadata)},"data":{"a":"b"}}"#
        let map = try Self.cached(CoreV1.ConfigMap.self, text)
        #expect(map.data == ["a": "b"] && map.metadata.annotations.count == 1 && map.metadata.managedFields.isEmpty)
    }

    @Test func aBootstrapTokenStaysWhole() throws {
        let text = #"{"type":"bootstrap.kubernetes.io/token","data":{"token-id":"YQ=="}}"#
        #expect(try Self.cached(CoreV1.Secret.self, text).data.count == 1)
    }
}
