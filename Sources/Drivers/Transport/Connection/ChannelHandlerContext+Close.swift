package import NIOCore
internal import NIOSSL

extension ChannelHandlerContext {
    /// The timeout for a peer to read pending data before its connection is closed.
    private static var closeTimeout: TimeAmount { .seconds(20) }

    /// Closes the connection once `lastWrite` is sent, because closing drops unsent data.
    /// - Parameter linger: the duration of a lingering close; nil for none.
    func close(after lastWrite: EventLoopFuture<Void>, lingering linger: TimeAmount? = nil) {
        let channel = self.channel
        let timer = self.eventLoop.scheduleTask(in: Self.closeTimeout) { channel.close(promise: nil) }
        lastWrite.whenComplete { _ in
            timer.cancel()
            guard let linger, channel.isActive else { return channel.close(promise: nil) }
            channel.close(lingering: linger)
        }
    }
}

extension TimeAmount {
    /// The longest lingering close of a stream of bytes, whose peer may be slow and still have a lot to read.
    package static var streamLinger: Self { .seconds(20) }
}

extension Channel {
    /// Ends the output, and closes once the peer has, or after `linger`. The caller must go on reading. Input that is
    /// unread or comes after a close causes a TCP reset, which destroys what the peer has yet to read (RFC 9112 §9.6).
    package func close(lingering linger: TimeAmount) {
        self.close(mode: .output, promise: nil)
        let end = self.eventLoop.scheduleTask(in: linger) { self.close(promise: nil) }
        self.closeFuture.whenComplete { _ in end.cancel() }
    }

    /// Closes a server's connection at once and drops unsent data. A TLS shutdown would keep that data for seconds if
    /// the peer does not read. Call it on the event loop.
    func abort() {
        let tls = try? self.pipeline.syncOperations.context(handlerType: NIOSSLServerHandler.self)
        if let tls { tls.close(promise: nil) } else { self.close(promise: nil) }
    }
}
