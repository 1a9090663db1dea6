internal import Core
internal import KubernetesClient
internal import Linux
internal import Transport

/// A node's proxy variables. A command that starts the node in the background saves those that it sees, since neither
/// sudo nor systemd would pass them to the next start. A variable in the environment wins over the saved one.
package struct NodeProxies {
    private let file: SavedLines
    private let environment: (String) -> String?

    init(_ file: SavedLines, environment: @escaping (String) -> String? = CurrentProcess.environment(_:)) {
        self.file = file
        self.environment = environment
    }

    /// Makes a command use the proxies of the node with this data directory, if there is one.
    package static func adopt(ofNodeIn dataDirectory: String) {
        let flags = DirectoryMarker.ofCluster(in: dataDirectory)?.flags
        if let options = flags.flatMap({ try? ClusterOptions(flags: $0) }) { options.adoptProxies() }
    }

    var settings: ProxySettings {
        ProxySettings(
            environment: self.environment,
            fallback: SavedFlags.flags(in: self.file.lines.joined(separator: "\n"))
        )
    }

    func save() throws {
        try self.file.write(self.settings.variables.filter { !$0.value.isEmpty }.map { "\($0)=\($1)" }.sorted())
    }

    /// The lines that tell at a start which proxies are used. They contain no credentials.
    var summary: [String] {
        let (settings, given) = (self.settings, ProxySettings(environment: self.environment))
        let exempt = settings.variables["NO_PROXY"]?.nonEmpty.map { " and \($0)" } ?? ""
        return [("HTTPS", "HTTPS_PROXY"), ("HTTP", "HTTP_PROXY")].compactMap { scheme, name in
            let source = given.variables[name] == nil ? "\(name) in \(self.file.path)" : name
            do throws(TransportError) {
                return try settings.proxy(in: name).map {
                    "Proxy for \(scheme): \($0), except for the cluster itself\(exempt) (\(source))"
                }
            } catch {
                return "Warning: \(scheme) requests to other machines will fail: \(error) (\(source))"
            }
        }
    }
}

extension ClusterOptions {
    /// The node's proxies, with the cluster's own ranges and names exempt.
    var proxySettings: ProxySettings {
        var settings = NodeProxies(ClusterLayout(self).proxyVariables).settings
        let hosts = [self.nodeName, self.endpoint?.host, self.virtualIP?.description].compactMap(\.self)
        settings.exempt(
            (self.podRanges + self.serviceRanges).map(\.description) + [".svc", "." + self.domain],
            hosts: hosts + self.nodeAddresses.map(\.description)
        )
        return settings
    }

    /// Makes this process use the node's proxies.
    func adoptProxies() { ProxySettings.current = self.proxySettings }
}
