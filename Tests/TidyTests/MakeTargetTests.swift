import Foundation
import TestPaths
import Testing

/// The commands of make that documents, workflows, scripts and comments name.
struct MakeTargetTests {
    private static let targetsMax = 25
    /// The targets that take a `NAME` from a list.
    private static let groups = ["bench", "check", "compare", "stress"]

    /// The first word of each indented line that make prints for a target.
    private static func list(_ target: String) throws -> [String] {
        let output = try SourceTree.run("make", ["--no-print-directory", target, "NAME="]).output
        return output.matches(of: /\n  (?:make )?(\S+)/).map { String($0.1) }
    }

    /// The words of each command that follows a backtick, begins a line of a document, or is given to a workflow.
    private static func commands() throws -> [(place: String, words: [String])] {
        let searches = ["*": "`make [a-z][^`]*", "*.md": "^make [a-z][^#]*", "*.yml": " targets: .*"]
        let folders = [".github", "README.md", "Package.swift", "Sources", "Tests", "findings"]
        let found = try searches.map { files, pattern in
            try SourceTree.run("grep", ["-rnoI", "--include=\(files)", pattern] + folders).output
        }
        return found.joined().matches(of: /(\S+:\d+):(?:`?make| targets:) (.*)/).map { match in
            (String(match.1), match.2.matches(of: /(?:[^\s"]|"[^"]*")+/).map { String($0.0) })
        }
    }

    @Test func theListOfTargetsIsShort() throws {
        #expect((1...Self.targetsMax).contains(try Self.list("help").count))
    }

    @Test(arguments: Self.groups)
    func anUnknownNameFailsWithTheChoices(group: String) throws {
        let result = try SourceTree.run("make", [group, "NAME=unknown"])
        #expect(result.status == 2 && result.output.contains("These are the choices for make \(group)"))
    }

    @Test func everyCommandThatIsNamedExists() throws {
        let targets = try Self.list("help") + ["help"]
        let choices = Dictionary(uniqueKeysWithValues: try Self.groups.map { ($0, try Self.list($0)) })
        let commands = try Self.commands()
        #expect(commands.contains { $0.place.hasPrefix(".github/workflows/") && $0.words.contains("NAME=vm") })
        for (place, words) in commands {
            let names = words.filter { $0.hasPrefix("NAME=") }.flatMap { $0.matches(of: /[a-z][a-z0-9-]*/) }
            for goal in words.filter({ $0.wholeMatch(of: /[a-z][a-z0-9-]*/) != nil }) {
                #expect(targets.contains(goal), "\(place): make has no target \(goal)")
                let unknown = names.map { String($0.0) }.filter { choices[goal]?.contains($0) == false }
                #expect(unknown == [], "\(place): make \(goal) has no such NAME")
            }
        }
    }
}
