/// Rows of text in columns.
package struct TextColumns {
    /// The cells, row by row. Rows may differ in length.
    package var rows: [[String]]
    /// The spaces between two columns.
    var gap: Int

    /// Makes a table whose columns are `gap` spaces apart.
    package init(rows: [[String]], gap: Int = 2) {
        self.rows = rows
        self.gap = gap
    }

    /// A time in its largest unit, as in `23h`.
    package static func age(_ seconds: Int64) -> String {
        let units: [(Int64, String)] = [(365 * 86_400, "y"), (86_400, "d"), (3600, "h"), (60, "m")]
        let (size, unit) = units.first { $0.0 <= seconds } ?? (1, "s")
        return "\(seconds / size)\(unit)"
    }

    /// The rows, each cell as wide as the widest of its column.
    package var lines: [String] {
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
