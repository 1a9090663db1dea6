/// The lines of `top`, in columns.
struct UsageTable {
    private var lines = ""

    mutating func add(_ cells: [String]) {
        self.lines += cells.map { $0 + "\t" }.joined() + "\n"
    }

    var text: String { TabWriter.table.format(self.lines) }
}
