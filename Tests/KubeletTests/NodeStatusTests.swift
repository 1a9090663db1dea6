import Core
import KubernetesAPI
import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// What the node says of itself.
struct NodeStatusTests {
    @Test(arguments: ["", "former", "present"]) func aNewBootIsAnnounced(known: String) {
        let node = CoreV1.Node {
            $0.metadata.name = "n"
            $0.status.nodeInfo.bootID = known
        }
        let events = NodeReporter.events(of: node, becoming: CoreV1.NodeStatus { $0.nodeInfo.bootID = "present" })
        #expect(events.map(\.message) == (known == "former" ? ["Node n has been rebooted, boot id: present"] : []))
    }

    @Test(arguments: [false, true]) func aUserNamespaceIsReportedEitherWay(isInside: Bool) {
        let configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: "")
        let builder = NodeStatusBuilder.healthy(configuration, machine: MachineFacts(isInUserNamespace: isInside))
        let status = builder.status(previous: CoreV1.NodeStatus(), now: .init(nanosecondsSinceEpoch: 0))
        #expect(status.nodeInfo.runningInUserNamespace == isInside)
    }

    @Test func handlersAreToldAndKeptWhileTheRuntimeIsSilent() {
        var builder = NodeStatusBuilder(
            configuration: Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: ""),
            machine: MachineFacts(swapBytes: MachineFacts.swapBytes("SwapCached: 1 kB\nSwapTotal:   2 kB\n")),
            diskBytes: 0,
            pressures: [],
            runtimeProblem: nil,
            runtimeVersion: "martlet://1",
            runtime: CRI.StatusResponse {
                $0.features.supplementalGroupsPolicy = true
                $0.runtimeHandlers = [
                    CRI.RuntimeHandler {
                        $0.name = "crun"
                        $0.features = CRI.RuntimeHandlerFeatures { $0.recursiveReadOnlyMounts = true }
                    }
                ]
            },
            images: [],
            port: 10250
        )
        let told = builder.status(previous: CoreV1.NodeStatus(), now: .init(nanosecondsSinceEpoch: 0))
        let wanted = CoreV1.NodeRuntimeHandler {
            $0.name = "crun"
            $0.features = CoreV1.NodeRuntimeHandlerFeatures {
                $0.recursiveReadOnlyMounts = true
                $0.userNamespaces = false
            }
        }
        #expect(told.runtimeHandlers == [wanted])
        #expect(told.nodeInfo.swap?.capacity == 2048 && told.nodeInfo.kubeProxyVersion.isEmpty)
        #expect(told.declaredFeatures.contains("RestartAllContainersOnContainerExits"))
        builder.runtime = nil
        let later = builder.status(previous: told, now: .init(nanosecondsSinceEpoch: 0))
        #expect(later.runtimeHandlers == [wanted])
        #expect(later.features?.supplementalGroupsPolicy == true)
        builder.runtime = CRI.StatusResponse()
        #expect(builder.status(previous: told, now: .init(nanosecondsSinceEpoch: 0)).features == nil)
    }

    @Test(arguments: [false, true]) func aCloudProviderHasTheLastWordOnAddresses(isDetected: Bool) {
        var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: ["10.0.0.1"], runtimeSocketPath: "")
        configuration.hasCloudProvider = true
        configuration.areNodeIPsDetected = isDetected
        let builder = NodeStatusBuilder.healthy(configuration)
        let node = builder.node()
        let now = Instant(nanosecondsSinceEpoch: 0)
        let taints = node.spec.taints.map { "\($0.key)=\($0.value):\($0.effect)" }
        #expect(taints == ["node.cloudprovider.kubernetes.io/uninitialized=true:NoSchedule"])
        #expect(node.metadata.annotations["alpha.kubernetes.io/provided-node-ip"] == (isDetected ? nil : "10.0.0.1"))
        var status = builder.status(previous: CoreV1.NodeStatus(), now: now)
        #expect(status.addresses.map(\.address) == (isDetected ? [] : ["10.0.0.1", "n"]))
        status.addresses = [
            CoreV1.NodeAddress {
                $0.type = "ExternalIP"
                $0.address = "192.0.2.1"
            }
        ]
        #expect(builder.status(previous: status, now: now).addresses == status.addresses)
    }
}

extension NodeStatusBuilder {
    /// The builder of a node without pressure or images, whose runtime is ready.
    static func healthy(_ configuration: Kubelet.Configuration, machine: MachineFacts = MachineFacts()) -> Self {
        NodeStatusBuilder(
            configuration: configuration,
            machine: machine,
            diskBytes: 0,
            pressures: [],
            runtimeProblem: nil,
            runtimeVersion: "martlet://1",
            images: [],
            port: 10250
        )
    }
}
