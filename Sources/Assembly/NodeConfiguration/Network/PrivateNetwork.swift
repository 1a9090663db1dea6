internal import Core
internal import Documents
internal import Glibc
internal import Linux
package import NodeState
internal import Reporting
internal import Runtime
internal import Settings
internal import Supervision

/// The network of a named cluster or of one without root, which slirp4netns connects to the host's. Its calls block.
package struct PrivateNetwork: Sendable {
    /// The socket of the API of slirp4netns(1).
    package static let socket = ClusterLayout.privateNetworkDirectory + "/api.sock"
    /// The address at which it passes queries on to the host's name server.
    package static let nameServer = "10.0.2.3"

    /// True inside the namespaces of such a cluster.
    package static var isInUse: Bool { Files.exists(ClusterLayout.privateNetworkDirectory) }

    /// The directory that has the node's /var/lib, as its user sees it; nil unless this is a cluster without root and
    /// without a name.
    package static var userDirectory: String? {
        Self.isInUse && NamedClusterRecord.current == nil ? UserDirectories.data.map(UserDirectories.own) : nil
    }

    private let options: ClusterOptions
    /// The choice of the host's ports.
    package let ports: PrivatePorts

    /// Returns nil outside of such a cluster, and for one of its local nodes, whose host publishes their ports.
    package init?(_ options: ClusterOptions) {
        guard Self.isInUse, NodePlacement(options).ownsMachine else { return nil }
        self.options = options
        let automatic = NamedClusterRecord.current?.ports ?? []
        self.ports = PrivatePorts(options.settings, automatic: automatic, hasRoot: UserNamespace.current == nil)
    }

    /// Publishes the API and the chosen ports, and returns a problem for each that the host refuses.
    /// - Parameter served: the ports that the node's components serve to the world.
    package func portProblems(served: Set<Int>) throws -> [String] {
        try self.publish(served: served).compactMap { entry in
            guard let failure = entry.failure, let setting = self.setting(of: entry.mapping) else { return nil }
            return "\(entry.mapping.place) cannot be published (\(failure)): choose another port with \(setting.flag)"
        }
    }

    /// Returns the setting that moves a port without which the cluster must not start; nil for any other port.
    private func setting(of port: PublishedPort) -> (any AnySetting)? {
        let publish = self.options.localNodes.$publish
        if publish.wrappedValue.contains(where: { $0.port == port.port }) { return publish }
        if port.nodePort == self.options.localRegistry.port { return self.options.localRegistry.$port }
        guard port.nodePort == self.options.apiServer.port else { return nil }
        return port.port == port.nodePort ? self.options.apiServer.$port : publish
    }

    /// Opens and closes the host's ports until it has those of the API, the chosen ones, and those that are served.
    package func publish(served: Set<Int>) throws -> [PublicationRecord.Entry] {
        let wanted = self.ports.all(served: served)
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
                PrivatePorts.privileged.contains(port.port) && UserNamespace.current != nil
                ? "only root may use it" : "it is taken, or no IPv4 address of this machine"
            return PublicationRecord.Entry(mapping: port, failure: isOpen ? nil : cause)
        }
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
