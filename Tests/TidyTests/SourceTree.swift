import Foundation
import TestPaths
import Testing

/// The repository's Swift files, read once.
enum SourceTree {
    struct File: Sendable {
        /// From the repository's root: `Sources/Values/Core/Instant.swift`.
        var path: String
        var lines: [String]

        /// The target the file belongs to: `Core`.
        var target: String {
            String(self.path.split(separator: "/").dropFirst(self.path.hasPrefix("Sources/") ? 2 : 1).first ?? "")
        }

        /// Each line's number and code, without what follows `//`.
        var code: [(number: Int, text: String)]

        /// The top-level types that other files can see.
        var types: [Substring] {
            self.lines.filter { !$0.hasPrefix(" ") && !$0.hasPrefix("/") }.compactMap { line in
                let words = SourceTree.words(in: line[...]).drop {
                    ["usableFromInline", "package", "public", "final", "indirect"].contains($0)
                }
                let isType = ["struct", "enum", "class", "actor", "protocol"].contains(words.first)
                return isType ? words.dropFirst().first : nil
            }
        }

        init(path: String, lines: [String]) {
            self.path = path
            self.lines = lines
            self.code = lines.enumerated().map { index, line in
                let comment = line.contains("//") ? line.range(of: "//") : nil
                return (index + 1, comment.map { String(line[..<$0.lowerBound]) } ?? line)
            }
        }
    }

    static let sources = Self.files(under: "Sources").filter { !$0.path.hasPrefix("Sources/Examples/") }
    /// These are written as users of the libraries would write them, so that most rules do not apply.
    static let examples = Self.files(under: "Sources/Examples")
    static let tests = Self.files(under: "Tests")

    /// The identifiers, keywords and numbers in a text.
    static func words(in text: Substring) -> [Substring] {
        text.utf8.split { !Self.isOfName($0) }.map { Substring($0) }
    }

    static func isOfName(_ byte: UInt8) -> Bool { isalnum(Int32(byte)) != 0 || byte == UInt8(ascii: "_") }

    /// Returns the places in a target that name a type of a later folder. Each of its files must be in one of them.
    static func upwardReferences(in target: String, folders: [String]) throws -> [String] {
        let sources = Self.sources.filter { $0.path.hasPrefix(target + "/") && !$0.path.hasSuffix("/Exports.swift") }
        try #require(!sources.isEmpty)
        let files = try sources.map { file in
            let rank = folders.firstIndex { file.path.hasPrefix("\(target)/\($0)/") }
            return (file: file, rank: try #require(rank, "\(file.path)"))
        }
        let ranks = Dictionary(files.flatMap { file, rank in file.types.map { ($0, rank) } }, uniquingKeysWith: max)
        return files.flatMap { file, rank in
            file.code.flatMap { number, text in
                Self.words(in: text[...]).filter { ranks[$0, default: 0] > rank && text[..<$0.startIndex].last != "." }
                    .map { "\(file.path):\(number): \($0)" }
            }
        }
    }

    /// Runs a program in the root of the repository, and returns what it wrote to both of its outputs.
    static func run(_ program: String, _ arguments: [String]) throws -> (status: Int32, output: String) {
        let process = Process()
        let pipe = Pipe()
        process.executableURL = URL(filePath: "/usr/bin/env")
        process.arguments = [program] + arguments
        process.currentDirectoryURL = Repository.root
        process.standardOutput = pipe
        process.standardError = pipe
        try process.run()
        let output = pipe.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        return (process.terminationStatus, String(decoding: output, as: UTF8.self))
    }

    private static func files(under folder: String) -> [File] {
        let base = Repository.root.appending(path: folder)
        let paths = FileManager.default.enumerator(atPath: base.path)?.compactMap { $0 as? String } ?? []
        return paths.filter { $0.hasSuffix(".swift") }.sorted().compactMap { path in
            // Generated files count for no rule of size or words.
            guard !path.contains("Generated/") else { return nil }
            let text = try? String(contentsOf: base.appending(path: path), encoding: .utf8)
            return text.map { text in
                let lines = text.components(separatedBy: "\n")
                return File(path: "\(folder)/\(path)", lines: lines)
            }
        }
    }
}
