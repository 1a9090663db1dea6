internal import CEL
internal import Core
internal import Synchronization

/// A regular expression of a Corefile, which is matched against names such as `git.example.org.`. State: `Mutex`.
final class NamePattern: Equatable, Sendable {
    /// The labels of the longest name in use, which is that of an IPv6 address.
    private static let labelsMax = 34

    private let text: String
    /// Any pod can choose the names, so `regex`, which has groups but backtracks, sees only short ones that match.
    private let filter: LinearRegex
    private let regex: Mutex<Regex<AnyRegexOutput>>

    /// Returns nil if the text is no regular expression.
    init?(_ text: String) {
        guard let regex = try? Regex(text), let filter = try? LinearRegex(text) else { return nil }
        self.filter = filter
        self.text = text
        self.regex = Mutex(regex.matchingSemantics(.unicodeScalar))
    }

    static func == (left: NamePattern, right: NamePattern) -> Bool { left.text == right.text }

    /// Returns texts with `{1}` or `{name}` replaced by the groups of a match; nil if the name does not match.
    func fill(_ texts: [String], matching name: WireName) -> [String]? {
        guard name.depth(below: WireName()) ?? 0 <= Self.labelsMax else { return nil }
        let subject = name.text
        guard self.filter.isFound(in: subject) == true else { return nil }
        let groups = self.regex.withLock { regex -> [(placeholder: String, text: String)]? in
            subject.firstMatch(of: regex)?.output.enumerated().flatMap { number, group in
                ["\(number)", group.name].compactMap(\.self).map { ("{\($0)}", String(group.substring ?? "")) }
            }
        }
        return groups.map { groups in
            texts.map { text in groups.reduce(text) { $0.replacing($1.placeholder, with: $1.text) } }
        }
    }
}
