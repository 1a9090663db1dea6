/// The readings of all rounds of a comparison, and their medians.
struct ResultTable {
    private typealias Entry = (row: String, contender: Contender, reading: Reading)

    /// The factor by which a measure may be worse than that of the earlier build.
    private static let tolerance = 1.05

    private var entries: [Entry] = []

    var failures: Int { self.entries.count { $0.reading.measure == Reading.failed } }

    /// The data file, which `Tests/Benchmarks/charts.py` reads.
    var text: String {
        self.entries.reduce(into: "row\tcontender\tmeasure\tvalue\n") {
            $0 += "\($1.row)\t\($1.contender.rawValue)\t\($1.reading.measure)\t\($1.reading.value, decimals: 6)\n"
        }
    }

    mutating func add(_ readings: [Reading], row: String, of contender: Contender) {
        self.entries += readings.map { (row, contender, $0) }
    }

    /// Adds the readings of another table's `text`.
    mutating func add(text: String) {
        for line in text.split(separator: "\n") {
            let cells = line.split(separator: "\t").map(String.init)
            guard cells.count == 4, let value = Double(cells[3]) else { continue }
            self.add([Reading(measure: cells[2], value: value)], row: cells[0], of: Contender(rawValue: cells[1]))
        }
    }

    /// The cells of the medians, and of Martlet's ratio to each other contender. Rows with other peers get a section of
    /// their own, which begins with its titles.
    var sections: [[[String]]] {
        let present = Self.distinct(self.entries.map(\.contender))
        let columns = present.filter { $0 != .martlet && $0 != .former } + present.filter { $0 == .former }
        func others(in row: String) -> [Contender] {
            columns.filter { who in self.entries.contains { $0.row == row && $0.contender == who } }
        }
        let rows = Self.distinct(self.entries.map(\.row))
        return Self.distinct(rows.map(others)).map { peers in
            self.section(rows.filter { others(in: $0) == peers }, beside: peers)
        }
    }

    private func section(_ rows: [String], beside others: [Contender]) -> [[String]] {
        let names = others.map(\.rawValue)
        var lines: [[String]] = [[["", ""], names, ["martlet"], names.map { "÷ " + $0 }].flatMap(\.self)]
        for row in rows {
            let entries = self.entries.filter { $0.row == row }
            let measures = Self.distinct(entries.map(\.reading).filter(\.isNumber).map(\.measure))
            for measure in measures.isEmpty ? [""] : measures {
                lines.append([row, measure] + Self.cells(of: measure, in: entries, beside: others))
            }
        }
        return lines
    }

    /// Formats a number with about three significant digits.
    static func text(_ value: Double) -> String {
        "\(value, decimals: [100, 10, 1, 0.1].count { value < $0 })"
    }

    private static func cells(of measure: String, in entries: [Entry], beside others: [Contender]) -> [String] {
        func values(_ who: Contender) -> [Double] {
            entries.filter { $0.contender == who && $0.reading.measure == measure }.map(\.reading.value)
        }
        let medians = (others + [.martlet]).map { who -> String in
            let note = entries.first { $0.contender == who && !$0.reading.isNumber }?.reading.measure
            guard let median = Self.median(values(who)) else { return note ?? "-" }
            return Self.text(median) + (note.map { " (a round \($0))" } ?? "")
        }
        let ratios = others.map { who -> String in
            let ours = values(.martlet)
            let theirs = values(who)
            guard let own = Self.median(ours), let other = Self.median(theirs), other > 0 else { return "-" }
            func isWorse(_ own: Double, _ other: Double) -> Bool {
                (Reading.isRate(measure) ? other / own : own / other) > Self.tolerance
            }
            guard who == .former, isWorse(own, other) else { return Self.text(own / other) }
            let isClear = ours.allSatisfy { own in theirs.allSatisfy { isWorse(own, $0) } }
            return Self.text(own / other) + (isClear ? " worse" : " worse?")
        }
        return medians + ratios
    }

    private static func median(_ values: [Double]) -> Double? {
        let sorted = values.sorted()
        return sorted.isEmpty ? nil : (sorted[(sorted.count - 1) / 2] + sorted[sorted.count / 2]) / 2
    }

    private static func distinct<Value: Hashable>(_ values: [Value]) -> [Value] {
        var seen: Set<Value> = []
        return values.filter { seen.insert($0).inserted }
    }
}
