import Foundation
import Testing

/// Bans words from names for which the field has its own. Comments and string literals may use them.
struct RetiredWordsTests {
    /// The retired words, which may also take an "s", and what to use instead.
    private static let retired: KeyValuePairs<[String], String> = [
        ["refusal"]: "error, denial or rejection",
        ["fault", "faulty"]: "error, problem or violation",
        ["obstacle"]: "blocker",
        ["objection", "complaint"]: "error, violation or message",
        ["trial"]: "check, benchmark or canary; in Raft, pre-vote",
        ["ledger", "book", "board"]: "tracker, table or history",
        ["survey", "surveyed", "surveyor"]: "collector, inventory or snapshot",
        ["keeper"]: "reconciler or monitor",
        ["authorityPEM"]: "caPEM",
        ["remark"]: "note or warning",
        ["deputy", "deputies"]: "privileged helper",
        ["revive", "revived", "reviving", "reviver", "revival"]: "restore or recover",
        ["surroundings"]: "dependencies",
        ["inTurn", "nodeTurn"]: "withLock or round",
        ["mend", "mended", "mending"]: "fix or repair",
    ]

    /// The places in which a fault is one that a test injects.
    private static let injectors = [
        "Tests/NodeTests/FaultTests.swift",
        "Tests/RaftTests/",
        "Tests/StoreSimulationTests/",
        "Tests/StoreTests/Faults/",
        "Tests/StoreTests/StoreCluster.swift",
    ]

    @Test func namesUseTheFieldsWords() {
        let files = SourceTree.sources + SourceTree.examples + SourceTree.tests
        let found = files.flatMap { file in
            let fileName = file.path.split(separator: "/").last ?? ""
            let text = "\(fileName)\n" + file.lines.joined(separator: "\n")
            let isInjector = Self.injectors.contains(where: file.path.hasPrefix)
            return Self.retiredNames(in: text, isInjector: isInjector).map {
                "\(file.path): \($0.name): use \($0.advice)"
            }
        }
        #expect(found.isEmpty, "\(Set(found).sorted().joined(separator: "\n"))")
    }

    @Test(arguments: [
        ("let refusals = AuthBook.isTrial", ["refusals", "isTrial", "AuthBook"]),
        ("f(certificateAuthorityPEM: respondInTurn)", ["certificateAuthorityPEM", "respondInTurn"]),
        ("default: Dashboard(bookmark, recommended, keyboard, joinTurn)", []),
        ("pageFaults + totalPgMajFault + ownerFault", ["ownerFault"]),
        ("a // ledger\n/* remark */ keeper", ["keeper"]),
        (#"f("a \"fault\" // \(g("remark", ledger)) book", board)"#, ["ledger", "board"]),
        (##"#"a "fault" \(book) \#(ledger)"# + mend"##, ["ledger", "mend"]),
        ("\"\"\"\n a \" trial\n\"\"\" + deputy", ["deputy"]),
    ])
    func onlyWholeWordsInCodeAreFound(code: String, names: [String]) {
        #expect(Self.retiredNames(in: code, isInjector: false).map(\.name) == names)
    }

    /// Searches first, and tells code from comments and literals only where it finds a word, since that is slow.
    private static func retiredNames(in text: String, isInjector: Bool) -> [(name: String, advice: String)] {
        let bytes = Array(text.utf8)
        var found: [(place: Int, name: String, advice: String)] = []
        for (words, advice) in Self.retired {
            for place in words.flatMap({ Self.places(of: $0, in: text) }) {
                let start = bytes[..<place].lastIndex { !SourceTree.isOfName($0) }.map { $0 + 1 } ?? 0
                let name = String(decoding: bytes[start...].prefix(while: SourceTree.isOfName), as: UTF8.self)
                let isOfPages = ["page", "Page", "Pg"].contains { name.contains($0) }
                if words.contains("fault"), isInjector || isOfPages { continue }
                found.append((place, name, advice))
            }
        }
        guard !found.isEmpty else { return [] }
        let code = CodeRanges(of: bytes)
        return found.filter { code.contains($0.place) }.map { ($0.name, $0.advice) }
    }

    /// The offsets at which a word, or its plural, stands alone or is one part of a name in camel case.
    private static func places(of word: String, in text: String) -> [Int] {
        let capitalized = word.prefix(1).uppercased() + word.dropFirst()
        return text.withCString { start in
            var places: [Int] = []
            for spelling in [word, capitalized] {
                var rest = start
                while let match = strstr(rest, spelling).map({ UnsafePointer($0) }) {
                    rest = match + spelling.utf8.count
                    let next = rest[0] == CChar(UInt8(ascii: "s")) ? rest[1] : rest[0]
                    let beginsPart = spelling == capitalized || match == start || isalpha(Int32(match[-1])) == 0
                    if beginsPart, islower(Int32(next)) == 0 { places.append(match - start) }
                }
            }
            return places
        }
    }
}
