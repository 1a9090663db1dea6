internal import NIOCore
internal import NIOSSL

extension ChannelHandlerContext {
    /// The timeout for a peer to read pending data before its connection is closed.
    private static var closeTimeout: TimeAmount { .seconds(20) }

    /// Closes the connection once `lastWrite` is sent, because closing drops unsent data.
    /// - Parameter linger: the duration of a lingering close, in which input is read and dropped so that no reset
    ///   overtakes the last bytes (RFC 9112 §9.6); nil for none.
    func close(after lastWrite: EventLoopFuture<Void>, lingering linger: TimeAmount? = nil) {
        let channel = self.channel
        let timer = self.eventLoop.scheduleTask(in: Self.closeTimeout) { channel.close(promise: nil) }
        lastWrite.whenComplete { _ in
            timer.cancel()
            guard let linger, channel.isActive else { return channel.close(promise: nil) }
            channel.close(mode: .output, promise: nil)
            let end = channel.eventLoop.scheduleTask(in: linger) { channel.close(promise: nil) }
            channel.closeFuture.whenComplete { _ in end.cancel() }
        }
    }
}

extension Channel {
    /// Closes a server's connection at once and drops unsent data. A TLS shutdown would keep that data for seconds if
    /// the peer does not read. Call it on the event loop.
    func abort() {
        let tls = try? self.pipeline.syncOperations.context(handlerType: NIOSSLServerHandler.self)
        if let tls { tls.close(promise: nil) } else { self.close(promise: nil) }
    }
}
