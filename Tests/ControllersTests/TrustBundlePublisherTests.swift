import Controllers
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

struct TrustBundlePublisherTests {
    private typealias Bundle = CertificatesV1.ClusterTrustBundle

    @Test func theSignerHasOneBundleWithTheAuthority() throws {
        var simulation = Simulation([TrustBundlePublisher(rootCAPEM: "ours")])
        func published() -> [String] {
            simulation.settle()
            return simulation.world.list(Bundle.self).map(\.spec.trustBundle).sorted()
        }
        simulation.create(CoreV1.Namespace { $0.metadata.name = "kube-system" })
        #expect(published() == ["ours"])
        let own = try #require(simulation.world.list(Bundle.self).first)
        #expect(own.metadata.name.hasPrefix("kubernetes.io:kube-apiserver-serving:"))

        for (name, signer) in [("former", own.spec.signerName), ("foreign", "example.com/signer")] {
            simulation.create(
                Bundle {
                    $0.metadata.name = name
                    $0.spec.signerName = signer
                    $0.spec.trustBundle = name
                }
            )
        }
        #expect(published() == ["foreign", "ours"])
        simulation.change(Bundle.self, ObjectKey(own.metadata)) { $0.spec.trustBundle = "overwritten" }
        #expect(published() == ["foreign", "ours"])
        simulation.delete(Bundle.resource, ObjectKey(own.metadata))
        #expect(published() == ["foreign", "ours"])
    }
}
