import KubernetesAPI
import Runtime
import Testing
import Transport
import Wire

@testable import Node

/// Images that are fetched from other nodes.
struct ImageTravelTests {
    @Test func theOtherReadyNodesAreAsked() {
        func node(_ name: String, address: String = "192.0.2.1", isReady: Bool = true) -> CoreV1.Node {
            var node = CoreV1.Node { $0.metadata.name = name }
            node.metadata.labels = name == "first" ? [NodeTrust.controlPlaneLabel: ""] : [:]
            node.status.addresses = [
                CoreV1.NodeAddress {
                    $0.type = .internalIP
                    $0.address = address
                }
            ]
            node.status.conditions = [
                CoreV1.NodeCondition {
                    $0.type = .ready
                    $0.status = isReady ? .true : .false
                }
            ]
            node.status.daemonEndpoints.kubeletEndpoint.port = 10250
            return node
        }
        let nodes = [node("own"), node("a"), node("down", isReady: false), node("b", address: "b"), node("first")]
        let endpoint = HTTPEndpoint.tcp(host: "192.0.2.1", port: 10250)
        let expected = ["first", "a"].map {
            ImagePeer(name: $0, endpoint: endpoint, isControlPlane: $0 == "first", isTrusted: $0 == "first")
        }
        #expect(ImageSources.peers(among: nodes, of: "own") == expected)
    }
}
