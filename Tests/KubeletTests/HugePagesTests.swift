import Core
import KubernetesAPI
import Linux
import Testing
import Wire

@testable import Kubelet

/// Memory in pages that are larger than others.
struct HugePagesTests {
    @Test func whatTheKernelSetsAsideIsAnnounced() throws {
        try Scratch.with { scratch in
            for (name, count) in [("hugepages-2048kB", "512\n"), ("hugepages-1048576kB", "0\n"), ("other", "3")] {
                try Files.makeDirectories("\(scratch)/\(name)")
                try Files.write(Array(count.utf8), to: "\(scratch)/\(name)/nr_hugepages")
            }
            var machine = MachineFacts()
            machine.memoryBytes = 4 << 30
            machine.hugePagesBytes = MachineFacts.hugePages(below: scratch)
            #expect(machine.hugePagesBytes == ["2Mi": 1 << 30, "1Gi": 0])
            let status = NodeStatusBuilder.healthy(
                .init(nodeName: "n", nodeIPs: ["10.0.0.1"], runtimeSocketPath: "/s"),
                machine: machine
            ).status(previous: CoreV1.NodeStatus(), now: .init(nanosecondsSinceEpoch: 0))
            #expect(status.capacity["hugepages-2Mi"]?.string == "1Gi")
            #expect(status.capacity["hugepages-1Gi"]?.string == "0")
            #expect(status.allocatable["memory"]?.string == "2972Mi")
        }
    }

    @Test(arguments: [
        ("hugepages-2Mi", "2MB"), ("hugepages-1Gi", "1GB"), ("hugepages-64Ki", "64KB"), ("memory", nil),
        ("hugepages-", nil), ("hugepages-x", nil),
    ]) func sizesAreNamedAsControlGroupsDo(_ resource: String, _ size: String?) {
        #expect(ContainerResources.hugePageSize(resource) == size)
    }

    @Test func containersAreHeldToTheirPages() {
        let container = CoreV1.Container {
            $0.resources.limits["hugepages-2Mi"] = Resource.Quantity(Quantity(4 << 20, format: .binarySI))
        }
        let resources = ContainerResources.make(container, in: makePod(), node: SimulatedPod.node)
        #expect(resources.hugepageLimits.map(\.pageSize) == ["2MB"])
        #expect(resources.hugepageLimits.map(\.limit) == [4 << 20])
    }

    @Test func volumesHavePagesThatThePodAsksFor() throws {
        var spec = makePod("c").spec
        func option(_ medium: String) throws -> String {
            try HugePagesMedium.mountOption(.init(rawValue: medium), of: spec)
        }
        let none = "medium HugePages: hugePages storage requested, but there is no resource request for huge pages"
        #expect(throws: OperationError(none)) { try option("HugePages") }
        spec.containers[0].resources.requests["hugepages-2Mi"] = Resource.Quantity { $0.string = "4Mi" }
        #expect(try option("HugePages") == "pagesize=2Mi")
        #expect(try option("HugePages-2Mi") == "pagesize=2Mi")
        #expect(throws: OperationError.self) { try option("HugePages-1Gi") }
        spec.containers[0].resources.requests["hugepages-1Gi"] = Resource.Quantity { $0.string = "1Gi" }
        #expect(try option("HugePages-1Gi") == "pagesize=1Gi")
        let several = "medium: HugePages can't be used if container requests multiple huge page sizes"
        #expect(throws: OperationError(several)) { try option("HugePages") }
    }
}
