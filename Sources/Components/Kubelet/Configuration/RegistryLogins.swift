internal import Core
internal import Documents
internal import Glibc
internal import KubernetesAPI

/// Credentials for registries, each under a pattern of the images that it is for. Pure.
///
/// The patterns follow Kubernetes' rules (Concepts, Images, "Interpretation of config.json").
struct RegistryLogins: Sendable {
    /// A host whose labels may be globs, with a port and the beginning of a path: `*.example.com:5000/team`.
    struct Pattern: Sendable {
        /// The pattern without its scheme and its API version.
        let text: String
        private let labels: [String]
        private let port: String?
        private let path: String

        init(_ written: String) {
            let (authority, rest) = (written.cut(at: "://").tail ?? written).cut(at: "/")
            let path = rest ?? ""
            let hasVersion = path.hasPrefix("v1/") || path.hasPrefix("v2/")
            self.init(authority: authority, path: hasVersion ? String(path.dropFirst(3)) : path)
        }

        private init(authority: String, path: String) {
            let (host, port) = authority.cut(at: ":")
            self.text = authority + (path.isEmpty ? "" : "/" + path)
            self.labels = host.parts(".")
            self.port = port
            self.path = path
        }

        /// - Parameter repository: an image's name in full, without tag and digest.
        func matches(_ repository: String) -> Bool {
            let (authority, path) = repository.cut(at: "/")
            let image = Pattern(authority: authority, path: path ?? "")
            return self.port == image.port && image.path.hasPrefix(self.path)
                && self.labels.elementsEqual(image.labels) { $0 == $1 || fnmatch($0, $1, 0) == 0 }
        }
    }

    /// The hosts under which `docker login` saves the credentials for Docker Hub.
    private static let hubHosts = ["index.docker.io", "registry-1.docker.io"]

    /// The most logins of a pod's Secrets that are tried for one image. Each costs a pull.
    private static let triesMax = 32

    /// A login, with the name and the UID of the pull Secret that it is from, if any.
    private typealias Entry = (pattern: Pattern, login: JSONValue, secret: String)

    private var entries: [Entry]

    /// Reads a map from patterns to logins, such as `auths` in Docker's `config.json`.
    init(_ auths: JSONValue?, secret: String = "") {
        self.entries = (auths?.object?.members ?? []).map { Entry(Pattern($0.key), $0.value, secret) }
    }

    /// Adds the logins of a pull Secret, and keeps only the most specific ones for an image. The Secret has either of
    /// Docker's formats; one that is malformed or of another type has no logins.
    mutating func add(_ secret: CoreV1.Secret, for image: String) {
        let identity = "\(secret.metadata.namespace)/\(secret.metadata.name)/\(secret.metadata.uid)"
        self.entries += Self(Self.auths(in: secret), secret: identity).entries
        self.entries = Array(self.entries(for: image).prefix(Self.triesMax))
    }

    private static func auths(in secret: CoreV1.Secret) -> JSONValue? {
        func document(_ key: String) -> JSONValue? { secret.data[key].flatMap { try? JSONParser.parse($0) } }
        switch secret.type {
        case .dockerconfigjson: return document(".dockerconfigjson")?[folded: "auths"]
        case .dockercfg: return document(".dockercfg")
        default: return nil
        }
    }

    /// Returns the credentials to try for an image, the most specific first, each with the identity of its Secret.
    func find(for image: String) -> [(auth: CRI.AuthConfig, secret: String)] {
        self.entries(for: image).map { (Self.auth(of: $0.login, host: Self.host(of: image)), $0.secret) }
    }

    /// The entries under Docker Hub's other names count only if no pattern matches.
    private func entries(for image: String) -> [Entry] {
        let repository = Self.repository(of: image)
        var found = self.entries.filter { $0.pattern.matches(repository) }
        if found.isEmpty, repository.hasPrefix("docker.io/") {
            found = self.entries.filter { Self.hubHosts.contains($0.pattern.text) }
        }
        // In this order, a longer path comes before its beginning, and a name before a glob.
        return found.sorted { $0.pattern.text > $1.pattern.text }
    }

    /// The field `auth`, which is `username:password` in Base64, counts before the fields of those names.
    private static func auth(of login: JSONValue, host: String) -> CRI.AuthConfig {
        let encoded = (login[folded: "auth"]?.string ?? "").filter { !$0.isNewline }
        let (username, password) = String(decoding: Base64.decodeUnpadded(encoded) ?? [], as: UTF8.self).cut(at: ":")
        return CRI.AuthConfig {
            $0.username = password == nil ? login[folded: "username"]?.string ?? "" : username
            $0.password = password ?? login[folded: "password"]?.string ?? ""
            $0.identityToken = login[folded: "identitytoken"]?.string ?? ""
            $0.serverAddress = host
        }
    }

    /// Returns an image's registry: `docker.io` for `nginx`, and `host:5000` for `host:5000/x`.
    static func host(of image: String) -> String {
        let parts = image.split(separator: "/", maxSplits: 1)
        guard parts.count == 2, let first = parts.first,
            first.contains(".") || first.contains(":") || first == "localhost"
        else { return "docker.io" }
        return String(first)
    }

    /// Returns a name in full, without tag and digest: `docker.io/library/nginx` for `nginx:1`.
    static func repository(of name: String) -> String {
        var parts = name.prefix { $0 != "@" }.split(separator: "/").map { String($0) }
        if let last = parts.popLast() { parts.append(String(last.prefix { $0 != ":" })) }
        let host = Self.host(of: name)
        if parts.count > 1, parts[0] == host { parts.removeFirst() }
        let isHub = host == "docker.io" || host == "index.docker.io"
        if isHub, parts.count == 1 { parts.insert("library", at: 0) }
        return ([isHub ? "docker.io" : host] + parts).joined(separator: "/")
    }
}
