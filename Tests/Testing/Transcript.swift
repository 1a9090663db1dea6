internal import Foundation
import TestPaths

/// A text file that drives a state machine and records its answers:
///
///     # Why this step is taken.
///     > campaign 1
///     1 becomes candidate at term 2
///
/// A line that starts with `> ` is a command; the lines up to the next command, comment or empty line are its output.
/// With `REWRITE=1` in the environment the file takes the output that is seen, and its diff is there to be reviewed.
package struct Transcript: Sendable, CustomStringConvertible {
    /// One command: its name, then words and `key=value` options in any order. Double quotes keep spaces in a word.
    package struct Command: Sendable {
        package let name: String
        package private(set) var words: [String] = []
        package private(set) var options: [String: String] = [:]

        /// Parses a line without its prompt.
        package init(_ line: Substring) {
            let tokens = line.matches(of: /(?:[^ "]|"[^"]*")+/).map(\.output)
            self.name = String(tokens.first ?? "")
            for token in tokens.dropFirst() {
                if let option = token.wholeMatch(of: /([^="]+)=(.*)/) {
                    self.options[String(option.1)] = String(option.2.filter { $0 != "\"" })
                } else {
                    self.words.append(String(token.filter { $0 != "\"" }))
                }
            }
        }

        /// The word at `index`; throws when it is missing or no `T`.
        package func word<T: LosslessStringConvertible>(_ index: Int, as type: T.Type = String.self) throws -> T {
            guard self.words.indices.contains(index), let value = T(self.words[index]) else {
                throw Failure("word \(index) of \(self.name) must be a \(type)")
            }
            return value
        }

        /// The value of an option, nil when it is not given; throws when it is no `T`.
        package func option<T: LosslessStringConvertible>(_ key: String, as type: T.Type = String.self) throws -> T? {
            guard let text = self.options[key] else { return nil }
            guard let value = T(text) else { throw Failure("\(key) of \(self.name) must be a \(type)") }
            return value
        }
    }

    /// A command that cannot be understood, or whose output is not the recorded one.
    package struct Failure: Error, CustomStringConvertible {
        package let description: String

        package init(_ description: String) { self.description = description }
    }

    private let file: URL

    package var description: String { self.file.lastPathComponent }

    /// The `.txt` files of `folder` in the caller's target; throws when there is none.
    package static func all(in folder: String = "Transcripts", of fileID: String = #fileID) throws -> [Self] {
        let target = fileID.components(separatedBy: "/")[0]
        let folder = Repository.root.appending(path: "Tests/\(target)/\(folder)")
        let names = try FileManager.default.contentsOfDirectory(atPath: folder.path).filter { $0.hasSuffix(".txt") }
        guard !names.isEmpty else { throw Failure("no transcripts in \(folder.path)") }
        return names.sorted().map { Self(file: folder.appending(path: $0)) }
    }

    /// Hands each command to `execute`, which returns its lines of output.
    /// - Throws: `Failure` with file and line at the first command that throws or answers otherwise than recorded.
    package func play(_ execute: (Command) async throws -> [String]) async throws {
        let rewrites = ProcessInfo.processInfo.environment["REWRITE"] != nil
        var rest = try String(contentsOf: self.file, encoding: .utf8).components(separatedBy: "\n")[...]
        var seen: [String] = []
        while let line = rest.popFirst() {
            seen.append(line)
            let place = "\(self):\(rest.startIndex): \(line)"
            guard !Self.isOutput(line) else { throw Failure("\(place): output without a command") }
            guard line.hasPrefix("> ") else { continue }
            let recorded = Array(rest.prefix(while: Self.isOutput))
            rest.removeFirst(recorded.count)
            let output: [String]
            do { output = try await execute(Command(line.dropFirst(2))) } catch { throw Failure("\(place): \(error)") }
            guard rewrites || output == recorded else {
                throw Failure(([place] + recorded.map { "- \($0)" } + output.map { "+ \($0)" }).joined(separator: "\n"))
            }
            seen += output
        }
        if rewrites { try seen.joined(separator: "\n").write(to: self.file, atomically: true, encoding: .utf8) }
    }

    private static func isOutput(_ line: String) -> Bool {
        !line.isEmpty && !line.hasPrefix("#") && !line.hasPrefix("> ")
    }
}
