internal import Core
package import Logging
internal import Logs
internal import NIOCore
package import NIOPosix

/// Backpressure for a listener: leaves new connections in the kernel's backlog while they cannot be taken care of.
/// Confined to the listener's event loop.
final class AcceptPacer: ChannelInboundHandler {
    typealias InboundIn = any Channel

    /// The most connections that may wait for their event loop. They hold descriptors that no quota counts yet.
    private static let pendingMax = 16
    private static let retryDelay = TimeAmount.milliseconds(100)

    private let logger: Logger
    private var pendingCount = 0
    private var isBackingOff = false

    init(logger: Logger) {
        self.logger = logger
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let loop = Self.unwrapInboundIn(data).eventLoop
        context.fireChannelRead(data)
        self.pendingCount += 1
        self.update(context)
        // An event loop runs its tasks in order, so this one ends after the connection has been set up.
        loop.submit {}.hop(to: context.eventLoop).assumeIsolated().whenComplete { _ in
            self.pendingCount -= 1
            self.update(context)
        }
    }

    /// A failed accept(2), such as `EMFILE`, leaves the socket readable: without a pause the event loop would spin. The
    /// error is not passed on, because it would end the stream of an asynchronous listener.
    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard error is IOError else { return context.fireErrorCaught(error) }
        self.logger.failed(to: "accept connections", cause: error, logAfter: .zero)
        guard !self.isBackingOff else { return }
        self.isBackingOff = true
        self.update(context)
        context.eventLoop.assumeIsolated().scheduleTask(in: Self.retryDelay) {
            self.isBackingOff = false
            self.update(context)
        }
    }

    /// Merely holding back `read` would not pause the listener, because a failed accept leaves its read pending.
    private func update(_ context: ChannelHandlerContext) {
        let accepts = !self.isBackingOff && self.pendingCount < Self.pendingMax
        // It fails only once the listener is closed.
        try? context.channel.syncOptions?.setOption(.autoRead, value: accepts)
    }
}

extension ServerBootstrap {
    /// Makes the listener accept no faster than connections are set up, and wait when descriptors have run out.
    package func pacingAccepts(logger: Logger) -> ServerBootstrap {
        self.serverChannelInitializer { channel in
            channel.eventLoop.makeCompletedFuture {
                try channel.pipeline.syncOperations.addHandler(AcceptPacer(logger: logger))
            }
        }
    }
}
