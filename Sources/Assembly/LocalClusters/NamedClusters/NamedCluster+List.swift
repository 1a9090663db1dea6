internal import Glibc
internal import Machines
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Settings

extension NamedCluster {
    /// The places at which the machine reaches a cluster. Those of a part that is off are nil.
    struct Addresses {
        var api: ControlPlaneEndpoint
        var ingressHost = "localhost"
        var httpPort: Int?
        var httpsPort: Int?
        var registry: String?

        var httpURL: String? { self.httpPort.map { "http://\(self.ingressHost):\($0)" } }

        var ingress: String? {
            guard let httpURL, let httpsPort else { return nil }
            return "\(httpURL) https://\(self.ingressHost):\(httpsPort)"
        }
    }

    func addresses() throws -> Addresses {
        let settings = self.settings
        let ports = PrivatePorts(settings, automatic: try self.record().ports, hasRoot: getuid() == 0)
        var addresses = Addresses(api: ports.apiEndpoint, registry: settings.localRegistry.name)
        guard settings.ingress.enabled else { return addresses }
        let http = ports.all(served: [settings.ingress.httpPort]).first { $0.nodePort == settings.ingress.httpPort }
        if let host = http?.address, ![PublishedPort.loopback, "0.0.0.0"].contains(host) {
            addresses.ingressHost = host
        }
        addresses.httpPort = http?.port
        addresses.httpsPort = ports.hostPort(for: settings.ingress.httpsPort)
        return addresses
    }

    private var state: String {
        switch self.files.machine.state {
        case .unknown: "unknown"
        case .on(let holder) where Self.runsNode(on: holder): "running"
        case .on, .off: self.isProvisional ? "starting" : "stopped"
        }
    }

    fileprivate var row: [String] {
        let nodes = self.settings.localNodes
        let addresses = try? self.addresses()
        let places = [addresses?.api.url, addresses?.httpURL, addresses?.registry]
        let count = (nodes.count ?? 1) - nodes.removed.count
        return [self.name, self.state, "\(count)"] + places.map { $0 ?? "<none>" }
    }
}

extension ClusterHome {
    /// Returns the lines of `martlet cluster list`: a table of the clusters, and one of the saved ones if there are
    /// any.
    package func listing() throws -> [String] {
        let clusters = [["NAME", "STATUS", "NODES", "API", "INGRESS", "REGISTRY"]] + (try self.all().map(\.row))
        let saved = try SavedCluster.all(in: self).map(\.row)
        let lines = TextColumns(rows: clusters, gap: 3).lines
        guard !saved.isEmpty else { return lines }
        return lines + [""] + TextColumns(rows: [["SAVED", "AGE", "VERSION"]] + saved, gap: 3).lines
    }
}
