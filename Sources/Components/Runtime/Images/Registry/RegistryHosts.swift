internal import Linux

/// The hosts that serve each registry's images: the registry itself, unless a configuration directory names mirrors.
///
/// The directory is laid out as containerd's `certs.d`: in `<host>`, `<host>_<port>_`, or `_default` for all others,
/// `hosts.toml` names a registry's mirrors. Without that file, certificates there (`*.crt`, `*.cert` with `*.key`) are
/// for the registry itself. A registry without a directory of its own may be in k3s' `registries.yaml` beside them.
/// All is reread for each pull, so that changes need no restart.
package struct RegistryHosts: Sendable {
    private let directory: String?

    /// - Parameter directory: the configuration directory. If it is nil or missing, no mirrors are used.
    package init(directory: String? = nil) {
        self.directory = directory
    }

    /// The hosts to try for a registry's images, in order.
    func find(for registry: String) throws -> [RegistryHost] {
        guard var own = RegistryHost(registry: registry) else {
            throw RuntimeError(.invalidArgument, "\(registry) is not a valid registry host")
        }
        own.settings = self.directory.map { "\($0)/\(registry)/hosts.toml" }
        guard let root = self.directory else { return [own] }
        let place = Self.place(of: registry, in: root)
        if place == nil, let hosts = try Self.listedHosts(for: registry, own: own, in: root) { return hosts }
        guard let directory = place ?? ["\(root)/_default"].first(where: Files.exists) else { return [own] }
        let path = "\(directory)/hosts.toml"
        own.settings = path
        if Files.exists(path) { return try RegistryHostsFile(path, directory: directory).hosts(own) }
        own.tls = try RegistryCertificates(in: directory).tls
        return [own]
    }

    private static func listedHosts(for registry: String, own: RegistryHost, in directory: String) throws
        -> [RegistryHost]?
    {
        let path = "\(directory)/\(RegistriesFile.name)"
        guard Files.exists(path) else { return nil }
        do {
            return try RegistriesFile(path).hosts(for: registry, own: own)
        } catch {
            throw RuntimeError(.invalidArgument, "\(path): \(error)")
        }
    }

    private static func place(of registry: String, in directory: String) -> String? {
        var names = [registry]
        if let colon = registry.lastIndex(of: ":") {
            names.insert("\(registry[..<colon])_\(registry[registry.index(after: colon)...])_", at: 0)
        }
        return names.map { "\(directory)/\($0)" }.first(where: Files.exists)
    }
}
