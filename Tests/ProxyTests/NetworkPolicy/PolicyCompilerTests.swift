import Core
import Documents
import Foundation
import KubernetesAPI
import KubernetesClient
import TestSupport
import Testing
import Wire

@testable import Proxy

/// The compiler alone: whose an address is, what a change costs, and what DNS is to policies.
struct PolicyCompilerTests {
    private var inputs = PolicyInputs()
    private var compiler: PolicyCompiler

    init() throws {
        let range = try #require(CIDR("10.244.0.0/24"))
        self.compiler = PolicyCompiler(
            tableName: "martlet-policy",
            nodeName: "n0",
            nodePodRanges: [range],
            bridge: "br0"
        )
        for name in ["x", "kube-system"] { self.addNamespace(name) }
    }

    private mutating func addNamespace(_ name: String) {
        let namespace = CoreV1.Namespace {
            $0.metadata.name = name
            $0.metadata.labels = ["name": name]
        }
        self.inputs.update(from: nil, to: namespace)
    }

    private mutating func setPolicy(_ spec: String, named name: String = "p", in namespace: String = "x") throws {
        let yaml = "{metadata: {namespace: \(namespace), name: \(name)}, spec: \(spec)}"
        self.inputs.update(from: nil, to: try PolicyCase.object(yaml) as NetworkingV1.NetworkPolicy)
    }

    /// A pod of namespace x, on the node whose range has the address, with its name's first letter as a label.
    @discardableResult
    private mutating func setPod(_ name: String, at address: String, _ edit: (inout CoreV1.Pod) -> Void = { _ in })
        -> Bool
    {
        var pod = CoreV1.Pod()
        pod.metadata.namespace = "x"
        pod.metadata.name = name
        pod.metadata.uid = "uid-\(name)"
        pod.metadata.labels = ["pod": String(name.prefix(1))]
        pod.spec.nodeName = address.hasPrefix("10.244.0.") ? "n0" : "other"
        pod.status.podIP = address
        edit(&pod)
        return self.inputs.update(from: nil, to: pod)
    }

    private func keys(_ collection: String, attached: [AttachedPod] = []) -> [String] {
        self.compiler.table(for: self.inputs, attached: attached).collections[collection]?.elements.keys.sorted() ?? [
            "?"
        ]
    }

    private static let fromB = PolicyCase.ingress("a", "{from: [{podSelector: {matchLabels: {pod: b}}}]}")

    @Test mutating func aNamespaceWithTooLargePoliciesIsClosedAndOthersGoOn() throws {
        func rules(_ count: Int) -> String {
            (1...count).map { "{from: [{ipBlock: {cidr: 11.\($0 / 256).\($0 % 256).0/24}}], ports: [{port: \($0)}]}" }
                .joined(separator: ", ")
        }
        try self.setPolicy(PolicyCase.ingress("a", rules(450)))
        try self.setPolicy(PolicyCase.ingress("b", rules(3)), in: "kube-system")
        self.setPod("a", at: "10.244.0.2")
        self.setPod("b", at: "10.244.0.3") { $0.metadata.namespace = "kube-system" }
        self.setPod("open", at: "10.244.0.4")
        var refused: [String] = []
        _ = self.compiler.table(for: self.inputs) { refused.append($0) }
        #expect(refused == ["x"])
        #expect(self.keys("ingress-pods") == ["10.244.0.3", "10.244.0.4"])
        try self.setPolicy(PolicyCase.ingress("a", rules(440)))
        #expect(self.keys("ingress-pods") == ["10.244.0.2", "10.244.0.3", "10.244.0.4"])
    }

    @Test mutating func onlyLivePodsWithAddressesOfTheirOwnArePeers() throws {
        try self.setPolicy(Self.fromB)
        self.setPod("a", at: "10.244.0.2")
        self.setPod("b", at: "10.244.1.2")
        self.setPod("b-host", at: "192.0.2.7") { $0.spec.hostNetwork = true }
        self.setPod("b-done", at: "10.244.1.3") { $0.status.phase = "Succeeded" }
        self.setPod("b-pending", at: "")
        self.setPod("b-forged", at: "10.244.0.9") { $0.spec.nodeName = "other" }
        self.setPod("b-garbage", at: "1.2.3.4 }; flush ruleset")
        #expect(self.keys("ingress-peers") == ["10.244.1.2"])
        #expect(self.keys("egress-pods") == ["10.244.0.2"])
        let matters = self.setPod("b", at: "10.244.1.2") { $0.metadata.annotations = ["any": "thing"] }
        #expect(!matters)
    }

