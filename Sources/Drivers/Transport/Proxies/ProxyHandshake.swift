internal import NIOCore
internal import NIOTLS

/// Waits until a connection to a proxy can carry the client's own protocol: for TLS with the proxy, and for the answer
/// to CONNECT (RFC 9110 §9.3.6). Then it leaves the pipeline. Confined to its event loop.
final class ProxyHandshake: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private static let answerBytesMax = 64 << 10

    private let proxy: HTTPProxy
    private let target: String?
    private let timeout: Duration
    private let promise: EventLoopPromise<ClientConnection>
    private let proceed: (any Channel) throws -> Void
    private var answer: [UInt8] = []
    private var timer: Scheduled<Void>?

    /// - Parameters:
    ///   - target: the host and port of the tunnel; nil if the proxy is to get the requests themselves.
    ///   - proceed: adds the handlers that take the connection over, and complete the promise.
    init(
        _ proxy: HTTPProxy,
        target: String?,
        timeout: Duration,
        promise: EventLoopPromise<ClientConnection>,
        proceed: @escaping (any Channel) throws -> Void
    ) {
        self.proxy = proxy
        self.target = target
        self.timeout = timeout
        self.promise = promise
        self.proceed = proceed
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.timer?.cancel()
        self.timer = nil
    }

    func channelActive(context: ChannelHandlerContext) {
        self.timer = context.eventLoop.assumeIsolated().scheduleTask(in: TimeAmount(self.timeout)) {
            self.fail("did not answer within \(self.timeout)", context)
        }
        if !self.proxy.url.isSecure { self.begin(context) }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case .handshakeCompleted? = event as? TLSUserEvent { self.begin(context) }
    }

    func channelInactive(context: ChannelHandlerContext) { self.fail("closed the connection", context) }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        switch TransportError(.connectFailed, "", cause: error).handshakeProblem {
        case .plainText?: self.fail("speaks HTTP, not HTTPS: begin its URL with http://", context)
        case .untrustedCertificate(let reason)?:
            self.fail("has a certificate that this machine does not trust: \(reason)", context)
        case nil: self.fail("failed: \(error)", context)
        }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let known = max(self.answer.count - 2, 0)
        self.answer += self.unwrapInboundIn(data).readableBytesView
        // Some proxies end their lines without a carriage return.
        let end = self.answer.indices.dropFirst(known).lazy.compactMap { start in
            ["\n\r\n", "\n\n"].first { self.answer[start...].starts(with: $0.utf8) }.map { start + $0.utf8.count }
        }.first
        guard let end else {
            if self.answer.count > Self.answerBytesMax { self.fail("sent too long an answer", context) }
            return
        }
        let line = String(decoding: self.answer.prefix(100).prefix { (0x20..<0x7F).contains($0) }, as: UTF8.self)
        let words = line.split(separator: " ")
        guard line.hasPrefix("HTTP/1."), words.dropFirst().first == "200" else {
            return self.fail("answered CONNECT \(self.target ?? "") with \"\(line)\"", context)
        }
        self.finish(context, rest: self.answer[end...])
    }

    private func begin(_ context: ChannelHandlerContext) {
        guard let target else { return self.finish(context, rest: []) }
        let credentials = self.proxy.authorization.map { "Proxy-Authorization: \($0)\r\n" } ?? ""
        let request = "CONNECT \(target) HTTP/1.1\r\nHost: \(target)\r\nUser-Agent: martlet\r\n\(credentials)\r\n"
        context.writeAndFlush(self.wrapOutboundOut(ByteBuffer(string: request)), promise: nil)
    }

    private func finish(_ context: ChannelHandlerContext, rest: ArraySlice<UInt8>) {
        do {
            try self.proceed(context.channel)
        } catch {
            self.promise.fail(TransportError(.connectFailed, "prepare a connection", cause: error))
            return context.close(promise: nil)
        }
        if !rest.isEmpty { context.fireChannelRead(NIOAny(ByteBuffer(bytes: rest))) }
        context.pipeline.syncOperations.removeHandler(context: context, promise: nil)
    }

    private func fail(_ predicate: String, _ context: ChannelHandlerContext) {
        self.promise.fail(TransportError(proxy: "\(self.proxy) \(predicate)"))
        context.close(promise: nil)
    }
}
