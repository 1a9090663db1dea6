internal import NIOCore

/// A handler in front of the HTTP/1.1 codecs. It reports incoming bytes, because the decoder emits nothing for a
/// partial head, and detects when all output has been sent. Confined to its event loop.
final class HTTP1ByteWatch: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    /// The handler to notify.
    weak var handler: HTTP1ServerHandler?
    private var context: ChannelHandlerContext?

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.context = nil
    }

    /// Closes the connection when what was written before has left it.
    func closeAfterFlush() {
        guard let context = self.context else { return }
        let promise = context.eventLoop.makePromise(of: Void.self)
        context.writeAndFlush(self.wrapOutboundOut(ByteBuffer()), promise: promise)
        context.close(after: promise.futureResult)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        self.handler?.bytesArrived()
        context.fireChannelRead(data)
    }
}
