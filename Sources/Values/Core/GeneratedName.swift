/// The suffixes of generated names. Kubernetes' alphabet has no vowels and no digits that look like vowels, so that the
/// suffixes cannot spell words.
package enum GeneratedName {
    private static let alphabet = Array("bcdfghjklmnpqrstvwxz2456789")

    /// The five characters after a `generateName`.
    package static func suffix(using generator: inout some RandomNumberGenerator) -> String {
        String((0..<5).map { _ in Self.alphabet[Int(generator.next() % UInt64(Self.alphabet.count))] })
    }

    /// A hash as in `pod-template-hash`: a character for each of its decimal digits.
    package static func suffix(hash: UInt32) -> String {
        String(String(hash).utf8.map { Self.alphabet[Int($0) % Self.alphabet.count] })
    }
}
