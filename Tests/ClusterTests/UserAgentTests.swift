import Testing

@testable import Node

struct UserAgentTests {
    @Test(arguments: [
        (ClusterCertificate.controllerManager, "kube-controller-manager/martlet"), (.kubelet, "kubelet/martlet"),
        (.scheduler, "kube-scheduler/martlet"), (.proxy, "kube-proxy/martlet"),
        (DNSComponent.certificate, "martlet-dns"),
    ])
    func componentsAreNamedAsInKubernetes(component: ClusterCertificate, agent: String) {
        #expect(UserAgent.of(component.path) == agent)
    }
}
