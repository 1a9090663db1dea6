internal import Core
internal import Documents

/// The unverified contents of a JWT, used only to select a verifier.
enum TokenText {
    /// The length up to which no token can be costly to read.
    private static let harmlessBytes = 4096

    /// True for a long JWT whose header or claims are not plain JSON of modest cost, and which no verifier should see.
    static func isExcessive(_ token: String) -> Bool {
        guard token.utf8.count > Self.harmlessBytes else { return false }
        let parts = Self.parts(of: token)
        guard parts.count == 3 else { return false }
        return parts.prefix(2).contains { part in
            var parser = JSONParser(Base64.decodeURL(part) ?? [])
            guard let value = try? parser.parse() else { return true }
            return !parser.duplicates.isEmpty || value.excess != nil
        }
    }

    /// The claims; nil when the text is no token.
    static func claims(of token: String) -> JSONValue? { Self.part(1, of: token) }

    private static func parts(of token: String) -> [Substring] {
        token.utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false).map(Substring.init)
    }

    private static func part(_ index: Int, of token: String) -> JSONValue? {
        let parts = Self.parts(of: token)
        guard parts.count == 3, let bytes = Base64.decodeURL(parts[index]) else { return nil }
        return try? JSONParser.parse(bytes)
    }

    /// The signing algorithm claimed in the `alg` header.
    static func algorithm(of token: String) -> String? { Self.part(0, of: token)?["alg"]?.string }

    static func issuer(of token: String) -> String? { Self.claims(of: token)?["iss"]?.string }
}
