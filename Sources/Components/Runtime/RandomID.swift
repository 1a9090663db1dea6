internal import Core

/// Ids of sandboxes and containers: 64 random hexadecimal digits, as other runtimes have them.
enum RandomID {
    static func make() -> String {
        (0..<4).map { _ in Hexadecimal.encode(word: .random(in: 0...UInt64.max)) }.joined()
    }
}
