internal import Core
internal import Documents
internal import Glibc
internal import Linux
internal import Runtime
internal import Settings

/// The network of a node without root, which slirp4netns connects to the host's. Its calls block.
package struct RootlessNetwork: Sendable {
    /// The directory that the node shares with slirp4netns.
    package static let directory = "/var/lib/martlet-network"
    /// The socket of its API (slirp4netns(1)).
    package static let socket = Self.directory + "/api.sock"
    /// The address at which it passes queries on to the host's name server.
    package static let nameServer = "10.0.2.3"
    /// The number that is added to a privileged port, so that ingress is at 8080 and 8443.
    private static let offset = 8000
    private static let privilegedPorts = 0..<1024
    private static let loopback = "127.0.0.1"

    /// True inside the namespaces of a user's cluster.
    package static var isInUse: Bool { UserNamespace.current != nil && Files.exists(Self.directory) }

    private let options: ClusterOptions

    /// Returns nil for any other node.
    package init?(_ options: ClusterOptions) {
        guard Self.isInUse else { return nil }
        self.options = options
    }

    /// Publishes the API and the chosen ports, and returns a problem for each that the host refuses.
    package func portProblems() throws -> [String] {
        try self.publish(served: self.options.watchPublishedPorts()()).compactMap { entry in
            let isAPI = entry.mapping.nodePort == self.options.apiServer.port
            let isChosen = self.options.localNodes.publish.contains { $0.port == entry.mapping.port }
            guard let failure = entry.failure, isAPI || isChosen else { return nil }
            let flag = isAPI ? self.options.apiServer.$port.flag : self.options.localNodes.$publish.flag
            return "\(entry.mapping.place) cannot be published (\(failure)): choose another port with \(flag)"
        }
    }

    /// Opens and closes the host's ports until it has those of the API, the chosen ones, and those that are served.
    func publish(served: Set<Int>) throws -> [PublicationRecord.Entry] {
        let wanted = self.ports(served: served)
        let answer = try Self.call("list_hostfwd")
        var open: Set<PublishedPort> = []
        for entry in (answer["return"] ?? answer)["entries"]?.array ?? [] {
            let port = wanted.first { Self.fields(of: $0).allSatisfy { entry[$0.key] == $0.value } }
            if let port { open.insert(port) } else { try Self.call("remove_hostfwd", ["id": entry["id"] ?? .null]) }
        }
        return try wanted.map { port in
            let isOpen = try open.contains(port) || Self.call("add_hostfwd", Self.fields(of: port))["error"] == nil
            // slirp4netns does not tell why.
            let cause =
                Self.privilegedPorts.contains(port.port)
                ? "only root may use it" : "it is taken, or no IPv4 address of this machine"
            return PublicationRecord.Entry(mapping: port, failure: isOpen ? nil : cause)
        }
    }

    private func ports(served: Set<Int>) -> [PublishedPort] {
        let section = self.options.localNodes
        let api = self.options.apiServer.port
        let privileged = served.filter(Self.privilegedPorts.contains)
        let moved = privileged.map { PublishedPort(port: $0 + Self.offset, nodePort: $0) }.filter { port in
            !section.publish.contains { $0.nodePort == port.nodePort || $0.port == port.port }
        }
        let address = section.publishAddress?.description ?? Self.loopback
        let publication = PortPublication(chosen: section.publish + moved, address: address)
        // The user's kubeconfig has this address.
        let local = address == "0.0.0.0" ? [] : [PublishedPort(address: Self.loopback, port: api, nodePort: api)]
        let others = publication.ports(served: served.union([api]))
        return local + others.filter { !local.contains($0) }
    }

    private static func fields(of port: PublishedPort) -> [String: JSONValue] {
        [
            "proto": "tcp", "host_addr": .string(port.address ?? ""), "host_port": .integer(Int64(port.port)),
            "guest_port": .integer(Int64(port.nodePort)),
        ]
    }

    @discardableResult
    private static func call(_ command: String, _ arguments: [String: JSONValue] = [:]) throws -> JSONValue {
        let request: JSONValue = ["execute": .string(command), "arguments": .object(JSONObject(byKey: arguments))]
        let connection = try UnixSocket.connect(to: Self.socket)
        try connection.writeAll(try JSONFile.encode(request))
        shutdown(connection.number, Int32(SHUT_WR))
        var poller = Poller()
        _ = poller.add(connection, for: .reading)
        guard try poller.wait(milliseconds: 30_000) > 0 else {
            throw BootstrapError(.process, "slirp4netns does not answer: kill it, and it is started again")
        }
        let answer = try Files.read(connection, Self.socket, upTo: 1 << 20)
        return try JSONFile.decode(JSONValue.self, from: answer, "the answer of slirp4netns")
    }
}
