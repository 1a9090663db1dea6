package import Core
internal import Crypto

/// A bootstrap token, `abcdef.0123456789abcdef`, with which a cluster and a joining node authenticate each other.
package struct BootstrapToken: Hashable, Sendable {
    /// The namespace of the Secrets that hold tokens.
    package static let namespace = "kube-system"
    /// The group of every user that a token authenticates.
    package static let group = "system:bootstrappers"
    /// The start of the keys in `cluster-info` that hold signatures; a token's ID follows.
    package static let signatureKeyPrefix = "jws-kubeconfig-"
    private static let alphabet = "abcdefghijklmnopqrstuvwxyz0123456789"

    /// The public part, 6 characters.
    package let id: String
    /// The secret part, 16 characters. In a `Record` that only signs, it may have any form.
    package let secret: String

    /// Nil unless the text has the form `[a-z0-9]{6}.[a-z0-9]{16}`.
    package init?(_ text: String) {
        guard text.utf8.count == 23 else { return nil }
        let parts = text.split(separator: ".")
        guard parts.map(\.count) == [6, 16], parts.joined().allSatisfy(Self.alphabet.contains) else { return nil }
        self.id = String(parts[0])
        self.secret = String(parts[1])
    }

    private init(id: String, secret: String) {
        self.id = id
        self.secret = secret
    }

    /// A new token from the system's random number generator.
    package init() {
        self.id = String((0..<6).compactMap { _ in Self.alphabet.randomElement() })
        self.secret = String((0..<16).compactMap { _ in Self.alphabet.randomElement() })
    }

    /// The whole token, secret included.
    package var text: String { "\(self.id).\(self.secret)" }

    /// The key of this token's signature in `cluster-info`.
    package var signatureKey: String { Self.signatureKeyPrefix + self.id }

    /// The name of the Secret that holds the token with this ID.
    package static func secretName(id: String) -> String { "bootstrap-token-\(id)" }

    /// True if a token may add its user to this group.
    package static func isExtraGroup(_ name: String) -> Bool {
        name.hasPrefix(Self.group + ":") && name.suffix(1).allSatisfy(Self.alphabet.contains)
            && name.allSatisfy { Self.alphabet.contains($0) || $0 == "-" || $0 == ":" }
    }

    /// The JWS of `content` under HS256, with the payload detached (RFC 7515, appendix F).
    package func signature(of content: String) -> String {
        let header = Base64.encodeURL(Array(#"{"alg":"HS256","kid":"\#(self.id)"}"#.utf8))
        let input = Array("\(header).\(Base64.encodeURL(Array(content.utf8)))".utf8)
        let code = HMAC<SHA256>.authenticationCode(for: input, using: SymmetricKey(data: Array(self.secret.utf8)))
        return "\(header)..\(Base64.encodeURL(Array(code)))"
    }
}

extension BootstrapToken {
    /// A purpose that a token may serve.
    package enum Usage: String, Sendable, CaseIterable {
        /// It is a bearer token for the API server.
        case authentication
        /// It signs `cluster-info`.
        case signing
    }

    /// A token with its expiration, usages and groups, as stored in its Secret.
    package struct Record: Hashable, Sendable {
        package let token: BootstrapToken
        /// In seconds since the epoch; nil for a token that never expires.
        package var expiration: Int64?
        package var usages = Usage.allCases
        package var extraGroups: [String] = []
        package var description = ""

        /// A token for all usages that never expires.
        package init(_ token: BootstrapToken) { self.token = token }

        /// Returns nil unless the data hold a token that matches the Secret's name. A malformed expiration means
        /// expired. As in Kubernetes, a secret of another form than the usual can sign, but cannot authenticate.
        package init?(secretName: String, data: [String: [UInt8]]) {
            func text(_ key: String) -> String { String(decoding: data[key] ?? [], as: UTF8.self) }
            let token = BootstrapToken(id: text("token-id"), secret: text("token-secret"))
            guard token.id.utf8.count == 6, token.id.allSatisfy(BootstrapToken.alphabet.contains),
                !token.secret.isEmpty, secretName == BootstrapToken.secretName(id: token.id)
            else { return nil }
            self.token = token
            self.expiration = text("expiration").isEmpty ? nil : TimeText.decode(text("expiration"))?.seconds ?? 0
            self.usages = Usage.allCases.filter { text("usage-bootstrap-\($0.rawValue)") == "true" }
            if BootstrapToken(token.text) == nil { self.usages.removeAll { $0 == .authentication } }
            self.extraGroups = text("auth-extra-groups").split(separator: ",").map(String.init)
            self.description = text("description")
        }

        /// The `data` of the Secret.
        package var data: [String: [UInt8]] {
            var data = [
                "token-id": self.token.id, "token-secret": self.token.secret, "description": self.description,
                "auth-extra-groups": self.extraGroups.joined(separator: ","),
            ]
            data["expiration"] = self.expiration.map { TimeText.encode(seconds: $0) }
            for usage in self.usages { data["usage-bootstrap-\(usage.rawValue)"] = "true" }
            return data.filter { !$0.value.isEmpty }.mapValues { Array($0.utf8) }
        }

        /// True if the token has this usage and has not expired.
        package func allows(_ usage: Usage, at now: Instant) -> Bool {
            self.usages.contains(usage) && self.expiration ?? .max > now.secondsSinceEpoch
        }
    }
}
