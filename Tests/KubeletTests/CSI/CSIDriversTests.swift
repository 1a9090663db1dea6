import Core
import KubernetesAPI
import Logging
import RPCMessages
import Testing
import Wire

@testable import Kubelet

struct CSIDriversTests {
    @Test func aDriverThatHasNotRegisteredGetsNoSeriesOfItsOwn() {
        let drivers = CSIDrivers(root: "/none", clock: SystemWallClock(), logger: Logger(label: "test")) { _, _ in }
        #expect(drivers.metricName(of: "made-up.example") == "kubernetes.io/csi")
    }

    @Test(arguments: ["node is full", "other"]) func onlyTheAttachmentLimitEndsAPod(failure: String) {
        var pod = SimulatedPod.withBrokenVolume(makePod("c").mounting("v"), "v", failure)
        pod.advance(by: .seconds(100))
        #expect(pod.status.phase == .pending)
        pod.advance(by: .seconds(30))
        #expect(pod.status.phase == (failure == "other" ? .pending : .failed))
        #expect(pod.status.reason == (failure == "other" ? "" : "VolumeAttachmentLimitExceeded"))
    }

    @Test func aDriverKeepsItsPlaceInTheCSINode() {
        var node = StorageV1.CSINode()
        for (name, count) in [("a", Int64(1)), ("b", 2), ("a", 3)] {
            node = CSINodeRecorder.noted(name, CSI.NodeGetInfoResponse { $0.maxVolumesPerNode = count }, on: node)
        }
        #expect(node.spec.drivers.map(\.allocatable?.count) == [3, 2])
    }
}
