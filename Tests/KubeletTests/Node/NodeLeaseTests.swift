import Core
import KubernetesAPI
import KubernetesClient
import Logging
import NIOCore
import Synchronization
import Testing
import Wire

@testable import Kubelet

/// The node's lease, whatever others do to it.
struct NodeLeaseTests {
    /// An API server with one node, and a lease as long as there is a namespace for it.
    private final class Server: APITransport {
        struct State {
            var lease: CoordinationV1.Lease?
            var hasNamespace = true
            var version = 0
        }

        let state = Mutex(State())

        /// Changes the lease as somebody else.
        func change(_ body: (inout CoordinationV1.Lease) -> Void) {
            self.state.withLock { state in
                guard var lease = state.lease else { return }
                body(&lease)
                Self.store(lease, &state)
            }
        }

        func send(_ request: APIRequest) async throws -> APIResponse {
            let answer: Message
            if request.resource == CoreV1.Node.resource {
                answer =
                    CoreV1.Node {
                        $0.metadata.name = "n"
                        $0.metadata.uid = "node-uid"
                    }.underlying
            } else {
                answer = try self.state.withLock { try Self.answer(request, &$0) }
            }
            return APIResponse(
                status: 200,
                contentType: "application/vnd.kubernetes.protobuf",
                body: APIBody(ByteBuffer(bytes: ObjectEnvelope(answer).bytes()))
            )
        }

        private static func answer(_ request: APIRequest, _ state: inout State) throws -> Message {
            let resource = request.resource.groupResource
            if request.verb == .create {
                guard state.hasNamespace else { throw StatusError.notFound(resource, "kube-node-lease") }
            } else {
                guard let lease = state.lease else { throw StatusError.notFound(resource, "n") }
                guard request.verb == .update else { return lease.underlying }
            }
            let envelope = try ObjectEnvelope(Array(request.body.map { Array($0.readableBytesView) } ?? []))
            let written = try CoordinationV1.Lease(protobuf: envelope.raw)
            if let lease = state.lease, lease.metadata.resourceVersion != written.metadata.resourceVersion {
                throw StatusError.conflict(resource, "n", StatusError.modified)
            }
            return Self.store(written, &state).underlying
        }

        @discardableResult
        private static func store(_ lease: CoordinationV1.Lease, _ state: inout State) -> CoordinationV1.Lease {
            state.version += 1
            var stored = lease
            stored.metadata.resourceVersion = "\(state.version)"
            state.lease = stored
            return stored
        }
    }

    private let server = Server()
    private let lease: NodeLease

    init() {
        self.lease = NodeLease(
            client: KubernetesClient(transport: self.server),
            nodeName: "n",
            clock: SystemWallClock(),
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        )
    }

    private func expectOwn() {
        let lease = self.server.state.withLock { $0.lease }
        #expect(lease?.spec.holderIdentity == "n")
        #expect(lease?.spec.leaseDurationSeconds == 40)
        #expect(lease?.metadata.ownerReferences.map(\.uid) == ["node-uid"])
    }

    @Test func theOnlyControlPlaneWritesAThirdAsOften() async {
        let isAlone = Mutex(true)
        let lease = NodeLease(
            client: KubernetesClient(transport: self.server),
            nodeName: "n",
            clock: SystemWallClock(),
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() },
            isOnlyControlPlane: { isAlone.withLock { $0 } }
        )
        var versions: Set<String?> = []
        for _ in 0..<7 {
            #expect(await lease.renew() == .seconds(10))
            versions.insert(self.server.state.withLock { $0.lease }?.metadata.resourceVersion)
        }
        #expect(versions.count == 3)
        #expect(self.server.state.withLock { $0.lease }?.spec.leaseDurationSeconds == 120)
        isAlone.withLock { $0 = false }
        _ = await lease.renew()
        self.expectOwn()
    }

    @Test func itComesBackWhateverIsMadeOfIt() async {
        #expect(await self.lease.renew() == .seconds(10))
        self.expectOwn()
        self.server.change {
            $0.spec.holderIdentity = "thief"
            $0.metadata.ownerReferences = []
        }
        #expect(await self.lease.renew() == .seconds(10))
        self.expectOwn()
        self.server.state.withLock { $0.lease = nil }
        #expect(await self.lease.renew() == .seconds(1))
        #expect(await self.lease.renew() == .seconds(10))
        self.expectOwn()
    }

    /// The node's status has to show then that the kubelet lives.
    @Test func withoutItsNamespaceItIsCalledLost() async {
        self.server.state.withLock { $0.hasNamespace = false }
        for seconds in 1...3 {
            #expect(!self.lease.isLost)
            #expect(await self.lease.renew() == .seconds(seconds))
        }
        #expect(self.lease.isLost)
        self.server.state.withLock { $0.hasNamespace = true }
        #expect(await self.lease.renew() == .seconds(10))
        #expect(!self.lease.isLost)
    }
}
