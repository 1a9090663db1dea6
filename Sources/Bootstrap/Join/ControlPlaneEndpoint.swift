internal import ArgumentParser
internal import Core
internal import KubernetesAPI

/// The address at which nodes reach the API server: an IPv4 address or a DNS name, and a port.
struct ControlPlaneEndpoint: Hashable, Sendable, CustomStringConvertible {
    var host: String
    var port: Int

    var description: String { "\(self.host):\(self.port)" }
    var url: String { "https://\(self)" }

    /// This machine's address on the way there, or for a DNS name on the default route; nil without such a route.
    var localAddress: String? { NodeAddress.address(towards: IPAddress(self.host) ?? NodeAddress.elsewhere) }
}

extension ControlPlaneEndpoint: ExpressibleByArgument {
    /// Reads `HOST` or `HOST:PORT`; the port is 6443 by default.
    init?(argument: String) {
        let parts = argument.lowercased().split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
        guard let port = parts.count == 2 ? Int(parts[1]) : 6443, (1...65_535).contains(port),
            NameRules.dnsSubdomain(String(parts[0])).isEmpty
        else { return nil }
        self.init(host: String(parts[0]), port: port)
    }
}
