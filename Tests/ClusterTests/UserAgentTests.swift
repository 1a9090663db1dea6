import Testing

@testable import Node
@testable import NodeConfiguration

struct UserAgentTests {
    @Test(arguments: [
        (ClusterCertificate.controllerManager, "kube-controller-manager/martlet"), (.kubelet, "kubelet/martlet"),
        (.scheduler, "kube-scheduler/martlet"), (.proxy, "kube-proxy/martlet"),
        (DNSSection.certificate, "martlet-dns"),
    ])
    func componentsAreNamedAsInKubernetes(component: ClusterCertificate, agent: String) {
        #expect(UserAgent.of(component.path) == agent)
    }
}
