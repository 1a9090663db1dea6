internal import Glibc

/// Tries whether a server could listen at a port.
package enum PortCheck {
    /// A port's transport protocol.
    package enum Transport: String, CaseIterable, Sendable {
        case tcp
        case udp
    }

    /// The reason why a port cannot be bound.
    package enum Problem: Equatable, Sendable, CustomStringConvertible {
        /// By whom, as far as `/proc` tells.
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
            default: self = .other("listen at \(host):\(port): \(ErrorNumber.text(errno))")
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

    /// Listens at a port for a moment; nil when that works.
    /// - Parameter host: an IPv4 address.
    package static func problem(_ transport: Transport, host: String, port: Int) -> Problem? {
        let kind = transport == .tcp ? SOCK_STREAM : SOCK_DGRAM
        let number = socket(AF_INET, Int32(kind.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0)
        guard number >= 0 else { return .other("make a socket: \(ErrorNumber.text(Glibc.errno))") }
        let socket = Descriptor(takingOwnership: number)
        var isReused: Int32 = 1
        setsockopt(number, SOL_SOCKET, SO_REUSEADDR, &isReused, socklen_t(MemoryLayout<Int32>.size))
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(truncatingIfNeeded: port).bigEndian
        guard inet_pton(AF_INET, host, &address.sin_addr) == 1 else { return .foreignAddress(host) }
        let bound = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(socket.number, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        // With addresses that are used again only listen(2) tells of another listener.
        guard bound == 0, transport == .udp || listen(socket.number, 1) == 0 else {
            return Problem(errno: Glibc.errno, transport, host: host, port: port)
        }
        return nil
    }
}
