import ArgumentParser
import Testing

@testable import Benchmarks

/// The way from the rounds of `make bench NAME=api` and `make bench NAME=node` to their tables.
struct ScoreboardTests {
    private func board(_ measure: String, _ values: [Contender: [Double]]) -> Scoreboard {
        var board = Scoreboard()
        for (contender, values) in values {
            board.add(values.map { Reading(measure: measure, value: $0) }, row: "get, 1 client", of: contender)
        }
        return board
    }

    @Test func mediansAndFailuresSurviveTheDataFile() {
        var board = self.board("CPU (ms)", [.kubernetes: [900, 10, 20], .martlet: [1, 3]])
        board.add([Reading(measure: Reading.failed)], row: "get, 1 client", of: .martlet)
        board.add([Reading(measure: Reading.unsupported)], row: "get, 1 client", of: .former)
        var copy = Scoreboard()
        copy.add(text: board.text)
        let expected = [
            ["", "", "kubernetes", "former", "martlet", "÷ kubernetes", "÷ former"],
            ["get, 1 client", "CPU (ms)", "20.0", "unsupported", "2.00 (a round failed)", "0.100", "-"],
        ]
        #expect(copy.table == expected)
        #expect(copy.failures == 1)
    }

    @Test func lossesToTheEarlierBuildAreMarked() {
        func ratio(_ measure: String, _ values: [Double]) -> String? {
            self.board(measure, [.former: [100], .martlet: values]).table.last?.last
        }
        #expect(ratio("p50", [104]) == "1.04")
        #expect(ratio("p50", [106]) == "1.06 worse")
        #expect(ratio("p50", [99, 110, 120]) == "1.10 worse?")
        #expect(ratio(Reading.rate, [110]) == "1.10")
        #expect(ratio(Reading.rate, [90]) == "0.900 worse")
    }

    @Test func roundsAlternateAndRowsAreChosenByName() throws {
        let options = try ComparisonOptions.parse(["--rows", "c,a"])
        #expect(options.turns(of: [1, 2, 3]).map(\.contender) == [1, 2, 3, 2, 3, 1, 3, 1, 2])
        #expect(try options.choose(from: ["a", "b", "c"]) { $0 } == ["a", "c"])
        #expect(throws: ValidationError.self) { try options.choose(from: ["a"]) { $0 } }
    }
}
