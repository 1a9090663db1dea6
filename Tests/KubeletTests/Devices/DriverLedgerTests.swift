import Core
import KubernetesAPI
import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// The coming and going of DRA drivers, and the health of devices.
struct DriverLedgerTests {
    private let start = Instant(nanosecondsSinceEpoch: 0)

    @Test func slicesGoOnlyWhenNoInstanceHasAnsweredForAWhile() {
        let instances = ["old", "new"].map { DriverLedger.Instance(driver: "d", socket: $0, version: "v1") }
        var ledger = DriverLedger()
        for instance in instances { ledger.add(instance) }
        #expect(ledger.instance(of: "d")?.socket == "new")
        ledger.lost(instances[1], now: self.start)
        #expect(ledger.instance(of: "d")?.socket == "old" && ledger.nextDeadline == nil)
        ledger.remove("d", socket: "old", now: self.start)
        ledger.lost(instances[1], now: self.start + .seconds(20))
        #expect(ledger.departed(by: self.start + .seconds(29)).isEmpty)
        #expect(ledger.departed(by: self.start + .seconds(30)) == ["d"])
        ledger.reached(instances[1])
        #expect(ledger.nextDeadline == nil)
    }

    @Test func reportsExpireAndFitIntoAStatus() {
        var ledger = DriverLedger()
        for (name, seconds) in [("brief", Int64(-1)), ("lasting", .max)] {
            var report = DRAHealthAPI.DeviceHealth {
                $0.device.deviceName = name
                $0.health = .unhealthy
            }
            report.healthCheckTimeoutSeconds = seconds
            report.message = String(repeating: "é", count: 600)
            ledger.report([report], of: "d", now: self.start)
        }
        #expect(ledger.health["d"]?["/brief"]?.message == String(repeating: "é", count: 510) + "...")
        ledger.expireReports(now: self.start + .seconds(30))
        #expect(ledger.health["d"]?.mapValues(\.health) == ["/lasting": .unhealthy])
    }

    @Test func devicePluginsReportHealthToo() {
        var ledger = DeviceLedger()
        let holder = DeviceLedger.Holder(uid: "u", container: "c")
        ledger.connect("d.io/gpu", DevicePluginAPI.DevicePluginOptions())
        ledger.report(
            ["Healthy", "Hot"].map { id in
                DevicePluginAPI.Device {
                    $0.id = id
                    $0.health = id
                }
            },
            of: "d.io/gpu"
        )
        ledger.assignments[holder] = ["d.io/gpu": DeviceLedger.Assignment(devices: ["Healthy", "Hot"])]
        #expect(ledger.health(of: holder).flatMap(\.resources).map(\.health) == [.healthy, .unhealthy])
    }
}