    @Test mutating func aReusedAddressLosesTheRightsOfItsFormerPod() throws {
        try self.setPolicy(Self.fromB)
        self.setPod("a", at: "10.244.0.2")
        self.setPod("b", at: "10.244.1.2")
        self.setPod("c", at: "10.244.1.2")
        #expect(self.keys("ingress-peers") == [])
        self.setPod("c", at: "10.244.1.2") { $0.metadata.deletionTimestamp = MetaV1.Time() }
        #expect(self.keys("ingress-peers") == ["10.244.1.2"])

        // On the node itself the runtime knows before any status does.
        self.setPod("b-old", at: "10.244.0.3")
        #expect(self.keys("ingress-pods") == ["10.244.0.3"])
        let address = try #require(IPAddress("10.244.0.3"))
        let key = ObjectKey(namespace: "x", name: "a-new")
        let new = [AttachedPod(pod: key, uid: "uid-a-new", labels: ["pod": "a"], addresses: [address])]
        #expect(self.keys("ingress-pods", attached: new) == [])
        #expect(self.keys("ingress-peers", attached: new) == ["10.244.1.2"])
        // The labels are the API's as soon as it has told of the pod.
        self.setPod("a-new", at: "") { $0.metadata.labels = [:] }
        #expect(self.keys("ingress-pods", attached: new) == ["10.244.0.3"])
    }

    @Test(arguments: [
        ("", ""),
        ("{}", "tcp udp"),
        ("{ports: [{port: 53, protocol: UDP}]}", "udp"),
        ("{ports: [{port: 10053, protocol: UDP}]}", ""),
        ("{ports: [{port: dns-tcp}]}", "tcp"),
        ("{to: [{namespaceSelector: {}}], ports: [{port: 53}, {port: dns, protocol: UDP}]}", "tcp udp"),
        ("{to: [{namespaceSelector: {matchLabels: {name: kube-system}}}], ports: [{port: 53}]}", "tcp"),
        ("{to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]}", "tcp udp"),
        ("{to: [{podSelector: {matchLabels: {k8s-app: kube-dns}}}]}", ""),
        ("{to: [{namespaceSelector: {matchLabels: {name: x}}}]}", ""),
        ("{to: [{ipBlock: {cidr: 10.96.0.10/32}}], ports: [{port: 53, protocol: UDP}]}", "udp"),
        ("{to: [{ipBlock: {cidr: 8.8.8.8/32}}]}", ""),
    ])
    mutating func theDNSServerCountsAsKubeDNSPods(rule: String, protocols: String) throws {
        let service = try #require(IPAddress("10.96.0.10"))
        let node = try #require(IPAddress("192.0.2.1"))
        self.compiler.dns = .init(service: service, address: node, port: 10053)
        try self.setPolicy(PolicyCase.egress(nil, rule))
        self.setPod("a", at: "10.244.0.2")
        #expect(self.keys("dns-clients") == protocols.split(separator: " ").map { "10.244.0.2 . \($0)" })
    }

    @Test(arguments: [
        ("{action: Deny, to: [{nodes: {}}]}", "accept accept"),
        // A rule that does not decode fails closed.
        ("{action: Pass, to: [{nodes: 1}]}", "drop drop"),
        ("{action: Allow, to: [{namespaces: {}}], ports: 53}, {action: Deny, to: [{namespaces: {}}]}", "drop drop"),
        ("nonsense", "drop drop"),
        ("{action: Deny, to: [{namespaces: {}}], ports: [{namedPort: dns}]}", "accept drop"),
        (
            "{action: Allow, to: [{namespaces: {}}], ports: [{portNumber: {port: 53}}]}, "
                + "{action: Deny, to: [{networks: [0.0.0.0/0]}]}",
            "accept drop"
        ),
    ])
    mutating func adminPoliciesSeeTheDNSServerAsAPodAlone(rules: String, verdicts: String) throws {
        let service = try #require(IPAddress("10.96.0.10"))
        let node = try #require(IPAddress("192.0.2.1"))
        self.compiler.dns = .init(service: service, address: node, port: 10053)
        let yaml = "{metadata: {name: n0}, status: {addresses: [{address: 192.0.2.1}]}}"
        self.inputs.update(from: nil, to: try PolicyCase.object(yaml) as CoreV1.Node)
        try self.inputs.addAdminPolicy("p", in: .admin, spec: "{subject: {namespaces: {}}, egress: [\(rules)]}")
        self.setPod("a", at: "10.244.0.2")
        let elements = self.compiler.table(for: self.inputs).collections["dns-clients"]?.elements
        #expect(["tcp", "udp"].map { elements?["10.244.0.2 . \($0)"] ?? "none" }.joined(separator: " ") == verdicts)
    }

