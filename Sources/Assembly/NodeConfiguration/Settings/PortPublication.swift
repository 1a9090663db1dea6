internal import Core
package import NodeState

/// The settings that choose the `PublishedPort`s of a cluster of local nodes. It does no I/O.
package struct PortPublication: Hashable, Sendable {
    let chosen: [PublishedPort]
    /// The address of the ports that name none; nil for all of the host's.
    let address: String?

    /// The first two of the chosen ports at which the host cannot both listen.
    var collision: (PublishedPort, PublishedPort)? {
        for (index, port) in self.chosen.enumerated() {
            let other = self.chosen[..<index].first { self.placed($0).collides(with: self.placed(port)) }
            if let other { return (other, port) }
        }
        return nil
    }

    /// Returns all ports to publish, sorted.
    /// - Parameter served: the ports of the API and of ingress. Each is published under its own number, unless a chosen
    ///   port leads to it or has taken that number.
    package func ports(served: Set<Int>) -> [PublishedPort] {
        let chosen = self.chosen.map(self.placed)
        let usual = served.map { PublishedPort(address: self.address, port: $0, nodePort: $0) }.filter { port in
            !chosen.contains { $0.nodePort == port.nodePort || $0.collides(with: port) }
        }
        return (chosen + usual).sorted { ($0.port, $0.place) < ($1.port, $1.place) }
    }

    private func placed(_ port: PublishedPort) -> PublishedPort {
        PublishedPort(address: port.address ?? self.address, port: port.port, nodePort: port.nodePort)
    }
}
