import Core
import Documents
import KubernetesClient
import Testing

@testable import ClientSession
@testable import Why

/// The rules of NetworkPolicies, for a connection from a pod in the namespace `a` to port 80 of one in `b`.
struct PolicyVerdictTests {
    @Test(arguments: [
        ("[]", false), ("[{}]", true), ("[{from: [{podSelector: {}}]}]", false),
        ("[{from: [{namespaceSelector: {}}]}]", true),
        ("[{from: [{namespaceSelector: {}, podSelector: {matchLabels: {app: other}}}]}]", false),
        ("[{from: [{namespaceSelector: {matchExpressions: [{key: team, operator: Exists}]}}]}]", true),
        ("[{from: [{ipBlock: {cidr: 10.0.0.0/8}}]}]", true),
        ("[{from: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}]}]", false),
        ("[{ports: [{port: http}]}]", true), ("[{ports: [{port: 70, endPort: 80}]}]", true),
        ("[{ports: [{port: 81}, {protocol: UDP}]}]", false),
    ])
    func ingressRules(rules: String, allow: Bool) throws {
        let source = PolicyVerdict.Peer(
            namespace: "a",
            labels: ["app": "client"],
            namespaceLabels: ["team": "x"],
            addresses: [try #require(IPAddress("10.1.0.1"))]
        )
        let verdict = PolicyVerdict(source: source, destination: .init(namespace: "b"), port: 80, portNames: ["http"])
        let json = try YAMLReader.value(
            Array("spec: {podSelector: {}, policyTypes: [Ingress], ingress: \(rules)}".utf8)
        )
        let policy = Manifest(resource: try ServedResources.builtIn.resource(named: "netpol"), json: json)
        #expect(verdict.blockers(among: [policy], .ingress).isEmpty == allow)
        #expect(verdict.blockers(among: [policy], .egress).isEmpty)
    }
}
