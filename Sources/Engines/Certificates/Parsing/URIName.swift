/// A URI among the subject alternative names, of which only the host matters.
struct URIName {
    /// The host and the port; empty if there is no host.
    let authority: String

    /// The host without the port.
    var host: String {
        guard !self.authority.hasSuffix("]"), let colon = self.authority.lastIndex(of: ":") else {
            return self.authority
        }
        return String(self.authority[..<colon])
    }

    /// Returns nil for what Go's `url.Parse` refuses, and for a host with escapes.
    init?(_ text: String) {
        let parts = URLParts(text)
        self.authority = parts.hostAndPort ?? ""
        let isOpaque = parts.scheme != nil && parts.hostAndPort == nil && !parts.path.hasPrefix("/")
        let escaped = [parts.userInfo, isOpaque ? nil : parts.path, parts.fragment].compactMap(\.self)
        guard text.cut(at: "#").head.utf8.allSatisfy({ $0 >= 0x20 && $0 != 0x7F }), !text.hasPrefix(":"),
            escaped.allSatisfy(Self.hasValidEscapes), Self.consists(parts.userInfo ?? "", of: "-._:~!$&'()*+,;=%@"),
            parts.scheme.map({ $0.utf8.first?.isLetter == true && Self.consists($0, of: "+-.") }) ?? true,
            self.hasValidAuthority
        else { return nil }
    }

    private var hasValidAuthority: Bool {
        let host = self.host
        guard self.authority.utf8.dropFirst(host.utf8.count + 1).allSatisfy(\.isDigit) else { return false }
        guard host.hasPrefix("["), host.hasSuffix("]") else { return Self.consists(host, of: "-._~!$&'()*+,;=<>\"") }
        return IPAddress(keepingMapped: String(host.dropFirst().dropLast()))?.isIPv4 == false
    }

    private static func consists(_ text: String, of marks: String) -> Bool {
        text.utf8.allSatisfy { $0.isLetterOrDigit || marks.utf8.contains($0) }
    }

    private static func hasValidEscapes(_ text: String) -> Bool {
        text.split(separator: "%", omittingEmptySubsequences: false).dropFirst().allSatisfy { rest in
            rest.utf8.prefix(2).count(where: "0123456789abcdefABCDEF".utf8.contains) == 2
        }
    }
}
