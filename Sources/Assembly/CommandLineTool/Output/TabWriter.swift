/// Aligns text in columns as Go's text/tabwriter does, which kubectl prints with.
///
/// Cells end with a tab; the text after the last tab of a line belongs to no column. Lines that follow each other and
/// have a cell in a column share the column's width.
package struct TabWriter {
    package var widthMin: Int
    package var padding: Int
    /// True if columns never get narrower from one text to the next.
    package var remembersWidths = false

    /// The columns of `kubectl get`.
    package static let table = TabWriter(widthMin: 6, padding: 3, remembersWidths: true)
    /// The columns of `kubectl describe`.
    package static let description = TabWriter(widthMin: 0, padding: 2)

    private static let tab = UInt8(ascii: "\t")

    package func format(_ text: String) -> String {
        var widths: [Int] = []
        return self.format(text, remembering: &widths)
    }

    /// Aligns rows of cells, and ends each with a newline.
    func format(rows: [[String]]) -> String { self.format(rows.map { $0.joined(separator: "\t") + "\n" }.joined()) }

    /// - Parameter remembered: the column widths of earlier texts, which are updated with those of this one.
    package func format(_ text: String, remembering remembered: inout [Int]) -> String {
        let lines = text.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        // As in Go, a cell is as wide as it has code points, each of which has one byte that is no continuation.
        let lengths = lines.map { line in
            var lengths = [Int]()
            var length = 0
            for byte in line {
                if byte == Self.tab {
                    lengths.append(length)
                    length = 0
                } else if !UTF8.isContinuation(byte) {
                    length += 1
                }
            }
            return lengths
        }
        var widths = lines.map { _ in [Int]() }
        self.measure(lengths, range: lines.indices, column: 0, widths: &widths, remembered: &remembered)
        var result = [UInt8]()
        for (number, line) in lines.enumerated() {
            if number > 0 { result.append(UInt8(ascii: "\n")) }
            var column = 0
            for byte in line {
                if byte == Self.tab {
                    result += repeatElement(UInt8(ascii: " "), count: widths[number][column] - lengths[number][column])
                    column += 1
                } else {
                    result.append(byte)
                }
            }
        }
        return String(decoding: result, as: UTF8.self)
    }

    /// - Parameter lines: the lengths of each line's cells.
    private func measure(
        _ lines: [[Int]],
        range: Range<Int>,
        column: Int,
        widths: inout [[Int]],
        remembered: inout [Int]
    ) {
        if column == remembered.count { remembered.append(0) }
        var line = range.lowerBound
        while line < range.upperBound {
            guard column < lines[line].count else {
                line += 1
                continue
            }
            let start = line
            var width = self.widthMin
            while line < range.upperBound, column < lines[line].count {
                width = max(width, lines[line][column] + self.padding)
                line += 1
            }
            if self.remembersWidths {
                width = max(width, remembered[column])
                remembered[column] = width
            }
            for block in start..<line { widths[block].append(width) }
            self.measure(lines, range: start..<line, column: column + 1, widths: &widths, remembered: &remembered)
        }
    }
}
