import Core
import Documents
import KubernetesAPI
import KubernetesClient
import TestSupport
import Testing
import Wire

@testable import Scheduler

/// Changes a cluster at random, and after each change holds the filters, with their memos and counts, against a
/// version that looks at every node and pod anew.
struct SecondOpinionTests {
    @Test(arguments: LongTests.cases(1...8 as ClosedRange<UInt64>, few: 2)) func filtersAgreeWithTheDocumentation(
        seed: UInt64
    ) throws {
        var dice = Dice(random: SeededGenerator(seed: seed))
        var naive = NaiveCluster()
        let cluster = ClusterState()
        // The same pods ask again and again, so that what is kept for them has to follow the changes.
        let probes = try (0..<12).map { try dice.pod("probe-\($0)", isStrict: true) }
        var sizes: Set<Int> = []
        for step in 0..<300 {
            try Self.change(cluster, &naive, by: &dice)
            let pod = dice.pick(probes)
            let cycle = cluster.cycle(for: pod)
            let feasible = cycle.search().map { cluster.nodes[$0].name }.sorted()
            let expected = naive.nodes.values.filter { naive.admits(pod, on: $0) }.map(\.metadata.name).sorted()
            try #require(feasible == expected, "seed \(seed), step \(step): \(pod.underlying.jsonValue.text)")
            sizes.insert(feasible.count)
            // Preemption tries the cluster without some pods, and must leave it as it was.
            _ = cycle.run(random: &dice.random)
        }
        #expect(sizes.isSuperset(of: [0, 1, 2, 3]))
    }

    private static func change(_ cluster: ClusterState, _ naive: inout NaiveCluster, by dice: inout Dice) throws {
        let node = dice.pick(Dice.nodes)
        let name = "pod-\(dice.pick(Array(0..<16)))"
        switch dice.pick(Array(0..<20)) {
        case 0..<4:
            let changed = try dice.node(node)
            naive.nodes[node] = changed
            cluster.set(changed)
        case 4:
            naive.nodes[node] = nil
            cluster.removeNode(node)
        case 5:
            let labels = ["team": dice.pick(["red", "blue"])]
            naive.namespaces["two"] = labels
            cluster.setNamespace("two", labels: labels)
        case 6..<10:
            for namespace in ["one", "two"] {
                naive.pods[ObjectKey(namespace: namespace, name: name)] = nil
                cluster.removePod(ObjectKey(namespace: namespace, name: name))
            }
        default:
            var pod = try dice.pod(name, isStrict: false)
            pod.spec.nodeName = node
            pod.spec.priority = -1
            if dice.chance(10) { pod.metadata.deletionTimestamp = MetaV1.Time(Instant(nanosecondsSinceEpoch: 1 << 40)) }
            naive.pods[ObjectKey(pod.metadata)] = pod
            cluster.place(ScheduledPod(pod), on: node, isAssumed: false)
        }
    }
}

private struct Dice {
    static let nodes = (0..<7).map { "n\($0)" }

    var random: SeededGenerator

    mutating func pick<Value>(_ values: [Value]) -> Value {
        values[Int.random(in: values.indices, using: &self.random)]
    }

    mutating func chance(_ percent: Int) -> Bool { Int.random(in: 0..<100, using: &self.random) < percent }

    mutating func node(_ name: String) throws -> CoreV1.Node {
        let zone = self.pick([", zone: a", ", zone: a", ", zone: b", ", zone: b", ", zone: c", ""])
        let taints = self.chance(25) ? "[{key: k, effect: \(self.pick(["NoSchedule", "PreferNoSchedule"]))}]" : "[]"
        return try Self.read(
            """
            metadata: {name: \(name), labels: {host: \(name)\(zone)}}
            spec: {taints: \(taints), unschedulable: \(self.chance(10))}
            status:
              allocatable: {cpu: "\(self.pick([2, 4]))", pods: "\(self.pick([2, 9]))", a.b/c: "\(self.pick([0, 2]))"}
            """
        )
    }

