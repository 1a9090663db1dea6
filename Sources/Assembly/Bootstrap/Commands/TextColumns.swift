/// Rows of text in columns.
struct TextColumns {
    var rows: [[String]]
    /// The spaces between two columns.
    var gap = 2

    /// A time in its largest unit, as in `23h`.
    static func age(_ seconds: Int64) -> String {
        let units: [(Int64, String)] = [(365 * 86_400, "y"), (86_400, "d"), (3600, "h"), (60, "m")]
        let (size, unit) = units.first { $0.0 <= seconds } ?? (1, "s")
        return "\(seconds / size)\(unit)"
    }

    /// The rows, each cell as wide as the widest of its column.
    var lines: [String] {
        let columns = self.rows.map(\.count).max() ?? 0
        let widths = (0..<columns).map { column in
            self.rows.map { column < $0.count ? $0[column].count : 0 }.max() ?? 0
        }
        let gap = String(repeating: " ", count: self.gap)
        return self.rows.map { row in
            let cells = zip(row, widths).map { cell, width in cell + String(repeating: " ", count: width - cell.count) }
            return String(cells.joined(separator: gap).reversed().drop { $0 == " " }.reversed())
        }
    }
}
