internal import CEL
internal import ClientSession

/// The proxy's request filter: comma-separated lists of regular expressions.
struct ProxyFilter: Sendable {
    private var acceptedPaths: [LinearRegex]
    private var rejectedPaths: [LinearRegex]
    private var acceptedHosts: [LinearRegex]
    private var rejectedMethods: [LinearRegex]

    /// - Throws: `CommandError` for what is no regular expression.
    init(acceptPaths: String, rejectPaths: String, acceptHosts: String, rejectMethods: String) throws {
        self.acceptedPaths = try Self.expressions(acceptPaths)
        self.rejectedPaths = try Self.expressions(rejectPaths)
        self.acceptedHosts = try Self.expressions(acceptHosts)
        self.rejectedMethods = try Self.expressions(rejectMethods)
    }

    /// True if the filter accepts the request; false also if it is too long to be matched.
    func accepts(method: String, path: String, authority: String) -> Bool {
        guard self.rejectedPaths.allSatisfy({ $0.isFound(in: path) == false }),
            self.rejectedMethods.allSatisfy({ $0.isFound(in: method) == false })
        else { return false }
        return self.acceptedPaths.contains { $0.isFound(in: path) == true }
            && self.acceptedHosts.contains { $0.isFound(in: Self.host(of: authority)) == true }
    }

    /// The host alone, an IPv6 address without its brackets where a port follows, as Go splits them.
    private static func host(of authority: String) -> String {
        guard let colon = authority.lastIndex(of: ":") else { return authority }
        let host = authority[..<colon]
        if host.hasPrefix("["), host.hasSuffix("]") { return String(host.dropFirst().dropLast()) }
        return host.contains(":") || host.hasPrefix("[") ? authority : String(host)
    }

    private static func expressions(_ text: String) throws -> [LinearRegex] {
        guard !text.isEmpty else { return [] }
        return try text.split(separator: ",", omittingEmptySubsequences: false).map { part in
            // An empty one, left by a stray comma, would match everything.
            guard !part.isEmpty, let expression = try? LinearRegex(String(part)) else {
                throw CommandError("Error compiling re: error parsing regexp: `\(part)`")
            }
            return expression
        }
    }
}
