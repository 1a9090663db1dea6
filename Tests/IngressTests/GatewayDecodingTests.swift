import KubernetesClient
import Testing

@testable import Ingress

/// Objects of the Gateway API as typed resources.
struct GatewayDecodingTests {
    @Test func fieldsKnowTheirLocations() {
        let spec = DocumentField(spec: GatewayAPI.GatewaySpec(listeners: [.init(), .init()]))
        #expect(spec.listeners.elements.last?.protocol.location == "spec.listeners[1].protocol")
        #expect(spec.tls.frontend.default.validation.mode.location == "spec.tls.frontend.default.validation.mode")
    }

    @Test(arguments: [
        (GatewayKind.httpRoute, "default", "parentRefs: [{name: web}], rules: 1", true),
        (.backendTLSPolicy, "other", "targetRefs: a", true),
        (.backendTLSPolicy, "default", "targetRefs: a", false),
    ])
    func whatDoesNotDecodeOpensNothing(kind: GatewayKind, namespace: String, spec: String, isForwarded: Bool) throws {
        var scene = try Scene()
        try scene.gateway("web", "{name: http, port: 80, protocol: HTTP}")
        try scene.add(kind, "broken", in: namespace, spec)
        try scene.add(.httpRoute, "route", "parentRefs: [{name: web}], rules: [{backendRefs: [{name: a, port: 80}]}]")
        let choices = scene.translate().table.ports.flatMap(\.rules).flatMap(\.choices)
        #expect(choices.map { $0.action.target != .status(500) } == [isForwarded])
    }
}
