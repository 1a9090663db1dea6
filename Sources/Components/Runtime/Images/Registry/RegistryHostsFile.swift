internal import CTOML
internal import Core
internal import Documents
internal import Glibc
internal import Linux

/// A `hosts.toml` (containerd, docs/hosts.md).
struct RegistryHostsFile {
    private let path: String
    private let directory: String
    private let table: JSONObject

    /// - Parameter directory: what relative paths in the file are relative to.
    init(_ path: String, directory: String) throws {
        let text = String(decoding: try Files.read(path, upTo: 1 << 20), as: UTF8.self)
        var isValid = false
        let answer = martlet_toml_to_json(text, text.utf8.count, &isValid)
        defer { free(answer) }
        let result = answer.map { String(cString: $0) } ?? ""
        guard isValid else { throw RuntimeError(.invalidArgument, "\(path) is no TOML: \(result)") }
        do {
            self.table = try JSONParser.parse(result).object ?? JSONObject()
        } catch {
            throw RuntimeError(.invalidArgument, "read \(path)", cause: error)
        }
        self.path = path
        self.directory = directory
    }

    /// The hosts in the order of the file; the registry, or the server in its place, comes last.
    func hosts(_ own: RegistryHost) throws -> [RegistryHost] {
        let tables = self.table["host"]?.object
        var hosts = try (tables?.keys ?? []).map { name in
            guard let settings = tables?[name]?.object else { throw self.wrong("host.\"\(name)\"", "a table") }
            return try self.host(RegistryHost(root: try self.root(name, settings)), settings)
        }
        var last = own
        if let server = self.table["server"] {
            guard let text = server.string else { throw self.wrong("server", "a string") }
            last = RegistryHost(root: try self.root(text, self.table))
        }
        hosts.append(try self.host(last, self.table))
        return hosts
    }

    /// Returns a host's API root. The scheme defaults to https, and `/v2` is appended unless `override_path` is set.
    private func root(_ name: String, _ settings: JSONObject) throws -> HTTPURL {
        let text = name.hasPrefix("http://") || name.hasPrefix("https://") ? name : "https://" + name
        guard var url = HTTPURL(text), !url.path.contains("?") else {
            throw RuntimeError(.invalidArgument, "\(self.path): \(name) is no URL of a host")
        }
        while url.path.hasSuffix("/") { url.path.removeLast() }
        let isWhole = try self.flag("override_path", settings) ?? false
        if !isWhole, !url.path.hasSuffix("/v2") { url.path += "/v2" }
        return url
    }

    private func host(_ host: RegistryHost, _ settings: JSONObject) throws -> RegistryHost {
        var host = host
        host.settings = self.path
        if let names = try self.texts("capabilities", settings), !names.isEmpty {
            host.capabilities = Set(
                try names.map { name in
                    guard let capability = RegistryHost.Capability(rawValue: name.lowercased()) else {
                        throw RuntimeError(.invalidArgument, "\(self.path): unknown capability \(name)")
                    }
                    return capability
                }
            )
        }
        var certificates = RegistryCertificates()
        certificates.authorities = try self.texts("ca", settings)?.map(self.absolute) ?? []
        certificates.skipsVerification = try self.flag("skip_verify", settings) ?? false
        certificates.client = try self.client(settings)
        host.tls = try certificates.tls
        for name in settings["header"]?.object?.keys ?? [] {
            let values = try settings["header"]?.object.flatMap { try self.texts(name, $0) } ?? []
            host.headers += values.map { (name, $0) }
        }
        return host
    }

    /// Parses `client`: `"both.pem"`, `["both.pem"]` or `[["certificate.pem", "key.pem"]]`. Only the first is used.
    private func client(_ settings: JSONObject) throws -> (certificate: String, key: String?)? {
        guard let value = settings["client"] else { return nil }
        if let pair = value.array?.first?.array {
            let files = try pair.map { part in
                guard let file = part.string else { throw self.wrong("client", "pairs of strings") }
                return file
            }
            guard (1...2).contains(files.count) else { throw self.wrong("client", "pairs of a certificate and a key") }
            // Without a key, or with none named, the first file has both.
            return (self.absolute(files[0]), files.dropFirst().first { !$0.isEmpty }.map(self.absolute))
        }
        return try self.texts("client", settings)?.first.map { (self.absolute($0), nil) }
    }

    private func absolute(_ file: String) -> String {
        file.hasPrefix("/") ? file : "\(self.directory)/\(file)"
    }

    /// A string, or a list of them.
    private func texts(_ name: String, _ settings: JSONObject) throws -> [String]? {
        guard let value = settings[name] else { return nil }
        if let text = value.string { return [text] }
        guard let values = value.array else { throw self.wrong(name, "a string or a list of strings") }
        return try values.map { part in
            guard let text = part.string else { throw self.wrong(name, "a string or a list of strings") }
            return text
        }
    }

    private func flag(_ name: String, _ settings: JSONObject) throws -> Bool? {
        guard let value = settings[name] else { return nil }
        guard let flag = value.bool else { throw self.wrong(name, "true or false") }
        return flag
    }

    private func wrong(_ name: String, _ right: String) -> RuntimeError {
        RuntimeError(.invalidArgument, "\(self.path): \(name) must be \(right)")
    }
}
