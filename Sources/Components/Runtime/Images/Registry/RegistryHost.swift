internal import Core
internal import Transport

/// A host that serves images: a registry or one of its mirrors.
struct RegistryHost: Sendable {
    /// An operation that a registry host may be used for.
    enum Capability: String, CaseIterable, Sendable {
        /// Fetching content by digest.
        case pull
        /// Resolving a tag to a digest.
        case resolve
        /// Pushing images, which this runtime never does.
        case push
    }

    /// A change of repositories' names, for a mirror that keeps them elsewhere.
    struct Rewrite: Sendable {
        var pattern: String
        /// The new text, in which `$1` or `${1}` stands for the pattern's first group.
        var replacement: String

        /// Returns the changed name; nil if the pattern does not match.
        func apply(to repository: String) -> String? {
            guard let regex = try? Regex(self.pattern), repository.contains(regex) else { return nil }
            return repository.replacing(regex) { match in
                (0..<match.output.count).reversed().reduce(self.replacement) { text, number in
                    let group = String(match.output[number].substring ?? "")
                    return text.replacing("${\(number)}", with: group).replacing("$\(number)", with: group)
                }
            }
        }
    }

    /// The base URL of its API: `https://mirror.example/v2`.
    var root: HTTPURL
    var capabilities = Set(Capability.allCases)
    /// The TLS configuration for this host.
    var tls = TLSClientConfiguration()
    /// Extra headers for every request to this host.
    var headers: [(name: String, value: String)] = []
    /// The node's login for this host, from `registries.yaml`.
    var credentials: RegistryCredentials?
    /// The changes of names, of which the first that matches is made.
    var rewrites: [Rewrite] = []
    /// The path of the host's `hosts.toml`, whether it exists or not; nil if there is no configuration directory.
    var settings: String?

    /// True if the node shows a client certificate to this host.
    var hasCertificate: Bool { self.tls.certificateChainPEM != nil }

    /// Creates the host for a registry itself, from its name.
    init?(registry: String) {
        guard let root = HTTPURL(registry: registry, path: "/v2") else { return nil }
        self.init(root: root)
    }

    init(root: HTTPURL) {
        self.root = root
    }

    /// Returns the URL of a path below the root. A mirror gets the registry's name in `ns`, because it may serve
    /// several registries.
    func url(_ path: String, of registry: String) -> HTTPURL {
        var url = self.root
        url.path += "/" + path
        if HTTPURL(registry: registry, path: "/v2")?.origin != self.root.origin { url.path += "?ns=\(registry)" }
        return url
    }
}
