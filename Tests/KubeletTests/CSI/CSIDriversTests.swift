import Core
import Logging
import Testing

@testable import Kubelet

struct CSIDriversTests {
    @Test func aDriverThatHasNotRegisteredGetsNoSeriesOfItsOwn() {
        let drivers = CSIDrivers(root: "/none", clock: SystemWallClock(), logger: Logger(label: "test")) { _, _ in }
        #expect(drivers.metricName(of: "made-up.example") == "kubernetes.io/csi")
    }
}
