import ControllerRuntime
import Documents
import KubernetesAPI
import KubernetesClient
import RPC
import Testing
import Wire

@testable import Controllers

/// What a claim of the local driver shows while it is expanded.
struct LocalVolumeResizerTests {
    private typealias Claim = CoreV1.PersistentVolumeClaim

    private static let key = ObjectKey(namespace: "default", name: "data")

    private var simulation = Simulation([VolumeBinderController(), LocalVolumeResizer()])

    /// Makes a bound claim of 1Gi.
    init() {
        let size = ["storage": Resource.Quantity { $0.string = "1Gi" }]
        self.simulation.create(
            CoreV1.Node {
                $0.metadata.name = "a"
                $0.metadata.labels = [LocalCSIDriver.nodeKey: "a"]
                $0.status.conditions = [
                    CoreV1.NodeCondition {
                        $0.type = "Ready"
                        $0.status = "True"
                    }
                ]
            }
        )
        self.simulation.create(
            CoreV1.PersistentVolume {
                $0.metadata.name = "pv"
                $0.spec.capacity = size
                $0.spec.nodeAffinity = LocalHandle.affinity(to: "a")
                $0.spec.persistentVolumeSource.csi = .init { $0.driver = LocalCSIDriver.name }
            }
        )
        self.simulation.create(
            Claim {
                $0.metadata.namespace = Self.key.namespace
                $0.metadata.name = Self.key.name
                $0.spec.resources.requests = size
            }
        )
        self.simulation.settle()
    }

    /// Returns the capacity, the allocated size, the state and the conditions that a request leads to.
    private mutating func request(_ size: String, answer code: GRPCCode) throws -> String {
        self.simulation.metrics["/api/v1/nodes/a/proxy/csi/ControllerExpandVolume"] = [
            "code": .integer(Int64(code.rawValue)), "message": "no", "response": "",
        ]
        self.simulation.change(Claim.self, Self.key) { $0.spec.resources.requests["storage"]?.string = size }
        self.simulation.settle()
        let status = try #require(self.simulation.world.get(Claim.self, Self.key)).status
        let sizes = [status.capacity, status.allocatedResources].compactMap { $0["storage"]?.string }
        return (sizes + status.allocatedResourceStatuses.values + status.conditions.map(\.type.rawValue))
            .joined(separator: " ")
    }

    @Test(arguments: [(GRPCCode.internal, "InProgress"), (.outOfRange, "Infeasible")])
    mutating func aFailedExpansionSaysWhyAndCanBeRetriedWithLess(code: GRPCCode, state: String) throws {
        #expect(
            try self.request("9Gi", answer: code) == "1Gi 9Gi ControllerResize\(state) Resizing ControllerResizeError"
        )
        let cause = "rpc error: code = \(code.name) desc = no"
        let message = self.simulation.world.get(Claim.self, Self.key)?.status.conditions.last?.message
        #expect(message == "failed to expand pvc with \(cause)")
        let event = "VolumeResizeFailed: resize volume \"pv\" by resizer \"\(LocalCSIDriver.name)\" failed: \(cause)"
        #expect(self.simulation.events.last == event)
        #expect(try self.request("2Gi", answer: .ok) == "2Gi 2Gi")
        #expect(self.simulation.events.last == "VolumeResizeSuccessful: Resize volume succeeded")
    }

    @Test mutating func anExpansionThatMayHaveHappenedIsFinishedFirst() throws {
        #expect(try self.request("9Gi", answer: .unavailable) == "1Gi 9Gi ControllerResizeInProgress Resizing")
        #expect(try self.request("2Gi", answer: .ok) == "9Gi 9Gi")
    }
}