    /// - Parameter isStrict: more often with anti-affinity, of which a few in the cluster are enough.
    mutating func pod(_ name: String, isStrict: Bool) throws -> CoreV1.Pod {
        let required = "requiredDuringSchedulingIgnoredDuringExecution"
        let spread = ["host", "zone"].filter { _ in self.chance(30) }.map { key in
            """
            {topologyKey: \(key), maxSkew: \(self.pick([1, 2])), minDomains: \(self.pick([1, 3])), \(self.selector()), \
            nodeAffinityPolicy: \(self.pick(["Honor", "Ignore"])), nodeTaintsPolicy: \(self.pick(["Honor", "Ignore"]))}
            """
        }
        return try Self.read(
            """
            metadata: {name: \(name), namespace: \(self.pick(["one", "one", "two"])), labels: {app: \(self.app())}}
            spec:
              containers:
              - resources: {requests: {cpu: "\(self.pick([0, 0, 1]))", a.b/c: "\(self.pick([0, 0, 0, 1]))"}}
                ports: [{hostPort: \(self.pick([0, 0, 0, 80]))}]
              nodeSelector: \(self.chance(20) ? "{zone: a}" : "{}")
              tolerations: \(self.chance(40) ? "[{key: k, operator: Exists}]" : "[]")
              topologySpreadConstraints: [\(spread.joined(separator: ", "))]
              affinity:
                podAffinity: {\(required): \(self.terms(chance: 25))}
                podAntiAffinity: {\(required): \(self.terms(chance: isStrict ? 30 : 10))}
            """
        )
    }

    private mutating func app() -> String { self.pick(["web", "db", "cache"]) }

    private mutating func selector() -> String { "labelSelector: {matchLabels: {app: \(self.app())}}" }

    private mutating func terms(chance: Int) -> String {
        let scopes = ["", "", ", namespaces: [two]", ", namespaceSelector: {matchLabels: {team: red}}"]
        let terms = (0..<(self.chance(chance) ? self.pick([1, 1, 2]) : 0)).map { _ in
            "{topologyKey: \(self.pick(["host", "zone"])), \(self.selector())\(self.pick(scopes))}"
        }
        return "[\(terms.joined(separator: ", "))]"
    }

    private static func read<Object: TypedMessage>(_ yaml: String) throws -> Object {
        try Object(json: YAMLReader.value(Array(yaml.utf8)).encoded)
    }
}

/// The rules of the API reference for a pod's scheduling fields, as far as `Dice` uses them.
private struct NaiveCluster {
    var nodes: [String: CoreV1.Node] = [:]
    var pods: [ObjectKey: CoreV1.Pod] = [:]
    var namespaces: [String: [String: String]] = [:]

    func admits(_ pod: CoreV1.Pod, on node: CoreV1.Node) -> Bool {
        !node.spec.unschedulable && Self.selects(pod, node) && Self.tolerates(pod, node)
            && self.hasRoom(for: pod, on: node)
            && pod.spec.topologySpreadConstraints.allSatisfy { self.isMet($0, by: pod, on: node) }
            && self.meetsAffinity(pod, on: node) && self.meetsAntiAffinity(pod, on: node)
    }

    private static func selects(_ pod: CoreV1.Pod, _ node: CoreV1.Node) -> Bool {
        pod.spec.nodeSelector.allSatisfy { node.metadata.labels[$0] == $1 }
    }

    private static func tolerates(_ pod: CoreV1.Pod, _ node: CoreV1.Node) -> Bool {
        !pod.spec.tolerations.isEmpty || !node.spec.taints.contains { $0.effect == "NoSchedule" }
    }

