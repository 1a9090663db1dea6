internal import Foundation

/// The proxy's request filter: comma-separated lists of regular expressions.
struct ProxyFilter: Sendable {
    private var acceptedPaths: [NSRegularExpression]
    private var rejectedPaths: [NSRegularExpression]
    private var acceptedHosts: [NSRegularExpression]
    private var rejectedMethods: [NSRegularExpression]

    /// - Throws: `CommandError` for what is no regular expression.
    init(acceptPaths: String, rejectPaths: String, acceptHosts: String, rejectMethods: String) throws {
        self.acceptedPaths = try Self.expressions(acceptPaths)
        self.rejectedPaths = try Self.expressions(rejectPaths)
        self.acceptedHosts = try Self.expressions(acceptHosts)
        self.rejectedMethods = try Self.expressions(rejectMethods)
    }

    func accepts(method: String, path: String, authority: String) -> Bool {
        guard !Self.matches(path, self.rejectedPaths), !Self.matches(method, self.rejectedMethods) else { return false }
        return Self.matches(path, self.acceptedPaths) && Self.matches(Self.host(of: authority), self.acceptedHosts)
    }

    /// The host alone, an IPv6 address without its brackets where a port follows, as Go splits them.
    private static func host(of authority: String) -> String {
        guard let colon = authority.lastIndex(of: ":") else { return authority }
        let host = authority[..<colon]
        if host.hasPrefix("["), host.hasSuffix("]") { return String(host.dropFirst().dropLast()) }
        return host.contains(":") || host.hasPrefix("[") ? authority : String(host)
    }

    private static func expressions(_ text: String) throws -> [NSRegularExpression] {
        guard !text.isEmpty else { return [] }
        return try text.split(separator: ",", omittingEmptySubsequences: false).map { part in
            do {
                return try NSRegularExpression(pattern: String(part))
            } catch {
                throw CommandError("Error compiling re: error parsing regexp: `\(part)`")
            }
        }
    }

    private static func matches(_ text: String, _ expressions: [NSRegularExpression]) -> Bool {
        let range = NSRange(text.startIndex..., in: text)
        return expressions.contains { $0.firstMatch(in: text, range: range) != nil }
    }
}
