import ControllerRuntime
import Controllers
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

/// The life of ResourceClaims beside that of their pods.
struct ResourceClaimTests {
    private typealias Claim = ResourceV1.ResourceClaim

    private static let template = ResourceV1.ResourceClaimTemplate {
        $0.metadata.namespace = "default"
        $0.metadata.name = "one-gpu"
        $0.spec.metadata.labels = ["a": "b"]
        $0.spec.spec.devices.requests = [ResourceV1.DeviceRequest { $0.name = "gpu" }]
    }

    private var simulation = Simulation([ResourceClaimController(), ResourceClaimCleaner()])
    private var claims: [Claim] { self.simulation.world.list(Claim.self) }

    private static func key(_ name: String) -> ObjectKey { ObjectKey(namespace: "default", name: name) }

    private mutating func addPod(_ name: String, sharing claim: String? = nil, on node: String = "") {
        self.simulation.create(
            CoreV1.Pod {
                $0.metadata.namespace = "default"
                $0.metadata.name = name
                $0.spec.nodeName = node
                $0.spec.resourceClaims = [
                    CoreV1.PodResourceClaim {
                        $0.name = "gpu"
                        if let claim { $0.resourceClaimName = claim } else { $0.resourceClaimTemplateName = "one-gpu" }
                    }
                ]
            }
        )
        self.simulation.settle()
    }

    /// Does what the scheduler does.
    private mutating func allocate(_ claim: String, for name: String) throws {
        let pod = try #require(self.simulation.world.get(CoreV1.Pod.self, Self.key(name)))
        self.simulation.change(Claim.self, Self.key(claim)) {
            $0.metadata.finalizers = [ResourceClaims.finalizer]
            $0.status.allocation = ResourceV1.AllocationResult()
            $0.status.reservedFor = [ResourceClaims.consumer(pod)]
        }
        self.simulation.settle()
    }

    @Test mutating func aPodGetsAClaimFromItsTemplate() throws {
        self.addPod("web")
        #expect(self.simulation.events.contains { $0.contains("resource claim template \"one-gpu\"") })
        self.simulation.create(Self.template)
        self.simulation.settle()
        let claim = try #require(self.claims.first)
        let pod = try #require(self.simulation.world.get(CoreV1.Pod.self, Self.key("web")))
        #expect(self.claims.count == 1 && claim.metadata.generateName == "web-gpu-")
        #expect(claim.spec == Self.template.spec.spec && claim.metadata.labels == ["a": "b"])
        #expect(ResourceClaims.ownerMismatch(of: claim, for: pod) == nil)
        #expect(ResourceClaims.names(of: pod) == [claim.metadata.name])

        self.simulation.delete(Claim.resource, ObjectKey(claim.metadata))
        self.simulation.settle()
        let second = try #require(self.claims.first).metadata.name
        #expect(self.simulation.world.get(CoreV1.Pod.self, Self.key("web")).map(ResourceClaims.names) == [second])

        try self.allocate(second, for: "web")
        #expect(self.claims.first?.status.allocation != nil)
        self.simulation.change(CoreV1.Pod.self, Self.key("web")) { $0.status.phase = "Succeeded" }
        self.simulation.settle()
        #expect(self.claims.isEmpty)
    }

    @Test mutating func theNameOfAClaimStaysALabel() {
        self.simulation.create(Self.template)
        self.addPod(String(repeating: "p", count: 200))
        #expect(self.claims.map { $0.metadata.generateName.count <= 58 } == [true])
    }

    @Test mutating func aSharedClaimIsAllocatedUntilItsLastPodIsGone() throws {
        self.simulation.create(
            Claim {
                $0.metadata.namespace = "default"
                $0.metadata.name = "shared"
            }
        )
        self.addPod("a", sharing: "shared")
        try self.allocate("shared", for: "a")
        self.addPod("b", sharing: "shared", on: "n1")
        #expect(self.claims.first?.status.reservedFor.map(\.name) == ["a", "b"])
        self.simulation.remove(CoreV1.Pod.resource, Self.key("a"))
        self.simulation.settle()
        #expect(self.claims.first?.status.reservedFor.map(\.name) == ["b"])
        #expect(self.claims.first?.status.allocation != nil)
        self.simulation.remove(CoreV1.Pod.resource, Self.key("b"))
        self.simulation.settle()
        #expect(self.claims.map { $0.status.allocation == nil && $0.status.reservedFor.isEmpty } == [true])

        self.addPod("c", sharing: "shared")
        try self.allocate("shared", for: "c")
        self.simulation.delete(Claim.resource, Self.key("shared"))
        self.simulation.settle()
        #expect(self.claims.count == 1)
        self.simulation.remove(CoreV1.Pod.resource, Self.key("c"))
        self.simulation.settle()
        #expect(self.claims.isEmpty)
    }
}
