import Testing

@testable import Benchmarks
@testable import Reporting

/// When `make bench NAME=soak` says that a cluster has not held.
struct VitalSignsTests {
    private static let good: VitalSignsReport = {
        var report = VitalSignsReport()
        report.livez = Samples(Array(repeating: .milliseconds(5), count: 99) + [.seconds(3)])
        report.renewals = Samples([.seconds(30), .seconds(31)])
        report.leases = 1
        report.probes = .init(all: 100, failed: 0, undecided: 1)
        return report
    }()

    @Test func oneSlowAnswerInAHundredIsAllowed() {
        #expect(Self.good.failures == [])
        var report = Self.good
        report.livez.append(.seconds(2))
        #expect(report.failures == ["livez did not answer within 1000.0 ms"])
    }

    @Test func everySignCounts() {
        var report = Self.good
        report.unanswered = 1
        report.renewals.append(.seconds(36))
        report.probes.failed = 1
        #expect(report.failures.count == 3)
        #expect(VitalSignsReport().failures.count == 2, "what was not seen has not held")
    }

    @Test func tablesAreAligned() {
        let table = TextColumns(rows: [["", "this build"], ["livez", "5 ms"], ["leases, late", "0", "3"]])
        #expect(table.lines == ["              this build", "livez         5 ms", "leases, late  0           3"])
    }

    @Test func memoryMustLevelOffAndComeBack() {
        func failures(atRest: Int, _ busy: (_ minute: Int) -> Int) -> [String] {
            let readings = (1...120).map { busy($0) << 20 }
            return SoakMemory(idleBytes: 30 << 20, busyBytes: readings, restedBytes: atRest << 20).failures
        }
        #expect(failures(atRest: 45) { $0 == 120 ? 200 : 30 + min($0, 40) } == [])
        #expect(failures(atRest: 45) { 60 + $0 / 30 } == ["memory is still growing"])
        #expect(failures(atRest: 46) { _ in 60 } == ["memory has not come back"])
    }
}
