import Foundation
import TestPaths
import Testing

/// The table of other projects' advisories, whose rows name the tests that guard Martlet.
struct AdvisoryTableTests {
    @Test func everyNamedTestExists() throws {
        func text(of path: some StringProtocol) throws -> String {
            try String(contentsOf: Repository.root.appending(path: path), encoding: .utf8)
        }
        let quotes = try text(of: "Sources/Guide.docc/Advisories.md").split(separator: "`")
        let references = quotes.filter { $0.hasPrefix("Tests/") }.map { $0.split(separator: ": ") }
        #expect(references.count > 30)
        for reference in references {
            let file = try text(of: reference[0])
            for name in reference.dropFirst() { #expect(file.contains("func \(name)("), "\(reference)") }
        }
    }
}
