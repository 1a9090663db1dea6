import ArgumentParser
import Foundation
import TestPaths
import Testing

@testable import MartletCommands

/// The commands and links of the user guide.
struct GuideTests {
    /// A fenced block of a page. The transcripts in `Transcripts/Guide` run those of `sh`.
    private struct Block {
        var language: String
        /// The heading of its section.
        var section: String
        var lines: [String] = []
    }

    private static let guide = "Sources/Guide.docc"

    private static func pages() throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: Repository.path(Self.guide)).sorted()
            .filter { $0.hasSuffix(".md") }.map { String($0.dropLast(".md".count)) }
    }

    private static func text(_ path: String) throws -> String {
        try String(contentsOf: Repository.root.appending(path: path), encoding: .utf8)
    }

    private static func blocks(of page: String) throws -> [Block] {
        var blocks = [Block]()
        var isInside = false
        var section = ""
        for line in try Self.text("\(Self.guide)/\(page).md").components(separatedBy: "\n") {
            if line.hasPrefix("```") {
                if !isInside { blocks.append(Block(language: String(line.dropFirst(3)), section: section)) }
                isInside.toggle()
            } else if isInside {
                blocks[blocks.count - 1].lines.append(line)
            } else if line.hasPrefix("## ") {
                section = String(line.dropFirst(3))
            }
        }
        return blocks
    }

    @Test func allOtherCommandsOfMartletParse() throws {
        let folder = "Tests/ClusterTests/Transcripts/Guide"
        let names = try FileManager.default.contentsOfDirectory(atPath: Repository.path(folder))
        let transcripts = try names.filter { $0.hasSuffix(".txt") }.map { try Self.text("\(folder)/\($0)") }.joined()
        var count = 0
        for page in try Self.pages() {
            let blocks = try Self.blocks(of: page)
            let unfollowed = blocks.filter { $0.language == "sh" }.map(\.section).filter { section in
                !["", " '\(section)'", " \"\(section)\""].contains { transcripts.contains("follow \(page)\($0)\n") }
            }
            #expect(unfollowed == [], "\(page)")
            for line in blocks.filter({ $0.language == "shell" }).flatMap(\.lines) {
                let command = line.firstMatch(of: /\$\((martlet [^)]*)\)/).map { String($0.1) } ?? line
                let words = command.components(separatedBy: " ").drop { $0 == "sudo" }
                guard words.first?.hasSuffix("martlet") == true else { continue }
                count += 1
                #expect(throws: Never.self, "\(page): \(line)") {
                    _ = try MartletCommand.parseAsRoot(ClusterChoice(Array(words.dropFirst())).words)
                }
            }
        }
        #expect(count > 0)
    }

    @Test func everyExampleIsTestedAndInTheGuide() throws {
        let folder = Repository.path("Sources/Examples")
        let names = try FileManager.default.contentsOfDirectory(atPath: folder).filter { !$0.contains(".") }
        let transcripts = try ["examples", "all-examples"].map {
            try Self.text("Tests/ClusterTests/Transcripts/Guide/\($0).txt")
        }
        let tested = transcripts.joined(separator: "\n").matches(of: /\n\$ example (\w+)/).map { String($0.1) }
        let guide = try Self.text("\(Self.guide)/Examples.md")
        #expect(Set(names) == Set(tested))
        #expect(names.filter { !guide.contains("`\($0)`") } == [])
    }

    @Test func linksLeadToFilesAndEveryPageIsListed() throws {
        let pages = try Self.pages()
        let modules = try FileManager.default.subpathsOfDirectory(atPath: Repository.path("Sources"))
        let paths =
            ["README.md", "Tests/README.md"] + ["CONTRIBUTING", "NEW-RELEASE", "SECURITY"].map { ".github/\($0).md" }
            + pages.map { "\(Self.guide)/\($0).md" }
            + modules.filter { $0.hasSuffix("README.md") }.map { "Sources/\($0)" }
        for path in paths {
            let folder = Repository.root.appending(path: path).deletingLastPathComponent()
            for link in ((try? Self.text(path)) ?? "").matches(of: /\]\(([^)#:]+\.md)[)#]/) {
                #expect(FileManager.default.fileExists(atPath: "\(folder.path)/\(link.1)"), "\(path): \(link.1)")
            }
        }
        let index = try Self.text("\(Self.guide)/Martlet.md")
        #expect(pages.filter { !index.contains("(\($0).md)") } == ["Martlet"])
        #expect(try Self.text("README.md").components(separatedBy: "\n").count <= 150)
        #expect(try Self.text(".github/CONTRIBUTING.md").split(whereSeparator: \.isWhitespace).count <= 600)
    }
}
