internal import Core

/// The settings that choose the `PublishedPort`s of a cluster of local nodes. It does no I/O.
struct PortPublication: Hashable, Sendable {
    static let flagNames = ["--publish", "--publish-address"]
    private static let chosenMax = 256

    private var chosen: [PublishedPort] = []
    /// The address of the ports that name none; nil for all of the host's.
    private var address: String?

    /// Parses the values of the flags. Throws for the first that is wrong.
    init(ports: String?, address: String?) throws(BootstrapError) {
        if let address {
            guard let parsed = IPAddress(address) else {
                throw BootstrapError(.badOption, "--publish-address \(address) is no IP address, such as 127.0.0.1")
            }
            self.address = parsed.description
        }
        let texts = (ports ?? "").split(separator: ",")
        guard texts.count <= Self.chosenMax else {
            throw BootstrapError(.badOption, "--publish takes \(Self.chosenMax) ports at most")
        }
        for text in texts {
            let port = try PublishedPort(parsing: String(text))
            if let other = self.chosen.first(where: { self.placed($0).collides(with: self.placed(port)) }) {
                throw BootstrapError(.badOption, "--publish \(other) and \(port) have the same port of the host")
            }
            self.chosen.append(port)
        }
    }

    /// The flags that are set, in their normal spelling.
    var flags: [String: String] {
        let ports = self.chosen.map(\.description).joined(separator: ",")
        return ["--publish": ports, "--publish-address": self.address ?? ""].filter { !$0.value.isEmpty }
    }

    /// Returns all ports to publish, sorted.
    /// - Parameter served: the ports of the API and of ingress. Each is published under its own number, unless a chosen
    ///   port leads to it or has taken that number.
    func ports(served: Set<Int>) -> [PublishedPort] {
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
