internal import KubernetesAPI

/// Hands out an Ingress's annotations by ingress-nginx's names, and keeps a verdict on each, so that none is ignored.
final class AnnotationReader {
    /// If an annotation is given with several prefixes, the first counts.
    private static let prefixes = [
        "nginx.ingress.kubernetes.io/", "haproxy.org/", "haproxy-ingress.github.io/", "ingress.kubernetes.io/",
        "traefik.ingress.kubernetes.io/", "nginx.org/", "nginx.com/",
    ]
    private static let synonyms: TextMap<String> = [
        "allowlist-source-range": "whitelist-source-range", "allow-list": "whitelist-source-range",
        "whitelist": "whitelist-source-range", "deny-list": "denylist-source-range",
        "blacklist": "denylist-source-range", "timeout-server": "proxy-read-timeout",
        "timeout-connect": "proxy-connect-timeout", "limit-allowlist": "limit-whitelist",
        "frontend-entry-points": "router.entrypoints", "protocol": "backend-protocol",
    ]
    /// The prefixes of the annotations without which an Ingress would be open to more clients than intended.
    private static let guards = [
        "auth-", "denylist-", "client-ca", "oauth", "router.middlewares", "router.tls.options", "router.entrypoints",
        "proxy-ssl-secret", "proxy-ssl-verify", "proxy-ssl-name", "rewrite-target", "basic-auth", "jwt-", "policies",
    ]
    /// The prefixes of the annotations that are read only beside another, by that one's name.
    private static let dependents: KeyValuePairs = [
        "auth-type": ["auth-secret", "auth-realm"], "auth-tls-secret": ["auth-tls-"],
        "auth-url": [
            "auth-signin", "auth-method", "auth-response-", "auth-request-", "auth-snippet", "auth-proxy-",
            "auth-always-",
        ],
        "default-backend": ["custom-http-errors"], "canary-by-header": ["canary-by-header-value"], "hsts": ["hsts-"],
        "permanent-redirect": ["permanent-redirect-"], "temporal-redirect": ["temporal-redirect-"],
        "proxy-redirect-from": ["proxy-redirect-to"],
    ]
    /// The prefixes of annotations that need no effect, by the reason.
    private static let harmless: KeyValuePairs = [
        "bodies are streamed, and heads of 64 kB always fit": [
            "proxy-buffer", "proxy-busy-buffers-size", "proxy-request-buffering", "proxy-max-temp-file-size",
            "client-body-buffer-size",
        ],
        "HAProxy manages its connections itself": [
            "proxy-http-version", "connection-proxy-header", "auth-keepalive", "service-upstream", "load-balance",
            "http2-push-preload", "ssl-prefer-server-ciphers",
        ],
        "the authentication service is asked for every request": ["auth-cache-"],
        "there is no global authentication": ["enable-global-auth"],
        "logs are set for the whole cluster": ["enable-access-log", "enable-rewrite-log"],
        "redirects always keep the path as it is": ["preserve-trailing-slash"],
        "a client keeps its endpoint for as long as that accepts connections": [
            "affinity-mode", "affinity-canary-behavior", "session-cookie-change-on-failure",
        ],
        "it concerns only browsers from before 2020": ["session-cookie-conditional-samesite-none"],
        "a chain of any length to the CA is accepted": ["auth-tls-verify-depth", "proxy-ssl-verify-depth"],
        "the server name is always sent": ["proxy-ssl-server-name"],
        "ingress-nginx ignores it too": ["secure-backends", "session-cookie-hash", "add-base-url", "grpc-backend"],
    ]

    private(set) var verdicts: [AnnotationVerdict] = []
    /// True if the Ingress's requests must be refused, because one of its guards cannot be carried out.
    private(set) var isClosed = false
    private var unread: [(name: String, value: AnnotationValue)] = []

    /// Returns nil if there is nothing to read.
    init?(_ annotations: [String: String]) {
        let sorted = annotations.sorted { $0.key < $1.key }
        for prefix in Self.prefixes {
            for (key, text) in sorted where key.hasPrefix(prefix) {
                let name = String(key.trimmingPrefix(prefix))
                self.unread.append((Self.synonyms[name] ?? name, AnnotationValue(key: key, text: text.trimmed)))
            }
        }
        if self.unread.isEmpty { return nil }
    }

    /// Parses an annotation. Returns nil if it is missing, or if `parse` refuses it by throwing.
    @discardableResult
    func read<Result>(_ name: String, _ parse: (AnnotationValue) throws -> Result?) -> Result? {
        guard let first = self.unread.first(where: { $0.name == name })?.value else { return nil }
        let all = self.unread.filter { $0.name == name }.map(\.value)
        self.unread.removeAll { $0.name == name }
        for other in all where other.text != first.text {
            self.refuse(other, name: name, "contradicts \(first.key)", closes: Self.listsSources(name))
        }
        let equal = all.filter { $0.text == first.text }
        do {
            let result = try parse(first)
            self.verdicts += equal.map { AnnotationVerdict(key: $0.key, outcome: .honoured) }
            return result
        } catch {
            let problem = error as? FieldProblem
            let reason = String(problem?.message.trimmingPrefix(first.field + ": ") ?? "")
            for value in equal { self.refuse(value, name: name, reason, closes: problem?.reason == Self.unguarded) }
            return nil
        }
    }

    /// The reason of a problem that closes the Ingress, whatever the name of its annotation.
    static let unguarded = "Unguarded"

    func flag(_ name: String) -> Bool? { self.read(name) { try $0.flag() } }

    /// Declares the unread annotations with these prefixes harmless.
    func skip(_ prefixes: [String], because reason: String) {
        self.unread.removeAll { name, value in
            guard prefixes.contains(where: name.hasPrefix) else { return false }
            self.verdicts.append(AnnotationVerdict(key: value.key, outcome: .harmless, reason: reason))
            return true
        }
    }

    /// Judges the annotations that nobody has asked for.
    func finish() {
        for (reason, prefixes) in Self.harmless { self.skip(prefixes, because: reason) }
        for (name, value) in self.unread {
            let main = Self.dependents.first { $0.value.contains(where: name.hasPrefix) }?.key
            let isSnippet = name.contains("-snippet") || name.hasPrefix("config-")
            let guards =
                isSnippet && ["deny", "auth", "reject", "SecRuleEngine On"].contains(where: value.text.contains)
            self.refuse(
                value,
                name: name,
                main.map { "is misspelled, or needs a valid \($0) beside it" } ?? "is misspelled or not supported",
                closes: guards || Self.listsSources(name)
            )
        }
        self.verdicts.sort { $0.key < $1.key }
    }

    /// True for a list of sources, even a misspelled one. It closes an Ingress if none of its entries is applied.
    private static func listsSources(_ name: String) -> Bool {
        ["whitelist", "allowlist"].contains(where: name.hasPrefix) || name.contains("source-range")
    }

    private func refuse(_ value: AnnotationValue, name: String, _ reason: String, closes: Bool = false) {
        let closes = closes || Self.guards.contains(where: name.hasPrefix)
        if closes { self.isClosed = true }
        let reason = reason + (closes ? "; all requests get 503" : "")
        self.verdicts.append(AnnotationVerdict(key: value.key, outcome: .refused, reason: reason))
    }
}
