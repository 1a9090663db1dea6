internal import ClientSession
internal import KubernetesAPI

/// Resolves port names and Service ports to the pod's port numbers.
struct PortNames {
    var pod: CoreV1.Pod
    /// The service whose ports are meant; nil: the pod's own.
    var service: CoreV1.Service?

    /// Returns the mappings with port numbers only.
    ///
    /// - Throws: `CommandError` for ports that do not exist or are UDP only.
    func resolve(_ texts: [String]) throws -> [String] {
        let datagrams = self.datagramPorts
        for text in texts {
            let remote = Self.split(text).remote
            if datagrams.contains(try self.number(remote)) {
                throw CommandError("UDP protocol is not supported for \(remote)")
            }
        }
        return try texts.map { text in
            let (local, remote) = Self.split(text)
            guard let service = self.service else { return Self.join(local, try self.podPort(remote)) }
            let port = try self.number(remote)
            let target = String(try self.target(of: port, service))
            let isOneName = Int(remote) == nil && local == remote
            return Self.join(isOneName ? String(port) : local, target)
        }
    }

    private static func split(_ text: String) -> (local: String, remote: String) {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        return parts.count == 2 ? (parts[0], parts[1]) : (parts[0], parts[0])
    }

    private static func join(_ local: String, _ remote: String) -> String {
        local == remote ? remote : "\(local):\(remote)"
    }

    private func podPort(_ text: String) throws -> String {
        Int(text) == nil ? String(try self.containerPort(named: text)) : text
    }

    /// The number of a port of the service, or of the pod where there is none.
    private func number(_ text: String) throws -> Int {
        if let number = Int(text) { return number }
        guard let service = self.service else { return try self.containerPort(named: text) }
        guard let port = service.spec.ports.first(where: { $0.name == text }) else {
            throw CommandError("Service '\(service.metadata.name)' does not have a named port '\(text)'")
        }
        return Int(port.port)
    }

    private func containerPort(named name: String) throws -> Int {
        for container in self.pod.spec.containers {
            if let port = container.ports.first(where: { $0.name == name }) { return Int(port.containerPort) }
        }
        throw CommandError("Pod '\(self.pod.metadata.name)' does not have a named port '\(name)'")
    }

    private func target(of number: Int, _ service: CoreV1.Service) throws -> Int {
        guard let port = service.spec.ports.first(where: { Int($0.port) == number }) else {
            throw CommandError("Service \(service.metadata.name) does not have a service port \(number)")
        }
        if service.spec.clusterIP == "None" { return number }
        let target = Describing.text(port.targetPort)
        if target.isEmpty || target == "0" { return number }
        return try Int(target) ?? self.containerPort(named: target)
    }

    /// Ports that are of UDP alone.
    private var datagramPorts: Set<Int> {
        let ports =
            self.service.map { $0.spec.ports.map { (Int($0.port), $0.`protocol`) } }
            ?? self.pod.spec.containers.flatMap { $0.ports.map { (Int($0.containerPort), $0.`protocol`) } }
        let streams = Set(ports.filter { $0.1 != .udp && $0.1 != .sctp }.map(\.0))
        return Set(ports.filter { $0.1 == .udp }.map(\.0)).subtracting(streams)
    }
}
