import KubernetesAPI
import KubernetesClient
import TestSupport
import Testing
import Wire

@testable import Ingress

/// One tenant's long lists must not hold up the routes of all others.
@Suite(.aloneInProcess) struct LinearCostTests {
    private static let ingress = """
        {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web, labels: {a: b}, annotations: {a: b}},
         spec: {tls: [{hosts: [a.example], secretName: a}],
           rules: [\(Scene.rule("a.example", Scene.path("/a", to: "web")))]}}
        """

    @Test(arguments: [0, 1]) func aTranslationCostsWhatTheListsOfItsObjectsDo(place: Int) async throws {
        let samples = try ExtremeObjects.objects(in: "\(Self.ingress)\n---\n\(ExtremeObjects.balancer)")
        let empty = try Scene()
        for growth in Growth.all(of: [samples[place]]) {
            try await growth.expectLinearCost { object in
                var objects = samples
                objects[place] = object
                var scene = empty
                scene.settings.httpPort = 8080
                scene.world.insert(NetworkingV1.Ingress(underlying: objects[0]))
                scene.world.insert(CoreV1.Service(underlying: objects[1]).servingAllPorts)
                #expect(scene.translate().served.contains { $0.hasPrefix("a.example") }, "\(growth.name)")
            }
        }
    }
}
