import Core
import Documents
import Linux
import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// Pressure stall information in the kubelet's stats.
struct PressureTests {
    @Test func itIsReportedOnlyWhereTheKernelKeepsIt() throws {
        try Scratch.with { root in
            let text =
                "some avg10=1.50 avg60=0.25 avg300=0.75 total=12\nfull avg10=0.50 avg60=0.00 avg300=0.00 total=3\n"
            try Files.write(Array(text.utf8), to: root + "/io.pressure")
            let details = CgroupDetails(
                group: "/",
                layout: CgroupLayout(mode: .unified, unified: root, controllers: [:])
            )
            #expect(Array(details.pressures.keys) == [.io])
            let psi = try #require(StatsFields.psi(details.pressures[.io]))
            #expect(psi["some"]?.text == #"{"total":12000,"avg10":1.5,"avg60":0.25,"avg300":0.75}"#)
            #expect(psi["full"]?["total"]?.integer == 3000)
        }
        let fields = StatsFields(now: Instant(nanosecondsSinceEpoch: 0))
        #expect(!fields.memory(CRI.MemoryUsage()).text.contains("psi"))
        let cpu = fields.cpu(CRI.CpuUsage { $0.psi.some.total = 7 }, rate: 0)
        #expect(cpu["psi"]?["some"]?["total"]?.integer == 7)
    }
}
