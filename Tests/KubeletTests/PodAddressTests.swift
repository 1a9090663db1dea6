import KubernetesAPI
import RPCMessages
import Testing
import Wire

@testable import Kubelet

struct PodAddressTests {
    @Test(arguments: [("192.0.2.1", ["10.0.0.2", "fd00::2"]), ("2001:db8::1", ["fd00::2", "10.0.0.2"])])
    func theNodeDecidesTheOrderOfFamilies(nodeIP: String, expected: [String]) {
        var status = CRI.PodSandboxStatus()
        status.network.ip = "10.0.0.2"
        status.network.additionalIps = ["10.0.0.3", "fd00:0::2"].map { address in CRI.PodIP { $0.ip = address } }
        #expect(CRIObserver.sandbox(status, nodeIPs: [nodeIP]).ips == expected)
    }

    @Test func aPodOnTheHostNetworkHasTheNodesAddressesBeforeItsStatusSaysSo() {
        var pod = makePod("c")
        pod.spec.hostNetwork = true
        #expect(PodSnapshot(SimulatedPod(unseen: pod).machine).podIPs == SimulatedPod.node.ips)
    }
}
