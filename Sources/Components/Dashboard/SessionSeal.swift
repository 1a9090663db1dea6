internal import Core
internal import Crypto

/// A token in two halves, neither of which is a credential alone.
///
/// The cookie has the token, encrypted with AES-GCM. Scripts cannot read it, but browsers send it to every port of the
/// host, and so to NodePorts and Ingresses. The page keeps the key, which stays within its origin.
struct SessionSeal: Equatable {
    var cookie: String
    var key: String

    /// The token; nil unless the halves belong together.
    var token: String? {
        guard let key = Base64.decodeURL(self.key[...]), key.count == 32,
            let sealed = Base64.decodeURL(self.cookie[...]),
            let token = try? AES.GCM.open(AES.GCM.SealedBox(combined: sealed), using: SymmetricKey(data: key))
        else { return nil }
        return String(decoding: token, as: UTF8.self)
    }
}

extension SessionSeal {
    /// Seals a token with a new key.
    init(token: String) throws {
        let key = SymmetricKey(size: .bits256)
        let box = try AES.GCM.seal(Array(token.utf8), using: key)
        self.init(
            cookie: Base64.encodeURL(Array(box.nonce) + Array(box.ciphertext) + Array(box.tag)),
            key: Base64.encodeURL(key.withUnsafeBytes { Array($0) })
        )
    }
}
