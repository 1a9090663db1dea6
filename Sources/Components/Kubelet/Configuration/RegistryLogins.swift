internal import Core
internal import Documents
internal import Glibc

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

    /// A login in Docker's format, with the images that it is for.
    struct Entry: Sendable {
        let pattern: Pattern
        let login: JSONValue

        /// The field `auth`, which is `username:password` in Base64, counts before the fields of those names.
        func auth(for image: String) -> CRI.AuthConfig {
            let encoded = (self.login[folded: "auth"]?.string ?? "").filter { !$0.isNewline }
            let decoded = String(decoding: Base64.decodeUnpadded(encoded) ?? [], as: UTF8.self)
            let (username, password) = decoded.cut(at: ":")
            return CRI.AuthConfig {
                $0.username = password == nil ? self.login[folded: "username"]?.string ?? "" : username
                $0.password = password ?? self.login[folded: "password"]?.string ?? ""
                $0.identityToken = self.login[folded: "identitytoken"]?.string ?? ""
                $0.serverAddress = RegistryLogins.host(of: image)
            }
        }
    }

    /// The hosts under which `docker login` saves the credentials for Docker Hub.
    private static let hubHosts = ["index.docker.io", "registry-1.docker.io"]

    let entries: [Entry]

    /// Reads a map from patterns to logins, such as `auths` in Docker's `config.json`.
    init(_ auths: JSONValue?) {
        self.entries = (auths?.object?.members ?? []).map { Entry(pattern: Pattern($0.key), login: $0.value) }
    }

    /// Returns the credentials to try for an image, the most specific first.
    func find(for image: String) -> [CRI.AuthConfig] {
        Self.select(self.entries, for: image, by: \.pattern).map { $0.auth(for: image) }
    }

    /// Returns the items whose patterns match an image, the most specific first. Those under Docker Hub's other names
    /// count only if no pattern matches.
    static func select<Item>(_ items: [Item], for image: String, by pattern: (Item) -> Pattern) -> [Item] {
        let repository = Self.repository(of: image)
        var found = items.filter { pattern($0).matches(repository) }
        if found.isEmpty, repository.hasPrefix("docker.io/") {
            found = items.filter { Self.hubHosts.contains(pattern($0).text) }
        }
        // In this order, a longer path comes before its beginning, and a name before a glob.
        return found.sorted { pattern($0).text > pattern($1).text }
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
