/// The users of HTTP basic authentication, in the format of `htpasswd`.
struct PasswordFile {
    /// The hashes that `crypt(3)` does not know, and that `request.lua` checks.
    private static let ownSchemes = ["$apr1$", "{SHA}", "{PLAIN}"]

    /// The users whose hashes can be checked.
    private(set) var users: [(name: String, hash: String)] = []
    /// The number of lines that were left out.
    private(set) var flaws = 0
    /// The bytes of the routing table that it is charged. HAProxy computes every `crypt` hash at every reload, so
    /// a millisecond of that counts as about 4 kB.
    private(set) var charge = TableBuilder.actionBytes

    init(_ text: String) {
        var names = Set<[UInt8]>()
        for line in text.split(whereSeparator: \.isNewline) where !line.hasPrefix("#") {
            let fields = line.split(separator: ":").map(String.init)
            guard fields.count >= 2, line.utf8.count <= 512, line.utf8.allSatisfy({ $0 >= 0x20 && $0 != 0x7F }),
                let effort = Self.effort(of: fields[1])
            else {
                self.flaws += 1
                continue
            }
            guard names.insert(Array(fields[0].utf8)).inserted else { continue }
            self.users.append((fields[0], fields[1]))
            self.charge += 2 * line.utf8.count + effort
        }
    }

    var text: String { self.users.map { "\($0.name):\($0.hash)\n" }.joined() }

    static func needsCrypt(_ hash: String) -> Bool { !Self.ownSchemes.contains(where: hash.hasPrefix) }

    /// Returns the charge for computing a hash; nil if it is unknown, or would block a thread for too long.
    private static func effort(of hash: String) -> Int? {
        guard Self.needsCrypt(hash) else { return 0 }
        guard HAProxyText.isName(hash.filter { !"$/=".contains($0) }) else { return nil }
        let parts = hash.split(separator: "$").map(String.init)
        guard hash.hasPrefix("$") else { return hash.utf8.count == 13 && !hash.hasPrefix("_") ? 100 : nil }
        guard parts.count >= 3 else { return nil }
        switch parts[0] {
        case "1": return 1000
        case "2a", "2b", "2y": return Int(parts[1]).flatMap { (4...12).contains($0) ? 250 << $0 : nil }
        case "5", "6":
            let rounds = parts[1].hasPrefix("rounds=") ? Int(parts[1].trimmingPrefix("rounds=")) : 5000
            return rounds.flatMap { (1000...100_000).contains($0) ? 4 * $0 : nil }
        default: return nil
        }
    }
}
