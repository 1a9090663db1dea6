internal import Core
internal import Documents
internal import Settings

/// A TCP port of the host that leads to a port of the local nodes.
package struct PublishedPort: Codable, Hashable, Sendable, CustomStringConvertible {
    /// The host's address to listen at; nil for all of them.
    package var address: String?
    package var port: Int
    package var nodePort: Int

    /// The address at which only the host itself can connect.
    package static let loopback = "127.0.0.1"

    package init(address: String?, port: Int, nodePort: Int) {
        self.address = address
        self.port = port
        self.nodePort = nodePort
    }

    /// Makes a port that names no address.
    package init(_ port: Int, to nodePort: Int) { self.init(address: nil, port: port, nodePort: nodePort) }

    /// The form that `--publish` takes.
    package var description: String {
        (self.address.map { "\($0.asURLHost):" } ?? "") + "\(self.port):\(self.nodePort)"
    }

    /// The host's side, as in `127.0.0.1:8080` or `*:80`.
    package var place: String { "\(self.address?.asURLHost ?? "*"):\(self.port)" }

    /// True if only the host itself can connect.
    package var isLoopback: Bool { self.address.flatMap { IPAddress($0) }?.specialRange == .loopback }

    /// True if the host cannot listen at both.
    package func collides(with other: PublishedPort) -> Bool {
        self.port == other.port && (self.address == nil || other.address == nil || self.address == other.address)
    }
}

extension PublishedPort: SettingValue {
    static var form: SettingForm { .text("[[ADDRESS:]HOST_PORT:]NODE_PORT") }

    var json: JSONValue { .string(self.description) }

    /// Parses `[[ADDRESS:]HOST_PORT:]NODE_PORT[/tcp]`, as `docker run --publish` does. A port alone is the same on both
    /// sides.
    init(json: JSONValue) throws(InvalidSetting) {
        let text = json.string ?? json.text
        guard !text.hasSuffix("/udp"), !text.hasSuffix("/sctp") else {
            throw InvalidSetting("is not TCP, and only TCP ports can be published")
        }
        let mapping = text.hasSuffix("/tcp") ? text.dropLast(4) : text[...]
        let parts = mapping.split(separator: ":", omittingEmptySubsequences: false)
        let ports = parts.suffix(2).compactMap { Int($0) }.filter((1...65_535).contains)
        let host = parts.dropLast(2).joined(separator: ":")
        let isBracketed = host.hasPrefix("[") && host.hasSuffix("]")
        let address =
            parts.count == 3 || isBracketed ? IPAddress(isBracketed ? "\(host.dropFirst().dropLast())" : host) : nil
        guard ports.count == min(parts.count, 2), let port = ports.first, let nodePort = ports.last,
            parts.count <= 2 || address != nil
        else {
            throw InvalidSetting("is not [[ADDRESS:]HOST_PORT:]NODE_PORT, as in 30080, 8080:80 or 127.0.0.1:8080:80")
        }
        self.init(address: address?.description, port: port, nodePort: nodePort)
    }
}
