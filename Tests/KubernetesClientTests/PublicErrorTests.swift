import KubernetesClient
import NIOCore
import Testing
import Transport

/// Users can catch only the errors whose types are public.
struct PublicErrorTests {
    /// Upgrades each request to a WebSocket that sends a frame with a reserved opcode.
    private struct Garbling: APITransport, ByteConnection {
        func send(_ request: APIRequest) async throws -> APIResponse { throw CancellationError() }
        func upgrade(_ request: APIRequest, subprotocols: [String]) async throws -> UpgradedConnection {
            UpgradedConnection(socket: WebSocketConnection(self, isClient: true), subprotocol: subprotocols[0])
        }

        func read() async throws -> ByteBuffer? { ByteBuffer(bytes: [0x83, 0]) }
        func write(_ bytes: ByteBuffer) async throws {}
        func finish() async {}
    }

    @Test func aListWithABrokenHead() async {
        // The envelope's type holds a string that is longer than the type itself.
        let body = APIBody(ByteBuffer(bytes: ObjectEnvelope.prefix + [0x0A, 2, 0x0A, 9]))
        let server = ScriptedServer([.success(APIResponse(status: 200, contentType: "", body: body))])
        let client = KubernetesClient(transport: server, namespace: "default")
        let error = await #expect(throws: ClientError.self) { try await client.list(CoreV1.Pod.self) }
        #expect(error?.code == .malformedResponse)
    }

    @Test func aCommandWithABrokenFrame() async {
        let client = KubernetesClient(transport: Garbling(), namespace: "default")
        let error = await #expect(throws: ClientError.self) { try await client.exec(["true"], inPod: "a") }
        #expect(error?.code == .malformedResponse)
    }

    @Test func aManifestThatIsNotYAML() {
        #expect(throws: JSONError.self) { try DynamicObject.all(inYAML: "a: b: c") }
    }
}
