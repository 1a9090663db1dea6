internal import Core
internal import DNSMessages
internal import Glibc
internal import Linux
internal import NIOCore
internal import NIOPosix

/// Takes queries over UDP and TCP at one address, until cancelled.
struct DNSListener: Sendable {
    /// Idle timeout of a TCP connection.
    private static let idleTime = TimeAmount.seconds(10)
    /// TCP connections at a time; more wait to be accepted. As many as BIND takes (`tcp-clients`).
    private static let connectionsMax = 150

    let address: String
    let port: Int
    let permission: QueryPermission
    let responder: QueryResponder

    /// Binds both sockets, tells `didBind` the port, and serves.
    func run(didBind: @Sendable (Int) -> Void = { _ in }) async throws {
        let socket = try DatagramSocket(address: self.address, port: self.port)
        let datagrams = try await Self.channel(of: socket)
        let boundPort = datagrams.channel.localAddress?.port ?? self.port
        let streams = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .bind(host: self.address, port: boundPort) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandlers(
                        IdleStateHandler(allTimeout: Self.idleTime),
                        IdleCloser()
                    )
                    return try NIOAsyncChannel<ByteBuffer, ByteBuffer>(wrappingChannelSynchronously: channel)
                }
            }
        didBind(boundPort)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("UDP listener") { try await self.serve(datagrams, answeringBy: socket) }
            group.addPart("TCP listener") { try await self.serve(streams) }
            try await group.next()
        }
    }

    /// Reads from the socket. The bootstrap's own way to an asynchronous channel of a bound socket fails always
    /// (SwiftNIO 2.101), so that this one is wrapped before it reads.
    private static func channel(
        of socket: DatagramSocket
    ) async throws -> NIOAsyncChannel<AddressedEnvelope<ByteBuffer>, Never> {
        let channel = try await DatagramBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelOption(.autoRead, value: false)
            .withBoundSocket(try socket.duplicate())
            .get()
        let wrapped = try await channel.eventLoop.submit {
            try NIOAsyncChannel<AddressedEnvelope<ByteBuffer>, Never>(wrappingChannelSynchronously: channel)
        }.get()
        try await channel.setOption(.autoRead, value: true).get()
        return wrapped
    }

    private func serve(
        _ channel: NIOAsyncChannel<AddressedEnvelope<ByteBuffer>, Never>,
        answeringBy socket: DatagramSocket
    ) async throws {
        try await channel.executeThenClose { inbound in
            try await withThrowingDiscardingTaskGroup { group in
                for try await envelope in inbound {
                    let bytes = Array(envelope.data.readableBytesView)
                    let peer = envelope.remoteAddress
                    guard self.permission.includes(peer) else {
                        if let refusal = self.responder.refusal(of: bytes) { socket.send(refusal, to: peer) }
                        continue
                    }
                    switch self.responder.immediateAnswer(bytes, sizeBytesMax: nil) {
                    case .none:
                        continue
                    case .reply(let answer):
                        socket.send(answer, to: peer)
                    case .needsUpstream:
                        group.addTask {
                            guard let answer = await self.responder.completeAnswer(bytes, overTCP: false) else {
                                return
                            }
                            socket.send(answer, to: peer)
                        }
                    }
                }
            }
        }
    }

    private func serve(_ channel: NIOAsyncChannel<NIOAsyncChannel<ByteBuffer, ByteBuffer>, Never>) async throws {
        try await channel.executeThenClose { connections in
            try await withThrowingTaskGroup(of: Void.self) { group in
                var count = 0
                for try await connection in connections {
                    if count == Self.connectionsMax { try await group.next() } else { count += 1 }
                    // A connection that breaks is its own end only.
                    group.addTask { try? await self.serve(connection: connection) }
                }
            }
        }
    }

    private func serve(connection: NIOAsyncChannel<ByteBuffer, ByteBuffer>) async throws {
        // Strangers' connections are closed at once: held open, they would use up what there is.
        let isPermitted = self.permission.includes(connection.channel.remoteAddress)
        try await connection.executeThenClose { inbound, outbound in
            guard isPermitted else { return }
            var frames = StreamFrames()
            for try await chunk in inbound {
                frames.append(chunk)
                while let query = frames.next() {
                    guard let answer = await self.responder.completeAnswer(query, overTCP: true) else { return }
                    try await outbound.write(StreamFrames.frame(answer))
                }
            }
        }
    }
}

extension DNSListener {
    /// Closes a connection that has been silent too long. Lives on its channel's event loop.
    final class IdleCloser: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer

        func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
            if event is IdleStateHandler.IdleStateEvent {
                context.close(promise: nil)
            } else {
                context.fireUserInboundEventTriggered(event)
            }
        }
    }
}

extension DNSListener {
    /// A bound UDP socket.
    ///
    /// Queries come in by an event loop's channel. Answers go out past it, since a channel closes at the first datagram
    /// that the kernel refuses: one to port 0, to a broadcast address, or one that a firewall holds back.
    private struct DatagramSocket: Sendable {
        private let descriptor: Descriptor

        /// Binds to an address; port 0 picks one.
        init(address: String, port: Int) throws {
            let place = try SocketAddress(ipAddress: address, port: port)
            let family = if case .v6 = place { AF_INET6 } else { AF_INET }
            let kind = SOCK_DGRAM.rawValue | SOCK_NONBLOCK.rawValue | SOCK_CLOEXEC.rawValue
            let number = socket(family, Int32(kind), 0)
            guard number >= 0 else { throw SyscallError(call: "socket", errno: errno) }
            self.descriptor = Descriptor(takingOwnership: number)
            // Without SO_REUSEADDR, by which a second server would take the first one's queries away.
            let result = place.withSockAddr { bind(number, $0, socklen_t($1)) }
            guard result == 0 else { throw SyscallError(call: "bind", object: "UDP \(address):\(port)", errno: errno) }
        }

        /// Another descriptor of the socket, which the caller closes.
        func duplicate() throws -> Int32 { try self.descriptor.duplicate() }

        /// Sends without waiting. What cannot be sent is lost, as any datagram may be.
        func send(_ bytes: [UInt8], to peer: SocketAddress) {
            _ = peer.withSockAddr { address, size in
                sendto(self.descriptor.number, bytes, bytes.count, 0, address, socklen_t(size))
            }
        }
    }
}
