import ArgumentParser
import Testing

@testable import Benchmarks

/// The way from the rounds of a benchmark to its table.
struct ResultTableTests {
    private func results(_ measure: String, _ values: [Contender: [Double]]) -> ResultTable {
        var results = ResultTable()
        for (contender, values) in values {
            results.add(values.map { Reading(measure: measure, value: $0) }, row: "get, 1 client", of: contender)
        }
        return results
    }

    @Test func mediansAndFailuresSurviveTheDataFile() {
        var results = self.results("CPU (ms)", [.kubernetes: [900, 10, 20], .martlet: [1, 3]])
        results.add([Reading(measure: Reading.failed)], row: "get, 1 client", of: .martlet)
        results.add([Reading(measure: Reading.unsupported)], row: "get, 1 client", of: .former)
        var copy = ResultTable()
        copy.add(text: results.text)
        let expected = [
            ["", "", "kubernetes", "former", "martlet", "÷ kubernetes", "÷ former"],
            ["get, 1 client", "CPU (ms)", "20.0", "unsupported", "2.00 (a round failed)", "0.100", "-"],
        ]
        #expect(copy.sections == [expected])
        #expect(copy.failures == 1)
    }

    @Test func lossesToTheEarlierBuildAreMarked() {
        func ratio(_ measure: String, _ values: [Double]) -> String? {
            self.results(measure, [.former: [100], .martlet: values]).sections.last?.last?.last
        }
        #expect(ratio("p50", [104]) == "1.04")
        #expect(ratio("p50", [106]) == "1.06 worse")
        #expect(ratio("p50", [99, 110, 120]) == "1.10 worse?")
        #expect(ratio(Reading.rate, [110]) == "1.10")
        #expect(ratio(Reading.rate, [90]) == "0.900 worse")
        #expect(ratio("rate (MB/s)", [110]) == "1.10")
    }

    @Test func aScriptNamesItsOwnPeers() {
        var results = ResultTable()
        results.add(text: "DNS\tdnsmasq\tCPU\t4\nDNS\tmartlet\tCPU\t2\nwake\tmartlet\ttime\t3\n")
        let dns = [["", "", "dnsmasq", "martlet", "÷ dnsmasq"], ["DNS", "CPU", "4.00", "2.00", "0.500"]]
        let wake = [["", "", "martlet"], ["wake", "time", "3.00"]]
        #expect(results.sections == [dns, wake])
    }

    @Test func roundsAlternateAndRowsAreChosenByName() throws {
        let options = try ComparisonOptions.parse(["--rows", "c,a"])
        #expect(options.schedule(of: [1, 2, 3]).map(\.contender) == [1, 2, 3, 2, 3, 1, 3, 1, 2])
        #expect(try options.choose(from: ["a", "b", "c"]) { $0 } == ["a", "c"])
        #expect(throws: ValidationError.self) { try options.choose(from: ["a"]) { $0 } }
    }
}
