internal import Core
internal import Linux

extension ResolverConfiguration {
    /// Reads the host's resolver configuration for use by pods. If it lists only a loopback server, which no pod can
    /// reach, that server's upstreams are used.
    /// - Parameter uplink: where systemd-resolved names the servers that it asks itself.
    init(ofHostAt path: String, uplink: String = "/run/systemd/resolve/resolv.conf") {
        self.init(parsing: Files.line(path) ?? "")
        guard !self.servers.isEmpty, self.servers.allSatisfy({ IPAddress($0)?.specialRange == .loopback }),
            let text = Files.line(uplink)
        else { return }
        self = ResolverConfiguration(parsing: text)
    }
}
