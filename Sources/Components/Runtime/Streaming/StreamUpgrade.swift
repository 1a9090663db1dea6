internal import Streams
internal import Transport

/// The HTTP upgrade handshake of a streaming request.
enum StreamUpgrade {
    typealias HandshakeError = WebSocketUpgrade.HandshakeError

    static let portForwardProtocol = "portforward.k8s.io"
    /// SPDY inside of WebSocket messages (KEP-4006).
    static let tunnelledPortForward = "SPDY/3.1+portforward.k8s.io"
    static let remoteCommandProtocols = [
        "v4.channel.k8s.io", "v3.channel.k8s.io", "v2.channel.k8s.io", "channel.k8s.io",
    ]

    static func isSPDY(_ headers: HTTPHeaders) -> Bool {
        headers.first("upgrade")?.lowercased() == "spdy/3.1"
    }

    /// Returns the first channel protocol that a WebSocket client offers, of one of `versions`. The unversioned
    /// protocol, named "", is always accepted, and applies if the client offers none.
    static func channels(_ offered: [String], of versions: ClosedRange<Int> = 1...5) -> (name: String, ChannelProtocol)?
    {
        for name in offered.isEmpty ? [""] : offered {
            guard let channels = ChannelProtocol(name: name) else { continue }
            if name.isEmpty || versions.contains(channels.version) { return (name, channels) }
        }
        return nil
    }

    /// Checks the ports of a port-forward over a channel protocol, which cannot name any later.
    static func check(ports: [Int32]) throws(HandshakeError) {
        if ports.isEmpty { throw HandshakeError(status: 400, message: "query parameter \"port\" is required") }
        if let port = ports.first(where: { !(1...65_535).contains($0) }) {
            throw HandshakeError(status: 400, message: "port \"\(port)\" must be \(port < 1 ? "> 0" : "< 65536")")
        }
    }

    /// The first subprotocol that is offered and served; clients that offer none get "".
    static func choose(_ headers: HTTPHeaders, from served: [String]) throws(HandshakeError) -> String {
        let offered = headers.items("x-stream-protocol-version")
        if offered.isEmpty { return "" }
        if let chosen = offered.first(where: served.contains) { return chosen }
        var headers: HTTPHeaders = [:]
        for name in served { headers.append("x-accepted-stream-protocol-versions", name) }
        throw HandshakeError(
            status: 403,
            message: "unable to negotiate protocol: client supports [\(offered.joined(separator: " "))], "
                + "server accepts [\(served.joined(separator: " "))]",
            headers: headers
        )
    }
}
