import Core
import KubernetesAPI
import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// The coming and going of DRA drivers, and the health of devices.
struct DriverTableTests {
    private let start = Instant(nanosecondsSinceEpoch: 0)

    @Test func slicesGoOnlyWhenNoInstanceHasAnsweredForAWhile() {
        let instances = ["old", "new"].map { DriverTable.Instance(driver: "d", socket: $0, version: "v1") }
        var table = DriverTable()
        for instance in instances { table.add(instance) }
        #expect(table.instance(of: "d")?.socket == "new")
        table.lost(instances[1], now: self.start)
        #expect(table.instance(of: "d")?.socket == "old" && table.nextDeadline == nil)
        table.remove("d", socket: "old", now: self.start)
        table.lost(instances[1], now: self.start + .seconds(20))
        #expect(table.departed(by: self.start + .seconds(29)).isEmpty)
        #expect(table.departed(by: self.start + .seconds(30)) == ["d"])
        table.reached(instances[1])
        #expect(table.nextDeadline == nil)
    }

    @Test func reportsExpireAndFitIntoAStatus() {
        var table = DriverTable()
        for (name, seconds) in [("brief", Int64(-1)), ("lasting", .max)] {
            var report = DRAHealthAPI.DeviceHealth {
                $0.device.deviceName = name
                $0.health = .unhealthy
            }
            report.healthCheckTimeoutSeconds = seconds
            report.message = String(repeating: "é", count: 600)
            table.report([report], of: "d", now: self.start)
        }
        #expect(table.health["d"]?["/brief"]?.message == String(repeating: "é", count: 510) + "...")
        table.expireReports(now: self.start + .seconds(30))
        #expect(table.health["d"]?.mapValues(\.health) == ["/lasting": .unhealthy])
    }

    @Test func devicePluginsReportHealthToo() {
        var table = DeviceTable()
        let holder = DeviceTable.Holder(uid: "u", container: "c")
        table.connect("d.io/gpu", DevicePluginAPI.DevicePluginOptions())
        table.report(
            ["Healthy", "Hot"].map { id in
                DevicePluginAPI.Device {
                    $0.id = id
                    $0.health = id
                }
            },
            of: "d.io/gpu"
        )
        table.assignments[holder] = ["d.io/gpu": DeviceTable.Assignment(devices: ["Healthy", "Hot"])]
        #expect(table.health(of: holder).flatMap(\.resources).map(\.health) == [.healthy, .unhealthy])
    }
}
