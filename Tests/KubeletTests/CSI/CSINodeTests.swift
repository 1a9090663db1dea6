import Core
import KubernetesAPI
import KubernetesClient
import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// What the API server, which lets a node speak of itself only, hears of the node's CSI drivers.
struct CSINodeTests {
    @Test func aNodeTellsOfItsDrivers() async throws {
        try await SigningServer.run { server in
            try server.writeBootstrapKubeconfig(to: "\(server.scratch)/bootstrap.conf")
            var options = KubeletCredentials.Options(
                kubeconfigPath: "\(server.scratch)/kubelet.conf",
                certificateDirectory: "\(server.scratch)/pki"
            )
            options.bootstrapKubeconfigPath = "\(server.scratch)/bootstrap.conf"
            let client = try await KubeletCredentials(options, nodeName: "n1", logger: SigningServer.logger).client
            let recorder = CSINodeRecorder(client: client, nodeName: "n1", clock: SystemWallClock())
            // A driver may be there before the node is registered.
            async let early: Void = recorder.record("d", CSI.NodeGetInfoResponse { $0.nodeId = "id-1" })
            try await client.create(CoreV1.Node { $0.metadata.name = "n1" })
            try await early
            try await recorder.record("e", CSI.NodeGetInfoResponse { $0.nodeId = "id-2" })
            func drivers() async throws -> [String] {
                try await client.get(StorageV1.CSINode.self, name: "n1").spec.drivers.map(\.name).sorted()
            }
            #expect(try await drivers() == ["d", "e"])
            let node = try await client.get(CoreV1.Node.self, name: "n1")
            #expect(node.metadata.annotations["csi.volume.kubernetes.io/nodeid"] == #"{"d":"id-1","e":"id-2"}"#)
            try await recorder.record("d", nil)
            #expect(try await drivers() == ["e"])
            await #expect(throws: OperationError.self) { try await recorder.record("f", CSI.NodeGetInfoResponse()) }
        }
    }
}
