import Foundation
import TestPaths
import Testing

/// The promises of the library products to the packages that depend on them.
struct LibraryTests {
    /// The targets and products of other packages that each library adds to the build of the one before it.
    private static let additions: KeyValuePairs<String, Set<String>> = [
        "KubernetesAPI": ["CDescriptors", "CMessages", "CProtobufC", "CYAML", "Core", "Documents", "Wire"],
        "KubernetesClient": [
            "CLinux", "CNGHTTP2", "CZlib", "Credentials", "HTTP2", "Linux", "Logs", "Streams", "Transport", "Crypto",
            "HashTreeCollections", "Logging", "NIOCore", "NIOHTTP1", "NIOPosix", "NIOSSL", "NIOTLS", "Certificates",
            "CryptoExtras", "SwiftASN1",
        ],
        "ControllerRuntime": ["ServiceLifecycle"],
        "ControllerTesting": [],
    ]

    @Test func librariesBringOnlyWhatTheyNeed() throws {
        let scratch = FileManager.default.temporaryDirectory.appending(path: "martlet-manifest-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: scratch) }
        let dump = try SourceTree.run(
            "sh",
            ["-c", "swift package --scratch-path \"$0\" dump-package 2>/dev/null", scratch.path]
        )
        let manifest = try JSONSerialization.jsonObject(with: Data(dump.output.utf8)) as? [String: Any]
        let targets = try #require(manifest?["targets"] as? [[String: Any]])
        func reached(from name: String) -> Set<String> {
            let target = targets.first { $0["name"] as? String == name } ?? [:]
            let dependencies = target["dependencies"] as? [[String: [Any]]] ?? []
            return Set(dependencies.compactMap { $0.values.first?.first as? String }.flatMap(reached) + [name])
        }
        var expected: Set<String> = []
        for (library, added) in Self.additions {
            expected.formUnion(added + [library])
            #expect(reached(from: library).symmetricDifference(expected) == [], "\(library)")
        }
        // The workaround for the optimizer is in all of Martlet's Swift code, however a user builds it.
        let swiftTargets = targets.filter { "\($0["settings"] ?? "")".contains("swiftLanguageMode") }
        try #require(swiftTargets.count > 50)
        #expect(swiftTargets.allSatisfy { "\($0["settings"] ?? "")".contains("-dse-memoryssa") })
    }

    /// The byte-wise operations in `Core/Text` would change how the strings of other packages compare.
    @Test func onlyLibrariesHavePublicDeclarations() {
        let exported = Self.additions.map(\.key) + ["Core", "Documents", "Wire"]
        let found = SourceTree.sources.filter { !exported.contains($0.target) || $0.path.contains("/Core/Text/") }
            .filter { file in
                file.code.contains { line in
                    line.text.contains("public ") && line.text.prefixMatch(of: /\s*(@\S+ )*public (?!import)/) != nil
                }
            }
        #expect(found.map(\.path) == [])
    }

    @Test func throwingPublicFunctionsDocumentTheirErrors() {
        let functions = SourceTree.sources.flatMap { file in
            file.lines.indices.filter { Self.beginsThrowingPublicFunction(file.lines[$0...]) }.map { (file, $0) }
        }
        #expect(functions.count > 70)
        let undocumented = functions.filter { file, index in
            let comment = file.lines[..<index].reversed().prefix { $0.contains(/^ *(\/\/\/|@\w+$)/) }
            return !comment.contains { $0.contains("- Throws:") }
        }
        #expect(undocumented.map { file, index in "\(file.path):\(index + 1)" } == [])
    }

    /// True if the lines begin with the declaration of a public function or initializer that throws.
    private static func beginsThrowingPublicFunction(_ lines: ArraySlice<String>) -> Bool {
        guard let first = lines.first, first.contains("public "),
            first.contains(/^ *(@\S+ )*public (\w+ )*(func |init[?(<])/)
        else { return false }
        // A `throws` within parentheses belongs to a closure parameter.
        var depth = 0
        var signature = ""
        for character in lines.joined() {
            if character == "{", depth == 0 { break }
            if character == "(" { depth += 1 }
            if depth == 0 { signature.append(character) }
            if character == ")" { depth -= 1 }
        }
        return signature.contains("throws")
    }

    @Test func samplesCompile() throws {
        let result = try SourceTree.run("Tests/Harness/library-docs.py", ["samples", Repository.build.path])
        #expect(result.status == 0, "\(result.output)")
    }
}
