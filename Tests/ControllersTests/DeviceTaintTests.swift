import ControllerRuntime
import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

/// The eviction of pods from tainted devices. Each pod has a claim and a device of its own name.
struct DeviceTaintTests {
    private typealias Rule = ResourceV1.DeviceTaintRule

    private var simulation = Simulation([DeviceTaintEvictionController(hasRules: true), DeviceTaintRuleController()])

    private var staying: [String] {
        self.simulation.world.list(CoreV1.Pod.self).filter { !$0.metadata.isDeleting }.map(\.metadata.name).sorted()
    }

    private mutating func addPod(_ name: String, toleration: String = "") throws {
        var pod = CoreV1.Pod {
            $0.metadata.namespace = "ns"
            $0.metadata.name = name
            $0.spec.nodeName = "n"
        }
        pod.spec.resourceClaims = [CoreV1.PodResourceClaim { $0.resourceClaimName = name }]
        self.simulation.create(pod)
        let key = ObjectKey(pod.metadata)
        let consumer = ResourceClaims.consumer(try #require(self.simulation.world.get(CoreV1.Pod.self, key)))
        let result = #"{"driver":"d","pool":"p","device":"\#(name)","tolerations":[\#(toleration)]}"#
        let allocation = try ResourceV1.AllocationResult(json: Array(#"{"devices":{"results":[\#(result)]}}"#.utf8))
        self.simulation.create(ResourceV1.ResourceClaim { $0.metadata = pod.metadata })
        self.simulation.change(ResourceV1.ResourceClaim.self, key) {
            $0.status.allocation = allocation
            $0.status.reservedFor = [consumer]
        }
    }

    private mutating func publish(tainted names: [String], generation: Int64) {
        let now = MetaV1.Time(self.simulation.now)
        let taint = ResourceV1.DeviceTaint {
            $0.key = "k"
            $0.effect = .noExecute
            $0.timeAdded = now
        }
        var slice = ResourceV1.ResourceSlice { $0.metadata.name = "s\(generation)" }
        slice.spec.driver = "d"
        slice.spec.pool.name = "p"
        slice.spec.pool.generation = generation
        slice.spec.devices = names.map { name in
            ResourceV1.Device {
                $0.name = name
                $0.taints = [taint]
            }
        }
        self.simulation.create(slice)
    }

    @Test mutating func aPodStaysAsLongAsItsClaimToleratesTheTaint() throws {
        try self.addPod("always", toleration: #"{"operator":"Exists","effect":"NoExecute"}"#)
        try self.addPod("minute", toleration: #"{"key":"k","effect":"NoExecute","tolerationSeconds":60}"#)
        try self.addPod("other", toleration: #"{"key":"other","effect":"NoExecute"}"#)
        try self.addPod("repaired")
        self.publish(tainted: ["always", "minute", "other"], generation: 2)
        self.publish(tainted: ["repaired"], generation: 1)
        self.simulation.settle()
        #expect(self.staying == ["always", "minute", "repaired"])
        self.simulation.advance(by: .seconds(60))
        self.simulation.settle()
        #expect(self.staying == ["always", "repaired"])
    }

    @Test mutating func aRuleIsTriedOutBeforeItEvicts() throws {
        for name in ["a", "b"] { try self.addPod(name) }
        var rule = Rule {
            $0.metadata.name = "r"
            $0.spec.taint.effect = .noneValue
        }
        rule.spec.deviceSelector = ResourceV1.DeviceTaintSelector { $0.device = "a" }
        self.simulation.create(rule)
        self.simulation.settle()
        let message = self.simulation.world.list(Rule.self).first?.status.conditions.first?.message ?? ""
        #expect(message.contains("1 allocated device selected. 1 pod would be evicted in 1 namespace"))
        #expect(self.staying == ["a", "b"])
        self.simulation.change(Rule.self, ObjectKey(name: "r")) { $0.spec.taint.effect = .noExecute }
        self.simulation.settle()
        #expect(self.staying == ["b"])
    }
}
