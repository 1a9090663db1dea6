internal import Core

/// A server that is asked for names of others.
struct UpstreamServer: Hashable {
    /// Servers that one file may name, as the C library has it.
    private static let countMax = 3

    var address: String
    var port = 53

    /// The servers that a resolv.conf(5) names.
    static func all(inResolvConf text: String) -> [UpstreamServer] {
        let addresses = text.split(separator: "\n").compactMap { line -> String? in
            let words = line.split(whereSeparator: \.isWhitespace)
            guard words.count >= 2, words[0] == "nameserver", IPAddress(String(words[1])) != nil else { return nil }
            return String(words[1])
        }
        return addresses.prefix(Self.countMax).map { UpstreamServer(address: $0) }
    }
}
