internal import Core
internal import Glibc

/// Checks whether a server could listen on a port.
package enum PortCheck {
    /// A port's transport protocol.
    package enum Transport: String, CaseIterable, Sendable {
        case tcp
        case udp
    }

    /// The reason why a port cannot be bound.
    package enum Problem: Equatable, Sendable, CustomStringConvertible {
        /// The port is in use. The holder is nil if `/proc` does not show it.
        case taken(port: Int, by: PortHolder?)
        case foreignAddress(String)
        case forRootOnly(port: Int)
        case other(String)

        /// Reads the `errno` of bind(2).
        package init(errno: Int32, _ transport: Transport, host: String, port: Int) {
            switch errno {
            case EADDRINUSE: self = .taken(port: port, by: PortHolder.find(transport, port: port))
            case EADDRNOTAVAIL: self = .foreignAddress(host)
            case EACCES: self = .forRootOnly(port: port)
            default: self = .other("listen at \(host.asURLHost):\(port): \(ErrorNumber.text(errno))")
            }
        }

        package var description: String {
            switch self {
            case .taken(let port, let holder): "port \(port) is taken by \(holder?.description ?? "another program")"
            case .foreignAddress(let host): "\(host) is not an address of this machine"
            case .forRootOnly(let port): "port \(port) is privileged and needs root"
            case .other(let text): text
            }
        }
    }

    /// Returns a random TCP port that is free at 127.0.0.1; nil if none was found. It lies below those that the kernel
    /// gives to outgoing connections, and below the node ports.
    package static func freeLoopbackPort(except reserved: Set<Int> = []) -> Int? {
        let candidates = (0..<100).map { _ in Int.random(in: 12_000..<30_000) }
        return candidates.first { !reserved.contains($0) && Self.problem(.tcp, host: "127.0.0.1", port: $0) == nil }
    }

    /// Briefly listens on a port and returns the problem, or nil if there is none.
    /// - Parameter host: an IP address.
    package static func problem(_ transport: Transport, host: String, port: Int) -> Problem? {
        guard let address = IPAddress(host) else { return .foreignAddress(host) }
        guard let socket = address.socket(transport == .tcp ? SOCK_STREAM : SOCK_DGRAM) else {
            return .other("make a socket: \(ErrorNumber.text(Glibc.errno))")
        }
        var isReused: Int32 = 1
        setsockopt(socket.number, SOL_SOCKET, SO_REUSEADDR, &isReused, socklen_t(MemoryLayout<Int32>.size))
        let bound = address.withSocketAddress(port: port) { bind(socket.number, $0, $1) }
        // With SO_REUSEADDR, only listen(2) reveals another listener.
        guard bound == 0, transport == .udp || listen(socket.number, 1) == 0 else {
            return Problem(errno: Glibc.errno, transport, host: host, port: port)
        }
        return nil
    }
}
