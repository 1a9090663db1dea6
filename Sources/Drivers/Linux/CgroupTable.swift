/// A cgroup's file whose lines hold a name and a number, such as `memory.stat`.
///
/// Readers want a few of its many lines, for every container at every scrape, so it is searched and not parsed.
package struct CgroupTable: Sendable {
    private let text: String

    /// Reads the file. The table is empty if the path is nil or the file is missing. Blocks.
    package init(path: String?) { self.text = "\n" + (path.flatMap(Files.line) ?? "") }

    /// The number in the line of that name; nil if there is none.
    package subscript(name: String) -> UInt64? {
        guard let start = self.text.firstRange(of: "\n\(name) ")?.upperBound else { return nil }
        return UInt64(Substring(self.text.utf8[start...].prefix { $0 != UInt8(ascii: "\n") }))
    }
}