    @Test mutating func aNewReplicaChangesElementsAlone() throws {
        try self.setPolicy(Self.fromB)
        self.setPod("a1", at: "10.244.0.2")
        self.setPod("b1", at: "10.244.1.2")
        for (name, address, count) in [("b2", "10.244.1.3", 1), ("a2", "10.244.0.3", 3), ("c", "10.244.1.4", 0)] {
            let before = self.compiler.table(for: self.inputs)
            self.setPod(name, at: address)
            let lines = self.compiler.table(for: self.inputs).updateScript(from: before)?.split(separator: "\n") ?? []
            #expect(lines.count == count && lines.allSatisfy { $0.hasPrefix("add element") }, "\(lines)")
        }
    }

    @Test mutating func noChainGrowsWithThePolicies() throws {
        self.setPod("a", at: "10.244.0.2")
        for number in 1...200 {
            let peers = "{podSelector: {matchLabels: {id: n\(number)}}}, {ipBlock: {cidr: 172.16.\(number).0/24}}"
            let spec = PolicyCase.ingress("a", "{from: [\(peers)], ports: [{port: \(number)}]}")
            try self.setPolicy(spec, named: "p\(number)")
            self.setPod("b\(number)", at: "10.244.1.\(number)") { $0.metadata.labels = ["id": "n\(number)"] }
        }
        #expect(self.keys("ingress-peers").count == 200)
        #expect(self.compiler.table(for: self.inputs).chains.values.map(\.rules.count).max() == 4)
    }

    /// 50 namespaces of 10 workloads with 10 replicas, 110 of which are on this node, each of another workload. Every
    /// workload has a policy in both directions, and every namespace a default denial. Prints the times.
    @Test(
        .isolatedRoot,
        .needs("/usr/sbin/nft")
    )
    mutating func fiveThousandPodsFitOneTransaction() async throws {
        try self.addLargeCluster()
        // No link has this name, so that no packet of the machine meets the rules.
        let name = "martlet-test-\(UUID().uuidString.prefix(8).lowercased())"
        let range = try #require(CIDR("10.244.0.0/24"))
        self.compiler = PolicyCompiler(tableName: name, nodeName: "n0", nodePodRanges: [range], bridge: "martlet-none")
        let nft = try NftClient()
        let clock = ContinuousClock()
        var table = NftTable(name: name)
        var script = ""
        var kernel = KernelTable(nft)
        let compiling = clock.measure { table = self.compiler.table(for: self.inputs) }
        let printing = clock.measure { script = table.replacementScript() }
        let applying = try await clock.measure { try await nft.apply(script) }
        try await nft.remove(table: name, family: .inet)
        let putting = try await clock.measure { try await kernel.put(table) }
        self.setPod("new", at: "10.244.200.1") {
            $0.metadata.namespace = "s0"
            $0.metadata.labels = ["pod": "w1"]
        }
        let updating = try await clock.measure { try await kernel.put(self.compiler.table(for: self.inputs)) }
        try await nft.remove(table: name, family: .inet)
        print("compile \(compiling), script \(printing), nft \(applying), put \(putting), one more pod \(updating)")
        #expect(table.collections["egress-peers"]?.elements.count == 5000)
    }

    private mutating func addLargeCluster() throws {
        let monitoring = "{from: [{namespaceSelector: {matchLabels: {name: s49}}}], ports: [{port: 9090}]}"
        for space in 0..<50 {
            self.addNamespace("s\(space)")
            try self.setPolicy("{podSelector: {}, policyTypes: [Ingress, Egress]}", in: "s\(space)")
            for workload in 0..<10 {
                let spec = """
                    {podSelector: {matchLabels: {pod: w\(workload)}}, policyTypes: [Ingress, Egress],
                    ingress: [\(monitoring), {from: [{podSelector: {}}], ports: [{port: \(8000 + workload)}]}],
                    egress: [{to: [{podSelector: {}}]}, {to: [{ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8]}}]}]}
                    """
                try self.setPolicy(spec, named: "w\(workload)", in: "s\(space)")
            }
        }
        for number in 0..<5000 {
            self.setPod("p\(number)", at: "10.244.\(number / 110).\(number % 110 + 2)") {
                $0.metadata.namespace = "s\(number % 50)"
                $0.metadata.labels = ["pod": "w\(number / 50 % 10)"]
            }
        }
    }
}
