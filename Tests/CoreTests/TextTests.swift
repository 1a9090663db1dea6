import Core
import Testing

/// Strings are compared, searched and cut by bytes and code points, where the standard library goes by graphemes.
struct TextTests {
    private struct Subject: Hashable {
        var name: String
        var namespace: String?
        var groups: [String] = []
        var extra: [String: String] = [:]
    }

    /// Pairs that Unicode calls canonically equivalent, each in the order of their bytes.
    private static let twins = [("Kate", "\u{212A}ate"), ("cafe\u{301}", "caf\u{E9}"), (";", "\u{37E}")]

    @Test(arguments: Self.twins) func equivalentStringsDiffer(one: String, other: String) {
        let optional: String? = one
        let equalities: [Bool] = [
            one == other, one[...] == other, one == other[...], optional == other, [one] == [other],
            ["a": one] == ["a": other], [one: "a"] == [other: "a"], [one].contains(other), Set([one]).contains(other),
            one.hasPrefix(other), one[...].hasSuffix(other), one.contains(other),
            one[...] == other[...], optional == "\u{212A}ate", Optional(one[...]) == other,
        ]
        #expect(equalities.firstIndex(of: true) == nil)
        #expect(one < other && other > one)
        #expect([other, one].sorted().map { Array($0.utf8) } == [Array(one.utf8), Array(other.utf8)])
    }

    @Test(arguments: Self.twins) func equivalentStringsMatchNoCase(one: String, other: String) {
        if case one = other { Issue.record("a string matched") }
        if case one = other[...] { Issue.record("a substring matched") }
        if case one = Optional(other) { Issue.record("an optional matched") }
        #expect(one ~= one[...])
    }

    /// The compiler resolves `==` and `combine` in synthesized conformances as it does in written ones.
    @Test(arguments: Self.twins) func synthesizedConformancesGoByBytes(one: String, other: String) {
        let subjects = [one, other].flatMap { text in
            [
                Subject(name: text), Subject(name: "", namespace: text), Subject(name: "", groups: [text]),
                Subject(name: "", extra: ["a": text]),
            ]
        }
        #expect(Set(subjects + subjects).count == 8)
        #expect(Subject(name: one).hashValue != Subject(name: other).hashValue)
    }

    @Test(arguments: Self.twins) func containersKeepEquivalentKeysApart(one: String, other: String) {
        var map: TextMap<Int> = [one: 1, other: 2]
        map[one, default: 0] += 10
        #expect(map[one] == 11 && map[other] == 2)
        #expect(map.dictionary { $0 }.map { Array($0.key.utf8) } == [Array(other.utf8)])
        #expect(TextSet([one, other, one]).count == 2)
        #expect(Array(TextSet([one, other]).subtracting([one])) == [other])
        let filtered = TextSet([one, other]).filter { $0 != one }
        #expect(filtered.union([one]) == [one, other], "a filtered set is a set again")
    }

    @Test func separatorsAreFoundInsideGraphemes() {
        let path = "a\u{600}/../\u{301}b"
        #expect(path.split(separator: "/") == ["a\u{600}", "..", "\u{301}b"])
        #expect(path.split { $0 == "/" }.count == 3)
        #expect(path.replacing("/", with: "") == "a\u{600}..\u{301}b")
        #expect(path.lastIndex(of: "/").map { path[path.index(after: $0)...] } == "\u{301}b")
        #expect(path.firstIndex(of: "/").map { path[..<$0] } == "a\u{600}")
        #expect("a\r\nb".contains("\n") && "a\r\nb".split(separator: "\n").count == 2)
    }

    @Test func stringsAreCutByCodePoints() {
        let text = "/\u{301}e\u{301}"
        #expect(text.hasPrefix("/") && text.first == "/" && text.last == "\u{301}")
        #expect(text.count == 4 && text[...].count == 4)
        #expect(text.dropFirst() == "\u{301}e\u{301}" && text.trimmingPrefix("/") == text.suffix(3))
        #expect(text.dropLast() == "/\u{301}e" && text.prefix(1) == "/")
        #expect(text.prefix(9) == text && text.dropFirst(9).isEmpty && text.dropLast(9).isEmpty)
        #expect(text.drop { $0 == "/" }.count == 3 && !"e\u{301}".allSatisfy(\.isLetter))
    }

    /// On ASCII without line ends, nothing differs from the generic algorithms.
    @Test(arguments: ["", ",", ",,", "a", "a,", ",a", "a,,b,c,"], [0, 1, 2, Int.max])
    func splittingKeepsItsOptions(text: String, maxSplits: Int) {
        for omits in [true, false] {
            let ours = text.split(separator: ",", maxSplits: maxSplits, omittingEmptySubsequences: omits)
            let bytes = Array(text.utf8).split(separator: 0x2c, maxSplits: maxSplits, omittingEmptySubsequences: omits)
            #expect(ours.map { Array($0.utf8) } == bytes.map { Array($0) })
        }
    }

    @Test(arguments: [1, 3, 100]) func patternsOfAnyLengthAreFound(length: Int) {
        let pattern = String(repeating: "a", count: length) + "b"
        let text = "aa" + pattern + "c"
        #expect(text.firstRange(of: pattern).map { text[$0.upperBound...] } == "c")
        #expect(!text.dropLast(2).contains(pattern))
    }
}