    private func hasRoom(for pod: CoreV1.Pod, on node: CoreV1.Node) -> Bool {
        let all = (self.pods.values.filter { $0.spec.nodeName == node.metadata.name } + [pod]).map(\.spec.containers[0])
        func request(_ container: CoreV1.Container, _ name: String) -> Int64 {
            name == "pods" ? 1 : container.resources.requests[name]?.amount.value ?? 0
        }
        let own = pod.spec.containers[0]
        let isPortFree = own.ports[0].hostPort == 0 || all.count { $0.ports[0].hostPort == 80 } == 1
        return isPortFree
            && node.status.allocatable.allSatisfy { name, has in
                request(own, name) == 0 || all.reduce(0) { $0 + request($1, name) } <= has.amount.value
            }
    }

    private func isMet(_ constraint: CoreV1.TopologySpreadConstraint, by pod: CoreV1.Pod, on node: CoreV1.Node) -> Bool
    {
        guard let domain = node.metadata.labels[constraint.topologyKey] else { return false }
        var counts: [String: Int] = [:]
        for other in self.nodes.values {
            let labels = other.metadata.labels
            guard pod.spec.topologySpreadConstraints.allSatisfy({ labels[$0.topologyKey] != nil }),
                constraint.nodeAffinityPolicy == "Ignore" || Self.selects(pod, other),
                constraint.nodeTaintsPolicy == "Ignore" || Self.tolerates(pod, other)
            else { continue }
            counts[labels[constraint.topologyKey] ?? "", default: 0] += self.pods.values.count {
                $0.spec.nodeName == other.metadata.name && $0.metadata.namespace == pod.metadata.namespace
                    && $0.metadata.deletionTimestamp == nil
                    && $0.metadata.labels == constraint.labelSelector?.matchLabels
            }
        }
        let minimum = counts.count < constraint.minDomains ?? 1 ? 0 : counts.values.min() ?? 0
        let own = pod.metadata.labels == constraint.labelSelector?.matchLabels ? 1 : 0
        return counts[domain, default: 0] + own - minimum <= constraint.maxSkew
    }

    private func meetsAffinity(_ pod: CoreV1.Pod, on node: CoreV1.Node) -> Bool {
        let terms = pod.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
        guard terms.allSatisfy({ node.metadata.labels[$0.topologyKey] != nil }) else { return false }
        let wanted = self.pods.values.filter { other in
            terms.allSatisfy { self.term($0, of: pod, matches: other) }
                && terms.contains { self.nodes[other.spec.nodeName]?.metadata.labels[$0.topologyKey] != nil }
        }
        if wanted.isEmpty { return terms.allSatisfy { self.term($0, of: pod, matches: pod) } }
        return terms.allSatisfy { term in wanted.contains { self.isNear($0, to: node, by: term) } }
    }

    private func meetsAntiAffinity(_ pod: CoreV1.Pod, on node: CoreV1.Node) -> Bool {
        !self.pods.values.contains { other in
            [(pod, other), (other, pod)].contains { owner, target in
                let terms = owner.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
                return terms.contains {
                    self.term($0, of: owner, matches: target) && self.isNear(other, to: node, by: $0)
                }
            }
        }
    }

    private func isNear(_ pod: CoreV1.Pod, to node: CoreV1.Node, by term: CoreV1.PodAffinityTerm) -> Bool {
        guard let domain = node.metadata.labels[term.topologyKey] else { return false }
        return self.nodes[pod.spec.nodeName]?.metadata.labels[term.topologyKey] == domain
    }

    private func term(_ term: CoreV1.PodAffinityTerm, of owner: CoreV1.Pod, matches pod: CoreV1.Pod) -> Bool {
        guard pod.metadata.labels == term.labelSelector?.matchLabels else { return false }
        let namespace = pod.metadata.namespace
        if let selector = term.namespaceSelector { return self.namespaces[namespace] == selector.matchLabels }
        return term.namespaces.isEmpty ? namespace == owner.metadata.namespace : term.namespaces.contains(namespace)
    }
}
