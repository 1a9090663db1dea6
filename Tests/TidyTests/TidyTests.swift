import Foundation
import TestPaths
import Testing

/// The style rules that a program can hold.
struct TidyTests {
    /// Words that no source may hold, with the first and last layer of the ban.
    private static let bannedWords: [(word: String, layers: ClosedRange<Int>)] = [
        ("print(", 1...5), ("try!", 1...7), (" as!", 1...7), ("fatalError(", 1...7), ("Date()", 1...7),
        ("Task.sleep", 1...5),
        // It starts a thread for each core, beside those of `TransportLoops`.
        ("MultiThreadedEventLoopGroup.singleton", 1...7),
        // These need ICU, which tests link and the programs do not.
        ("TimeZone(", 1...7), ("Locale(", 1...7), ("Calendar(", 1...7),
    ]

    /// Real sleeps in tests: where elapsed time is the subject, or paces a load. The number may only fall.
    private static let sleepsMax = 14

    @Test func filesAreFound() {
        #expect(SourceTree.sources.contains { $0.path == "Sources/Values/Core/Instant.swift" })
        #expect(SourceTree.tests.contains { $0.path == "Tests/TidyTests/TidyTests.swift" })
    }

    @Test func eachTargetLiesInTheFolderOfItsLayer() throws {
        func entries(of folder: String) throws -> Set<String> {
            Set(try FileManager.default.contentsOfDirectory(atPath: Repository.path(folder)))
        }
        let others = ["Examples", "Guide.docc", "Packaging", "README.md"]
        #expect(try entries(of: "Sources") == Set(ModuleMap.folders + others))
        for (folder, targets) in zip(ModuleMap.folders, ModuleMap.layers) {
            // The messages lie in Generated/.
            #expect(try entries(of: "Sources/\(folder)") == Set(targets).subtracting(["CMessages", "CRPCMessages"]))
        }
    }

    @Test func eachLibraryHasAReadme() {
        let readmes = zip(ModuleMap.folders, ModuleMap.layers).dropFirst().dropLast().flatMap { folder, targets in
            targets.map { "Sources/\(folder)/\($0)/README.md" }
        }
        #expect(readmes.filter { !FileManager.default.fileExists(atPath: Repository.path($0)) } == [])
    }

