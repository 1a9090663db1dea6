import ArgumentParser
import Foundation
import Testing

@testable import MartletCommands

/// The commands and links of the user guide.
struct GuideTests {
    /// A fenced block of a page. Those of `sh` are run, and `text` after one has lines that it must print.
    private struct Block {
        var language: String
        var lines: [String] = []
    }

    private static let root = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()
    private static let guide = "Sources/Guide.docc"
    /// The pages with blocks to run, in the order in which they build on each other.
    private static let tutorial = [
        "FirstApplication", "HelmAndKustomize", "History", "Storage", "Access", "AdmissionPolicies", "Backups",
    ]

    /// A cluster in the script's own directories, and the file that `docker save` would have written.
    private static let prelude = ShellScript.text("Guide/prelude")

    private static func pages() throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: Self.root.appending(path: Self.guide).path).sorted()
            .filter { $0.hasSuffix(".md") }.map { String($0.dropLast(".md".count)) }
    }

    private static func text(_ path: String) throws -> String {
        try String(contentsOf: Self.root.appending(path: path), encoding: .utf8)
    }

    private static func blocks(of page: String) throws -> [Block] {
        var (blocks, isInside) = ([Block](), false)
        for line in try Self.text("\(Self.guide)/\(page).md").components(separatedBy: "\n") {
            if line.hasPrefix("```") {
                if !isInside { blocks.append(Block(language: String(line.dropFirst(3)))) }
                isInside.toggle()
            } else if isInside {
                blocks[blocks.count - 1].lines.append(line)
            }
        }
        return blocks
    }

    @Test(.isolatedMachine) func theTutorialRunsAsItIsWritten() throws {
        var (script, expected) = (Self.prelude, [String: [String]]())
        for page in Self.tutorial {
            var name = page
            for (index, block) in try Self.blocks(of: page).enumerated() {
                if block.language == "text" { expected[name, default: []] += block.lines }
                guard block.language == "sh" else { continue }
                name = "\(page) \(index)"
                expected[name] = ["status 0"]
                let commands = block.lines.joined(separator: "\n")
                script += "echo '== \(name)'; (set -e\n\(commands)\n) < /dev/null; echo status $?\n"
            }
        }
        let output = try IsolatedMachine.run(script)
        for (name, lines) in expected {
            let printed = output[name]?.components(separatedBy: "\n") ?? []
            #expect(lines.allSatisfy(printed.contains), "\(name):\n\(output[name] ?? "\(output)")")
        }
    }

    @Test func allOtherCommandsOfMartletParse() throws {
        var count = 0
        for page in try Self.pages() {
            let blocks = try Self.blocks(of: page)
            #expect(Self.tutorial.contains(page) == blocks.contains { $0.language == "sh" }, "\(page)")
            for line in blocks.filter({ $0.language == "shell" }).flatMap(\.lines) {
                let words = line.components(separatedBy: " ").drop { $0 == "sudo" }
                guard words.first?.hasSuffix("martlet") == true else { continue }
                count += 1
                #expect(throws: Never.self, "\(page): \(line)") {
                    _ = try MartletCommand.parseAsRoot(Array(words.dropFirst()))
                }
            }
        }
        #expect(count > 10)
    }

    @Test func linksLeadToFilesAndEveryPageIsListed() throws {
        let pages = try Self.pages()
        let modules = try FileManager.default.subpathsOfDirectory(atPath: Self.root.appending(path: "Sources").path)
        let paths =
            ["README.md"] + ["CONTRIBUTING", "NEW-RELEASE", "SECURITY"].map { ".github/\($0).md" }
            + pages.map { "\(Self.guide)/\($0).md" }
            + modules.filter { $0.hasSuffix("/README.md") }.map { "Sources/\($0)" }
        for path in paths {
            let folder = Self.root.appending(path: path).deletingLastPathComponent()
            for link in ((try? Self.text(path)) ?? "").matches(of: /\]\(([^)#:]+\.md)[)#]/) {
                #expect(FileManager.default.fileExists(atPath: "\(folder.path)/\(link.1)"), "\(path): \(link.1)")
            }
        }
        let index = try Self.text("\(Self.guide)/Martlet.md")
        #expect(pages.filter { !index.contains("(\($0).md)") } == ["Martlet"])
        #expect(try Self.text("README.md").components(separatedBy: "\n").count <= 150)
    }
}
