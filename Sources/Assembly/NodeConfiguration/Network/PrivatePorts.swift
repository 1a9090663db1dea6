package import NodeState
internal import Settings

/// The choice of the host's ports that lead into a `PrivateNetwork`. It does no I/O.
package struct PrivatePorts: Sendable {
    static let privileged = 0..<1024
    /// The number that is added to a privileged port without root, so that ingress is at 8080 and 8443.
    package static let offset = 8000

    private let settings: NodeSettings
    private let automatic: [PublishedPort]
    private let hasRoot: Bool

    /// - Parameter automatic: the ports that were chosen for a named cluster. The settings override them.
    package init(_ settings: NodeSettings, automatic: [PublishedPort], hasRoot: Bool) {
        self.settings = settings
        self.automatic = automatic
        self.hasRoot = hasRoot
    }

    /// Returns the ports to publish: those of the API, the chosen ones, and one for each that the nodes serve.
    package func all(served: Set<Int>) -> [PublishedPort] {
        let api = self.settings.apiServer.port
        let served = served.union([api])
        let chosen = self.settings.chosenPorts
        let moved = served.compactMap(self.moved).filter { port in
            !chosen.contains { $0.nodePort == port.nodePort || $0.port == port.port }
        }
        let address = self.settings.localNodes.publishAddress?.description ?? PublishedPort.loopback
        let ports = PortPublication(chosen: chosen + moved, address: address).ports(served: served)
        guard !ports.contains(where: self.leadsToAPIFromLoopback) else { return ports }
        // The user's kubeconfig has this address.
        let port = ports.first { $0.nodePort == api }?.port ?? api
        return [PublishedPort(address: PublishedPort.loopback, port: port, nodePort: api)] + ports
    }

    /// The address at which the host reaches the API server.
    package var apiEndpoint: ControlPlaneEndpoint {
        let port = self.all(served: []).first(where: self.leadsToAPIFromLoopback)?.port
        return ControlPlaneEndpoint(host: PublishedPort.loopback, port: port ?? self.settings.apiServer.port)
    }

    /// Returns the host's port for a port of the nodes, once they serve it.
    package func hostPort(for nodePort: Int) -> Int? {
        self.all(served: [nodePort]).first { $0.nodePort == nodePort }?.port
    }

    private func leadsToAPIFromLoopback(_ port: PublishedPort) -> Bool {
        port.nodePort == self.settings.apiServer.port && [PublishedPort.loopback, "0.0.0.0"].contains(port.address)
    }

    /// Returns nil for a port that is published under its own number.
    private func moved(_ nodePort: Int) -> PublishedPort? {
        if let port = self.automatic.first(where: { $0.nodePort == nodePort }) { return port }
        guard !self.hasRoot, Self.privileged.contains(nodePort) else { return nil }
        return PublishedPort(nodePort + Self.offset, to: nodePort)
    }
}
