import KubernetesAPI
import Linux
import Logging
import Testing
import Wire

@testable import Kubelet

/// From which NUMA nodes a container gets what it asks for.
struct TopologyPolicyTests {
    /// `0`, `1` or `01` for nodes, with a star when it is preferred.
    private static func hint(_ text: String) -> TopologyHint {
        let nodes = text.filter(\.isNumber).compactMap { $0.wholeNumberValue }
        return TopologyHint(nodes: nodes.isEmpty ? nil : NUMAMask(nodes), isPreferred: text.hasSuffix("*"))
    }

    struct Case: Sendable {
        var resources: [[String]]
        var hint: String
        var admitted: [TopologyPolicy]
    }

    private static let everybody: [TopologyPolicy] = [.bestEffort, .restricted, .singleNode]

    @Test(arguments: [
        Case(resources: [], hint: "01*", admitted: everybody),
        Case(resources: [["0*", "1*", "01"]], hint: "0*", admitted: everybody),
        Case(resources: [["0*", "1*", "01"], ["1*", "01"]], hint: "1*", admitted: everybody),
        // Each has a good place, but not the same.
        Case(resources: [["0*", "01"], ["1*", "01"]], hint: "0", admitted: [.bestEffort]),
        // It takes two nodes, however one looks at it.
        Case(resources: [["01*"]], hint: "01*", admitted: [.bestEffort, .restricted]),
        Case(resources: [[]], hint: "01", admitted: [.bestEffort]),
        Case(resources: [["01"]], hint: "01", admitted: [.bestEffort]),
    ]) func hintsAreMerged(_ example: Case) {
        let resources = example.resources.map { $0.map(Self.hint) }
        let (hint, _) = TopologyPolicy.bestEffort.decide(resources, nodes: [0, 1])
        #expect(hint == Self.hint(example.hint))
        let admitted = Self.everybody.filter { $0.decide(resources, nodes: [0, 1]).isAdmitted }
        #expect(admitted == example.admitted)
        #expect(TopologyPolicy.none.decide(resources, nodes: [0, 1]).isAdmitted)
    }

    @Test func whatCannotBeNearIsRefused() async throws {
        let scratch = "/tmp/martlet-topology-\(UInt64.random(in: 0...UInt64.max))"
        try Files.makeDirectories(scratch)
        defer { try? Files.removeTree(scratch) }
        let topology = CPUTests.machine(sockets: 2, cores: 2, threads: 1)
        let cpus = try CPUManager(topology: topology, reserved: CPUSet([0]), path: "\(scratch)/state")
        func resources(_ scope: TopologyPolicy.Scope) -> ResourceManager {
            ResourceManager(
                devices: DeviceManager(
                    directory: scratch,
                    logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
                ),
                cpus: cpus,
                policy: .singleNode,
                scope: scope,
                nodes: topology.nodes
            )
        }
        // One node has two CPUs to give, the other one: three must come from both.
        let rejection = await resources(.container).admit(CPUTests.pod("p", ["a": "3"]))
        #expect(rejection?.reason == "TopologyAffinityError")
        #expect(rejection?.message == "Pod was rejected: Resources cannot be allocated with Topology locality")
        // Each container has its place, the pod as a whole has none.
        let pair = CPUTests.pod("p", ["a": "2", "b": "1"])
        #expect(await resources(.pod).admit(pair)?.reason == "TopologyAffinityError")
        #expect(cpus.holders.isEmpty)
        #expect(await resources(.container).admit(pair) == nil)
        #expect(cpus.cpus(for: "a", of: "p").description == "2-3")
        #expect(cpus.cpus(for: "b", of: "p").description == "1")
    }
}
