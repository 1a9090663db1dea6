internal import NIOCore
internal import NIOPosix
package import Transport

/// TCP connections on which nothing is ever sent.
package struct IdleConnections: Sendable {
    private var channels: [any Channel] = []

    /// Opens the connections one after the other.
    package init(_ count: Int, to endpoint: HTTPEndpoint) async throws {
        guard case .tcp(let host, let port) = endpoint else { throw TransportError(.connectFailed, "connect") }
        for _ in 0..<count {
            let bootstrap = ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            self.channels.append(try await bootstrap.connect(host: host, port: port).get())
        }
    }

    /// The number of connections that the server has not closed.
    package var openCount: Int { self.channels.count { $0.isActive } }

    /// Closes those that are left.
    package func close() {
        for channel in self.channels { channel.close(promise: nil) }
    }
}
