import Foundation
import TestPaths
import Testing

/// Strings are compared and searched by their bytes (`Sources/Values/Core/README.md`).
struct ByteWiseTextTests {
    /// The beginnings of the mangled names of the standard library's operations that go by grapheme clusters or by
    /// canonical equivalence.
    private static let operations = [
        "$sSS2eeoi": "==", "$sSysE2eeoi": "==", "$sSysE2neoi": "!=", "$sSS2teoi": "switch", "$sSS1loi": "<",
        "$sSysE1loi": "<", "$sSS9hasPrefix": "hasPrefix", "$sSy9hasPrefix": "hasPrefix",
        "$sSysE9hasPrefix": "hasPrefix",
        "$sSS9hasSuffix": "hasSuffix", "$sSy9hasSuffix": "hasSuffix", "$sSysE9hasSuffix": "hasSuffix",
        "$sSy17_StringProcessing": "contains or split", "$sSS5countSivg": "count", "$sSS12makeIterator": "for-in",
        "$sSS5index5after": "index(after:)", "$sSs5index5after": "index(after:)", "$sSSySJ": "subscript",
        "$sSsySJ": "subscript", "$sSJSQsWP": "a search for a Character",
    ]

    /// These parse only their own arguments and our own declarations.
    private static let exempt = [
        "Signals", "martlet", "mctl", "containerd-shim-martlet-v1", "martlet-bench", "informer-bench",
        "protoc-gen-martlet",
    ]

    private static let files = SourceTree.sources.filter { !Self.exempt.contains($0.target) }

    /// For a module that make's debug build optimizes, it also writes an object file in which nothing is inlined.
    private static func objectFile(of file: SourceTree.File) -> String {
        let folder = "\(Repository.build.path)/\(file.target).build"
        let isOptimized = FileManager.default.fileExists(atPath: "\(folder)/unoptimized.o")
        return "\(folder)/\(isOptimized ? "unoptimized" : URL(filePath: file.path).lastPathComponent).o"
    }

    @Test func everyTargetSeesTheByteWiseOperations() {
        let exporting = Self.files.filter { $0.lines.contains("@_exported public import Core") }.map(\.target)
        #expect(Set(Self.files.map(\.target)).subtracting(exporting) == ["Core"])
    }

    /// Only the compiled code tells which overload an expression uses.
    @Test func noSourceUsesAGraphemeWiseOperation() throws {
        let objects = Set(Self.files.map(Self.objectFile)).sorted()
        let script = #"set -o pipefail; nm --undefined-only --no-sort --print-file-name "$@" | grep -F ' $sS'"#
        let symbols = try SourceTree.run("bash", ["-c", script, "bash"] + objects)
        try #require(symbols.status == 0, "\(symbols.output.suffix(500))")
        let lines = symbols.output.components(separatedBy: "\n")
        let found = lines.compactMap { line in
            Self.operations.first { line.contains($0.key) }.map { "\(line.prefix { $0 != ":" }): \($0.value)" }
        }
        #expect(lines.count > objects.count)
        #expect(found.isEmpty, "\(found.joined(separator: "\n"))")
    }

    /// Validation and Pod Security see text before anything has restricted it to ASCII.
    @Test func setsOfUnvalidatedTextKeepAllElements() {
        let folders = [
            "Sources/Values/APIRules/Validation/", "Sources/Components/APIServer/Admission/PodSecurity/",
        ]
        let found = Self.files.filter { folders.contains(where: $0.path.hasPrefix) }.flatMap { file in
            file.code.filter { $0.text.contains("Set<String>") }.map { "\(file.path):\($0.number)" }
        }
        #expect(found.isEmpty, "use `TextSet`:\n\(found.joined(separator: "\n"))")
    }
}
