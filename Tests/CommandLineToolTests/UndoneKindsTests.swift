import Documents
import KubernetesAPI
import KubernetesClient
import Testing

@testable import ClientSession
@testable import History

/// The kinds that an undo leaves to the cluster, or brings back with a warning.
struct UndoneKindsTests {
    @Test func certificateRequestsAreNotSelectedByDefault() async throws {
        let resources = ["podcertificaterequests": "PodCertificateRequest", "others": "Other"].map {
            plural,
            kind -> JSONValue in
            let response: JSONValue = ["group": "certificates.k8s.io", "version": "v1", "kind": .string(kind)]
            return ["resource": .string(plural), "scope": "Namespaced", "responseKind": response, "verbs": ["watch"]]
        }
        let version: JSONValue = ["version": "v1", "resources": .array(resources)]
        let groups: JSONValue = ["items": [["metadata": ["name": "certificates.k8s.io"], "versions": [version]]]]
        let server = FakeServer { $0.path == "/apis" ? groups : ["items": []] }
        var selection = ObjectSelection(arguments: [])
        _ = try await DefaultSelection(&selection, server.session)
        #expect(selection.arguments == ["others.certificates.k8s.io"])
    }

    @Test(arguments: [("kubernetes.io/kube-apiserver-serving", true), ("example.com/mesh", false)])
    func onlyTheServingBundleIsLeftToItsController(signer: String, isLeft: Bool) {
        let bundle = CertificatesV1.ClusterTrustBundle { $0.spec.signerName = signer }
        #expect(Manifest(bundle).isMadeByController == isLeft)
    }

    @Test(arguments: ["NoExecute", "None"])
    func aTaintRuleDoesNotGetItsFormerTimeBack(effect: String) async throws {
        func rule(added: String) -> Manifest {
            let taint: JSONValue = ["effect": .string(effect), "timeAdded": .string(added)]
            let json: JSONValue = ["metadata": ["name": "repair"], "spec": ["taint": taint]]
            return Manifest(resource: ServedResource(ResourceV1.DeviceTaintRule.self), json: json)
        }
        let former = rule(added: "2026-01-01T00:00:00Z")
        let recreation = try await Recreation(former, at: 5, FakeServer().session)
        #expect(recreation.object.json[at: "spec.taint"] == ["effect": .string(effect)])
        #expect(recreation.warnings.count == (effect == "NoExecute" ? 1 : 0))
        // The server sets the time anew only if an update leaves it as it is.
        let live = rule(added: "2026-02-02T00:00:00Z")
        #expect(former.withBookkeeping(of: live.json).json.text("spec.taint.timeAdded") == "2026-02-02T00:00:00Z")
    }

    @Test(arguments: ["True", "False"])
    func anAutoscalerWarnsOfItsZero(status: String) async throws {
        let json: JSONValue = [
            "metadata": ["name": "web"], "spec": ["scaleTargetRef": ["kind": "Deployment", "name": "shop"]],
            "status": ["conditions": [["type": "ScaledToZero", "status": .string(status)]]],
        ]
        let deleted = Manifest(resource: ServedResource(AutoscalingV2.HorizontalPodAutoscaler.self), json: json)
        let warnings = try await Recreation(deleted, at: 5, FakeServer().session).warnings
        let warning =
            "horizontalpodautoscaler.autoscaling/web had scaled deployment/shop to zero, "
            + "and resumes only when you scale that to 1"
        #expect(warnings == (status == "True" ? [warning] : []))
    }
}
