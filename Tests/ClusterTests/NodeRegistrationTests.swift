import Core
import KubernetesAPI
import KubernetesClient
import Logging
import NIOCore
import Synchronization
import Testing
import Wire

@testable import Node
@testable import NodeConfiguration

struct NodeRegistrationTests {
    /// An API server whose Node other writers change before each of the first eight updates.
    private final class ContestedNode: APITransport {
        let updates = Atomic(0)
        let stored = Mutex(ByteBuffer(bytes: ObjectEnvelope(CoreV1.Node { $0.metadata.name = "n" }.underlying).bytes()))

        func send(_ request: APIRequest) async throws -> APIResponse {
            if let written = request.body {
                guard self.updates.add(1, ordering: .relaxed).newValue > 8 else {
                    throw StatusError.conflict(request.resource.groupResource, "n", StatusError.modified)
                }
                self.stored.withLock { $0 = written }
            }
            let body = APIBody(self.stored.withLock { $0 })
            return APIResponse(status: 200, contentType: "application/vnd.kubernetes.protobuf", body: body)
        }
    }

    @Test func aNodeGetsItsRoleDespiteABurstOfConflicts() async throws {
        let options = ClusterOptions(
            nodeName: "n",
            nodeAddress: "192.0.2.1",
            podRange: try #require(CIDR("10.244.0.0/16")),
            serviceRange: try #require(CIDR("10.96.0.0/12"))
        )
        let client = KubernetesClient(transport: ContestedNode())
        let registration = NodeRegistration(options: options, client: client, logger: Logger(label: "test")) { [:] }
        try await registration.applyMarks(isFirst: true)
        let node: CoreV1.Node = try await client.get(name: "n")
        #expect(node.metadata.labels[NodeTrust.controlPlaneLabel] == "")
    }
}