    @Test func allLuaScriptsAreCompiledIn() throws {
        let files = try FileManager.default.contentsOfDirectory(
            atPath: Repository.path("Sources/Components/Ingress/Lua")
        )
        let table = try String(contentsOfFile: Repository.path("Sources/C/CEmbedded/ingress.c"), encoding: .utf8)
        let listed = table.matches(of: /martlet_(\w+)_lua .*\n#embed ".*?\/Lua\/\1\.lua"/).map { "\($0.1).lua" }
        #expect(listed == files.sorted())
    }

    @Test func importsPointDown() {
        let violations = SourceTree.sources.flatMap { file in
            file.code.compactMap { number, text -> String? in
                guard let module = Self.importedModule(text) else { return nil }
                return ModuleMap.violation(importing: module, in: file.target).map { "\(file.path):\(number): \($0)" }
            }
        }
        #expect(violations.isEmpty, "\(violations.joined(separator: "\n"))")
    }

    /// A dependency that nobody imports makes its target wait for it, and be built anew whenever it changes. An import
    /// that is not declared goes unnoticed when it changes.
    @Test func declaredDependenciesAreImported() throws {
        let manifest = try Self.manifest()
        let products = manifest.matches(of: /let (\w+) = Target\.Dependency\.product\(name: "(\w+)"/)
        let targets = Self.declaredDependencies(in: manifest)
        try #require(targets["Wire"]?.contains("Core") == true)
        let files = Dictionary(grouping: SourceTree.sources + SourceTree.tests, by: \.target)
        for (target, dependencies) in targets {
            let lines = files[target, default: []].flatMap(\.code)
            let imported = Set(lines.compactMap { Self.importedModule($0.text) })
            let declared = dependencies.map { name in products.first { $0.1 == name }.map { String($0.2) } ?? name }
            #expect(declared.filter { !imported.contains($0) } == [], "\(target)")
            guard ModuleMap.places[target]?.layer == 6 else { continue }
            #expect(imported.intersection(ModuleMap.places.keys).subtracting(declared) == [], "\(target)")
        }
    }

    /// A change to a validation rule recompiles only the targets that apply such rules.
    @Test func independentTargetsStayIndependent() throws {
        let declared = Self.declaredDependencies(in: try Self.manifest())
        func dependencies(of target: String) -> Set<String> {
            var found: Set<String> = []
            var pending = Array(declared[target, default: []])
            while let next = pending.popLast() {
                if found.insert(next).inserted { pending += declared[next, default: []] }
            }
            return found
        }
        try #require(dependencies(of: "Store").contains("HTTP2"), "indirect dependencies are found")
        for (target, banned) in ModuleMap.independence {
            let lines = SourceTree.sources.filter { $0.target == target }.flatMap(\.code)
            let imported = lines.compactMap { Self.importedModule($0.text) }
            #expect(dependencies(of: target).union(imported).intersection(banned) == [], "\(target)")
        }
    }

    @Test func violationsAreFound() {
        #expect(ModuleMap.violation(importing: "Store", in: "Raft") != nil)
        #expect(ModuleMap.violation(importing: "Kubelet", in: "Runtime") != nil)
        #expect(ModuleMap.violation(importing: "Raft", in: "HTTP2") != nil)
        #expect(ModuleMap.violation(importing: "Foundation", in: "Wire") != nil)
        #expect(ModuleMap.violation(importing: "Foundation", in: "Node") != nil)
        #expect(ModuleMap.violation(importing: "FoundationEssentials", in: "Node") == nil)
        #expect(ModuleMap.violation(importing: "MartletCommands", in: "Node") != nil)
        #expect(ModuleMap.violation(importing: "NIOCore", in: "Shim") != nil)
        #expect(ModuleMap.violation(importing: "Core", in: "Raft") == nil)
        #expect(ModuleMap.violation(importing: "Wire", in: "KubernetesAPI") == nil)
        #expect(ModuleMap.violation(importing: "NIOCore", in: "HTTP2") == nil)
    }

    @Test func filesAndLinesAreShort() {
        let all = SourceTree.sources + SourceTree.examples + SourceTree.tests
        let files = all.filter { $0.lines.count > 1000 }.map { "\($0.path): \($0.lines.count) lines" }
        #expect(files.isEmpty, "\(files.joined(separator: "\n"))")
        let lines = all.flatMap { file in
            file.lines.enumerated().filter { $0.element.count > 120 }.map { "\(file.path):\($0.offset + 1)" }
        }
        #expect(lines.isEmpty, "longer than 120 columns:\n\(lines.joined(separator: "\n"))")
    }

    @Test func bannedWordsAreAbsent() {
        let found = SourceTree.sources.flatMap { file in
            let layer = ModuleMap.places[file.target]?.layer ?? 0
            let banned = Self.bannedWords.filter { $0.layers.contains(layer) }.map(\.word)
            return file.code.flatMap { number, text in
                banned.filter { Self.contains(text, word: $0) }.map { "\(file.path):\(number): \($0)" }
            }
        }
        #expect(found.isEmpty, "\(found.joined(separator: "\n"))")
    }

    /// Benchmarks keep their stopwatches: they measure real time by nature.
    @Test func timeAboveTheDriversGoesThroughTheClockPort() {
        let files = SourceTree.sources.filter { file in
            (ModuleMap.places[file.target]?.layer ?? 0) > 3 && file.target != "Benchmarks"
        }
        let found = files.flatMap { file in
            file.code.compactMap { number, text in
                text.contains("ContinuousClock") || text.contains("Task.sleep") ? "\(file.path):\(number)" : nil
            }
        }
        #expect(found.isEmpty, "use the component's `WallClock`:\n\(found.joined(separator: "\n"))")
    }

    @Test func testsWaitForConditions() {
        let sleeps = ["Task.sleep(", "Thread.sleep(", "Clock().sleep(", "usleep("]
        let found = SourceTree.tests.filter { $0.target != "TidyTests" }.flatMap { file in
            file.code.filter { line in sleeps.contains { line.text.contains($0) } }.map { "\(file.path):\($0.number)" }
        }
        #expect(found.count == Self.sleepsMax, "use `eventually` or a manual clock:\n\(found.joined(separator: "\n"))")
    }

    /// A module from the compilers' cache has the path of the clone that built it.
    @Test func noFileIsFoundByThePathOfItsSource() {
        let literal = "#file" + "Path"
        let all = SourceTree.sources + SourceTree.tests
        let found = all.filter { file in file.code.contains { $0.text.contains(literal) } }.map(\.path)
        #expect(found == [], "use `Repository`")
    }

    @Test func nothingIsLeftToFix() {
        let word = "FIX" + "ME"
        let found = (SourceTree.sources + SourceTree.tests).flatMap { file in
            file.lines.enumerated().filter { $0.element.contains(word) }.map { "\(file.path):\($0.offset + 1)" }
        }
        #expect(found.isEmpty, "\(found.joined(separator: "\n"))")
    }

    @Test func uncheckedSendabilityIsExplained() {
        let found = SourceTree.sources.flatMap { file in
            file.code.compactMap { number, text -> String? in
                guard text.contains("@unchecked Sendable") || text.contains("nonisolated(unsafe)") else { return nil }
                let above = file.lines[max(0, number - 5)..<number]
                return above.contains { $0.contains("// SAFETY:") } ? nil : "\(file.path):\(number)"
            }
        }
        #expect(found.isEmpty, "no `// SAFETY:` line above:\n\(found.joined(separator: "\n"))")
    }

    private static func manifest() throws -> String {
        try String(contentsOf: Repository.root.appending(path: "Package.swift"), encoding: .utf8)
    }

    /// The direct dependencies of each target. Products of other packages have the names of the manifest's constants.
    private static func declaredDependencies(in manifest: String) -> [String: [String]] {
        let targets = manifest.matches(of: /(?:library|program|tests)\(\s*(?:\.\w+,\s*)?"([\w-]+)",\s*\[([^\]]*)\]/)
        return Dictionary(
            uniqueKeysWithValues: targets.map { (String($0.1), SourceTree.words(in: $0.2).map { String($0) }) }
        )
    }

    /// The module that a line imports: `package import Core` gives `Core`.
    private static func importedModule(_ line: String) -> String? {
        guard line.contains("import ") else { return nil }
        let words = line.split(separator: " ")
        guard let index = words.firstIndex(of: "import"), index <= 2, index + 1 < words.count else { return nil }
        let isImport = words[..<index].allSatisfy {
            ["package", "internal", "public", "private", "fileprivate", "@testable", "@preconcurrency", "@_exported"]
                .contains($0)
        }
        guard isImport else { return nil }
        // `import struct Foundation.Data` names a kind first and a member after the dot.
        let kinds: Set<Substring> = ["struct", "class", "enum", "protocol", "func", "var", "let", "typealias"]
        let name = kinds.contains(words[index + 1]) && index + 2 < words.count ? words[index + 2] : words[index + 1]
        return String(name.prefix { $0 != "." })
    }

    /// Whether `word` stands in `text` other than as the end of a longer name (`blueprint(` is no `print(`).
    private static func contains(_ text: String, word: String) -> Bool {
        guard text.contains(word) else { return false }
        var rest = Substring(text)
        while let range = rest.firstRange(of: word) {
            let before = range.lowerBound == text.startIndex ? nil : text[text.index(before: range.lowerBound)]
            let isWhole = word.hasPrefix(" ") || !(before.map { $0.isLetter || $0.isNumber || $0 == "_" } ?? false)
            if isWhole { return true }
            rest = rest[range.upperBound...]
        }
        return false
    }
}
