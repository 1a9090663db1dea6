import Testing

/// Rules for names, labels and the first words of documentation.
struct NamingTests {
    /// Functions with three or more unlabelled parameters. The number may only fall.
    private static let bareFunctionsMax = 16
    private static let questionWords: Set<Substring> = [
        "What", "Who", "Whether", "Where", "When", "Which", "How", "Why",
    ]

    @Test func documentationOpensWithATerm() {
        let found = SourceTree.sources.flatMap { file in
            zip([""] + file.lines, file.lines).filter { above, line in
                let text = line.drop { $0 == " " }
                let opensComment = text.hasPrefix("///") && !above.drop { $0 == " " }.hasPrefix("///")
                let isHelp = ["help:", "@Option(help:", "@Flag(help:", "@Argument(help:"].contains(
                    where: text.hasPrefix
                )
                guard opensComment || isHelp else { return false }
                return SourceTree.words(in: text.drop { $0 != " " }).first.map(Self.questionWords.contains) == true
            }.map { "\(file.path): \($1)" }
        }
        #expect(found.isEmpty, "say what it is called:\n\(found.joined(separator: "\n"))")
    }

    @Test func oneNameIsOneType() {
        let types = SourceTree.sources.flatMap { file in file.types.map { ($0, [file.path]) } }
        let shared = Dictionary(types, uniquingKeysWith: +).filter { $0.value.count > 1 }
        #expect(shared.isEmpty)
    }

    @Test func argumentsAreLabelled() {
        let found = SourceTree.sources.flatMap { file in
            Self.bareParameterCounts(file.code.map(\.text).joined(separator: " ")).filter { $0 >= 3 }.map { _ in
                file.path
            }
        }
        #expect(found.count == Self.bareFunctionsMax, "\(found.joined(separator: "\n"))")
    }

    @Test func bareParametersAreCounted() {
        let code = "func f<T>(_ a: T, b: (_ c: Int) -> Int = { _ in 1 }, _ d: Int) { g(1) { _ in } } init?(_ e: Int)"
        #expect(Self.bareParameterCounts(code) == [2, 1])
    }

    /// The number of unlabelled parameters of each function and initializer in the code.
    private static func bareParameterCounts(_ code: String) -> [Int] {
        var counts: [Int] = []
        var word: [UInt8] = []
        var followsUnderscore = false
        // Nil outside of a signature.
        var depth: Int?
        for byte in code.utf8 {
            guard !SourceTree.isOfName(byte), byte != UInt8(ascii: ".") else {
                word.append(byte)
                continue
            }
            if word.count == 4, ["func", "init"].contains(String(decoding: word, as: UTF8.self)) {
                counts.append(0)
                depth = 0
            }
            if depth == 1, followsUnderscore, byte == UInt8(ascii: ":") { counts[counts.count - 1] += 1 }
            followsUnderscore = word.count == 1 && word[0] == UInt8(ascii: "_")
            if byte == UInt8(ascii: "(") { depth? += 1 }
            if byte == UInt8(ascii: ")") { depth = depth.flatMap { $0 > 1 ? $0 - 1 : nil } }
            if !word.isEmpty { word.removeAll(keepingCapacity: true) }
        }
        return counts
    }
}
