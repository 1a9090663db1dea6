internal import Core
internal import Documents
internal import Linux

/// A `registries.yaml`, in which k3s has the mirrors, logins and certificates of all registries.
struct RegistriesFile {
    static let name = "registries.yaml"
    private static let wildcard = "*"

    private let path: String
    private let root: ConfigurationField

    init(_ path: String) throws {
        self.path = path
        self.root = try ConfigurationField(yaml: Files.read(path, upTo: 1 << 20))
        // The usual error would show the document with its passwords.
        guard self.root.value?.object != nil || self.root.value ?? .null == .null else {
            throw ConfigurationError(description: "it must be a map with the keys mirrors and configs")
        }
    }

    /// Returns the mirrors of a registry, and then the registry itself; nil if the file says nothing about it.
    func hosts(for registry: String, own: RegistryHost) throws -> [RegistryHost]? {
        try self.root.allow(["mirrors", "configs"])
        let anyLogin = self.root["configs"][Self.wildcard]["auth"]
        guard anyLogin.value?.object == nil else {
            throw anyLogin.error("would send the login to every registry that a pod names: list the registries")
        }
        let mirror = self.entry("mirrors", for: [registry])
        guard mirror != nil || self.entry("configs", for: [registry, own.root.authority]) != nil else { return nil }
        try mirror?.allow(["endpoint", "rewrite"])
        let rewrites = try mirror.map { try Self.rewrites(in: $0["rewrite"]) } ?? []
        let mirrors = try (mirror?["endpoint"].elements() ?? []).map { field in
            var host = RegistryHost(root: try Self.root(of: field))
            host.rewrites = rewrites
            return try self.configured(host, names: [host.root.authority])
        }
        return mirrors + [try self.configured(own, names: [registry, own.root.authority])]
    }

    private func entry(_ section: String, for names: [String]) -> ConfigurationField? {
        (names + [Self.wildcard]).map { self.root[section][$0] }.first { $0.value?.object != nil }
    }

    /// An endpoint that has a path is the API's root as it stands.
    private static func root(of field: ConfigurationField) throws -> HTTPURL {
        let text = try field.name()
        guard var url = text.contains("://") ? HTTPURL(text) : HTTPURL("https://" + text) else {
            throw field.error("is not the URL of a host")
        }
        while url.path.hasSuffix("/") { url.path.removeLast() }
        if url.path.isEmpty { url.path = "/v2" }
        return url
    }

    private static func rewrites(in field: ConfigurationField) throws -> [RegistryHost.Rewrite] {
        try (field.read("must be a map", \.object)?.keys ?? []).map { pattern in
            guard (try? Regex(pattern)) != nil else { throw field[pattern].error("is not a regular expression") }
            return RegistryHost.Rewrite(pattern: pattern, replacement: try field[pattern].name())
        }
    }

    private func configured(_ host: RegistryHost, names: [String]) throws -> RegistryHost {
        var host = host
        host.settings = self.path
        guard let config = self.entry("configs", for: names) else { return host }
        try config.allow(["auth", "tls"])
        host.credentials = try Self.credentials(in: config["auth"])
        let tls = config["tls"]
        try tls.allow(["ca_file", "cert_file", "key_file", "insecure_skip_verify"])
        var certificates = RegistryCertificates()
        certificates.authorities = tls["ca_file"].text.map { [$0] } ?? []
        certificates.client = tls["cert_file"].text.map { ($0, tls["key_file"].text) }
        certificates.skipsVerification = try tls["insecure_skip_verify"].bool() ?? false
        host.tls = try certificates.tls
        return host
    }

    private static func credentials(in auth: ConfigurationField) throws -> RegistryCredentials? {
        // The errors reach the events of pods, so they must not show the values.
        guard let login = auth.value, login != .null else { return nil }
        guard login.object?.members.allSatisfy({ $0.value.string != nil }) == true else {
            throw auth.error("must be a map of strings: put a password of digits into quotes")
        }
        try auth.allow(["username", "password", "auth", "identity_token"])
        if let user = auth["username"].text { return .basic(user: user, password: auth["password"].text ?? "") }
        if let token = auth["identity_token"].text { return .identity(token) }
        guard let credentials = auth["auth"].text.flatMap(RegistryCredentials.init(encoded:)) else {
            throw auth.error("needs a username, an identity_token, or USER:PASSWORD in base64 as auth")
        }
        return credentials
    }
}
