internal import Core
internal import Transport

/// A machine that serves images: a registry, or one that stands in for it.
struct RegistryHost: Sendable {
    /// An operation that a registry host may be used for.
    enum Capability: String, CaseIterable, Sendable {
        /// Fetching content by digest.
        case pull
        /// Resolving a tag to a digest.
        case resolve
        /// It may be given images; nobody here does.
        case push
    }

    /// The base URL of its API: `https://mirror.example/v2`.
    var root: HTTPURL
    var capabilities = Set(Capability.allCases)
    /// The TLS configuration for this host.
    var tls = TLSClientConfiguration()
    /// Extra headers for every request to this host.
    var headers: [(name: String, value: String)] = []
    /// The `hosts.toml` that says how it is called, or would say so; nil: no directory for them is known.
    var settings: String?

    /// The registry itself, as its name has it.
    init?(registry: String) {
        guard let root = HTTPURL(registry: registry, path: "/v2") else { return nil }
        self.init(root: root)
    }

    init(root: HTTPURL) {
        self.root = root
    }

    /// The URL of something below the root. A host that stands in for a registry is told for which, as it may do so
    /// for several.
    func url(_ path: String, of registry: String) -> HTTPURL {
        var url = self.root
        url.path += "/" + path
        if HTTPURL(registry: registry, path: "/v2")?.origin != self.root.origin { url.path += "?ns=\(registry)" }
        return url
    }
}
