import Foundation
import TestPaths
import Testing

/// The index of the scripts in `findings/`.
struct FindingsIndexTests {
    @Test func eachScriptHasExactlyOneRow() throws {
        let index = try String(contentsOfFile: Repository.path("findings/README.md"), encoding: .utf8)
        let rows = index.split(separator: "\n").filter { $0.hasPrefix("| ") && !$0.hasPrefix("| script |") }
        let listed = rows.map { String($0.prefixMatch(of: /\| \[.+?\]\((.+?)\) \|/)?.1 ?? $0) }
        let files = try FileManager.default.contentsOfDirectory(atPath: Repository.path("findings"))
        #expect(listed.sorted() == files.filter { $0 != "README.md" }.sorted())
    }
}
