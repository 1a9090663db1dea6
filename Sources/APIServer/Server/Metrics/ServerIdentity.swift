internal import Crypto
internal import Glibc

/// By what a server is told from others in metrics: made of the host's name, as kube-apiserver makes it.
enum ServerIdentity {
    private static let alphabet = Array("abcdefghijklmnopqrstuvwxyz234567")

    /// The identity's digest: what metrics show in its place.
    static let hash = HashText.sha256(Self.name(host: Self.host()))

    static func name(host: String) -> String {
        let parts = [host, "kube-apiserver"].map { Array($0.utf8) }
        let bytes = parts.flatMap { [UInt8($0.count >> 8 & 0xFF), UInt8($0.count & 0xFF)] + $0 }
        return "apiserver-" + Self.base32(Array(SHA256.hash(data: bytes)).prefix(16))
    }

    /// RFC 4648 §6, without padding.
    private static func base32(_ bytes: some Sequence<UInt8>) -> String {
        var text = ""
        var (bits, count) = (0, 0)
        for byte in bytes {
            bits = (bits << 8 | Int(byte)) & 0xFFFF
            count += 8
            while count >= 5 {
                count -= 5
                text.append(Self.alphabet[bits >> count & 31])
            }
        }
        if count > 0 { text.append(Self.alphabet[bits << (5 - count) & 31]) }
        return text
    }

    private static func host() -> String {
        var name = [CChar](repeating: 0, count: 256)
        guard gethostname(&name, name.count - 1) == 0 else { return "" }
        return String(decoding: name.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
    }
}
