internal import NIOCore
internal import Transport

/// A TCP connection as a stream of bytes. It reads only on demand, so that a slow reader holds the peer back.
final class SocketConnection: ByteConnection {
    private final class Receiver: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer

        private let pipe: BytePipe

        init(_ pipe: BytePipe) { self.pipe = pipe }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) { self.pipe.append(Self.unwrapInboundIn(data)) }
        func handlerRemoved(context: ChannelHandlerContext) { self.pipe.finish() }
        func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }
    }

    let channel: any Channel
    private let pipe = BytePipe()

    /// Takes over a channel that is not active yet, on its event loop.
    init(_ channel: any Channel) throws {
        self.channel = channel
        let buffers = AdaptiveRecvByteBufferAllocator(minimum: 1024, initial: 16 << 10, maximum: 256 << 10)
        try channel.syncOptions?.setOption(.autoRead, value: false)
        try channel.syncOptions?.setOption(.maxMessagesPerRead, value: 1)
        try channel.syncOptions?.setOption(.recvAllocator, value: buffers)
        try channel.syncOptions?.setOption(.tcpOption(.tcp_nodelay), value: 1)
        try channel.pipeline.syncOperations.addHandler(Receiver(self.pipe))
    }

    func read() async -> ByteBuffer? {
        self.channel.read()
        return await self.pipe.next()
    }

    func write(_ bytes: ByteBuffer) async throws { try await self.channel.writeAndFlush(bytes) }

    func finish() async { self.channel.close(lingering: .streamLinger) }

    func close() { self.channel.close(promise: nil) }
}
