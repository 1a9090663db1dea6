import Crypto
import Documents
import Foundation

/// A key of an identity provider, and the tokens that it signs (ES256).
struct OpenIDKey {
    let id: String
    private let key = P256.Signing.PrivateKey()

    /// The public key as providers serve it.
    var json: JSONValue {
        let point = self.key.publicKey.rawRepresentation
        return [
            "kty": "EC", "crv": "P-256", "kid": .string(self.id), "use": "sig",
            "x": .string(Self.encode(point.prefix(32))), "y": .string(Self.encode(point.suffix(32))),
        ]
    }

    /// A token that lapses in ten minutes, unless the claims say otherwise.
    func token(_ issuer: String, _ claims: [(String, JSONValue)]) throws -> String {
        let end = Int64(Date().timeIntervalSince1970) + 600
        let header: JSONValue = ["alg": "ES256", "typ": "JWT", "kid": .string(self.id)]
        var all = JSONObject([("iss", .string(issuer)), ("exp", .integer(end)), ("aud", "martlet")])
        for (name, value) in claims { all[name] = value }
        let signed = [header, .object(all)].map { Self.encode(Data($0.text.utf8)) }.joined(separator: ".")
        let signature = try self.key.signature(for: Data(signed.utf8))
        return signed + "." + Self.encode(signature.rawRepresentation)
    }

    private static func encode(_ bytes: some Sequence<UInt8>) -> String {
        Data(bytes).base64EncodedString().replacing("+", with: "-").replacing("/", with: "_").replacing("=", with: "")
    }
}
