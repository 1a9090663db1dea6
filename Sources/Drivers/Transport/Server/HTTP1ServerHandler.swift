internal import HTTP2
internal import NIOCore
internal import NIOHTTP1

/// Carries the exchanges of one HTTP/1.1 connection, one after the other. Confined to its event loop.
///
/// Pipelined requests wait here, at most one read's worth: reading stops while an exchange is running and its body is
/// complete or not being read.
final class HTTP1ServerHandler: ChannelDuplexHandler, ExchangeMailbox.Consumer {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundIn = Never
    typealias OutboundOut = HTTPServerResponsePart

    private struct Current {
        let exchange: Exchange
        let version: NIOHTTP1.HTTPVersion
        let upgrade: HTTP1Upgrade?
        let isHead: Bool
        var keepsAlive: Bool
        var isRequestOver = false
        var isAnswered = false
    }

    /// The size of the pieces in which a body is written, so that a slow peer can be told from one that does not read.
    private static let pieceBytes = 64 * 1024
    /// The duration of the lingering close after a response to a request that was not read to its end.
    private static var linger: TimeAmount { .seconds(2) }

    private let server: ServerConnectionContext
    private let mailbox: ExchangeMailbox
    private let watch: HTTP1ByteWatch
    private let codecs: [any RemovableChannelHandler]
    private var current: Current?
    private var waiting = CircularBuffer<HTTPServerRequestPart>()
    private var liveness: LivenessTimer?
    private var backlog: ConnectionBacklog?
    private var context: ChannelHandlerContext?
    private var uncreditedBytes = 0
    private var unsentBytes = 0
    /// True if body data was sent since the last backlog update.
    private var hasSent = false
    private var isFlushing = false
    private var holdsRead = false
    private var hasBytes = false
    private var isDraining = false
    private var isClosing = false

    /// - Parameter codecs: the handlers before this one, to be removed when the connection is upgraded.
    init(
        server: ServerConnectionContext,
        mailbox: ExchangeMailbox,
        watch: HTTP1ByteWatch,
        codecs: [any RemovableChannelHandler]
    ) {
        self.server = server
        self.watch = watch
        self.mailbox = mailbox
        self.codecs = codecs
    }

    // MARK: Channel

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        self.mailbox.open(self)
        let limits = LivenessMachine.Limits(
            head: TimeAmount(self.server.limits.headTimeout),
            idle: TimeAmount(self.server.limits.idleTimeout),
            keepaliveInterval: nil,
            keepaliveTimeout: .zero
        )
        self.liveness = LivenessTimer(limits: limits, eventLoop: context.eventLoop) { [unowned self] action in
            if action != .none { self.closeIdle() }
        }
        self.backlog = ConnectionBacklog(context.channel, self.server) { [unowned self] in
            self.current?.exchange.tick()
        }
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.end(TransportError(.connectionLost, "connection closed"))
        self.context = nil
    }

    func channelInactive(context: ChannelHandlerContext) {
        self.end(TransportError(.connectionLost, "connection closed by the peer"))
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        // What a peer still sends after its last answer is no request.
        guard !self.isClosing else { return }
        if self.current?.isRequestOver == true, error is HTTPParserError || error is ByteToMessageDecoderError {
            // Malformed bytes after the current request do not affect it.
            self.current?.keepsAlive = false
            return
        }
        let isAnswered = self.current?.isAnswered ?? false
        self.end(TransportError(.malformed, "read a request", cause: error))
        guard !isAnswered, let error = error as? HTTPParserError else { return context.close(promise: nil) }
        self.isClosing = true
        self.refuse(error == .headerOverflow ? .requestHeaderFieldsTooLarge : .badRequest, context)
    }

    /// Responds to a malformed request and closes the connection, as Go's net/http does, because the start of the next
    /// request is unknown.
    private func refuse(_ status: HTTPResponseStatus, _ context: ChannelHandlerContext) {
        let text = "\(status.code) \(status.reasonPhrase)"
        let headers: NIOHTTP1.HTTPHeaders = [
            "Content-Type": "text/plain; charset=utf-8", "Connection": "close", "Content-Length": "\(text.utf8.count)",
        ]
        let head = NIOHTTP1.HTTPResponseHead(version: .http1_1, status: status, headers: headers)
        let promise = context.eventLoop.makePromise(of: Void.self)
        context.write(self.wrapOutboundOut(.head(head)), promise: nil)
        context.write(self.wrapOutboundOut(.body(.byteBuffer(ByteBuffer(string: text)))), promise: nil)
        context.writeAndFlush(self.wrapOutboundOut(.end(nil)), promise: promise)
        context.close(after: promise.futureResult, lingering: Self.linger)
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is ServerConnectionContext.DrainEvent {
            self.isDraining = true
            if self.current == nil { self.closeIdle() }
        }
        context.fireUserInboundEventTriggered(event)
    }

    func read(context: ChannelHandlerContext) {
        if self.mayRead { context.read() } else { self.holdsRead = true }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let part = self.unwrapInboundIn(data)
        if case .head = part, self.current != nil {
            self.waiting.append(part)
        } else if self.waiting.isEmpty {
            self.receive(part)
        } else {
            self.waiting.append(part)
        }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        // Bytes that made no head yet are the beginning of one.
        if self.hasBytes, self.current == nil { self.liveness?.headBegan() }
        self.hasBytes = false
        context.fireChannelReadComplete()
    }

    /// Bytes have come, before anybody knows what they are. Called by `HTTP1ByteWatch`.
    func bytesArrived() {
        self.hasBytes = true
    }

    private var mayRead: Bool {
        guard let current = self.current else { return true }
        // One read stays pending while the response is prepared: it is the only way to notice a vanished client.
        return self.waiting.isEmpty && self.uncreditedBytes < self.server.limits.streamWindowBytes
            && !(current.isRequestOver && current.upgrade != nil)
    }

    private func resumeReading() {
        guard self.holdsRead, self.mayRead else { return }
        self.holdsRead = false
        self.context?.read()
    }

    /// Closes a connection that carries nothing, or nothing yet. The last answer may still be on its way out.
    private func closeIdle() {
        guard !self.isClosing else { return }
        self.isClosing = true
        self.watch.closeAfterFlush()
    }

    private func close() {
        guard !self.isClosing else { return }
        self.isClosing = true
        self.context?.close(promise: nil)
    }

    private func end(_ error: TransportError) {
        guard let liveness = self.liveness else { return }
        self.liveness = nil
        liveness.stop()
        self.stopBacklog()
        _ = self.mailbox.close()
        if let current = self.current {
            _ = current.exchange.close()
            current.exchange.fail(error)
        }
        self.current = nil
    }

    // MARK: Request

    private func receive(_ part: HTTPServerRequestPart) {
        switch part {
        case .head(let head): self.receive(head)
        case .body(let bytes):
            guard let current = self.current else { return }
            let credit = current.exchange.receive(bytes)
            self.uncreditedBytes += bytes.readableBytes - credit
        case .end(let trailers):
            guard let current = self.current else { return }
            self.current?.isRequestOver = true
            current.exchange.receiveEnd(trailers: trailers.map(HTTPHeaders.init))
        }
    }

    private func receive(_ head: NIOHTTP1.HTTPRequestHead) {
        guard let context = self.context, !self.isClosing else { return }
        self.hasBytes = false
        self.liveness?.headArrived()
        self.liveness?.exchangesChanged(count: 1)
        let exchange = Exchange(
            mailbox: self.mailbox,
            sendsResponse: true,
            writeBytesMax: self.server.limits.writeBufferBytesMax,
            streamKey: 1
        )
        let upgrade = HTTP1Upgrade(head)
        self.current = Current(
            exchange: exchange,
            version: head.version,
            upgrade: upgrade?.isSupported == true ? upgrade : nil,
            isHead: head.method == .HEAD,
            // The decoder parses nothing after a request that asks for an upgrade.
            keepsAlive: head.isKeepAlive && upgrade == nil && head.method != .CONNECT
        )
        let requestHead = HTTPRequestHead(head, scheme: self.server.scheme)
        // A client of HTTP/1.0 would take the status 100 for the response (RFC 9110 §10.1.1).
        if head.version != .http1_0, requestHead.headers.first("expect")?.lowercased() == "100-continue" {
            let proceed = NIOHTTP1.HTTPResponseHead(version: head.version, status: .continue)
            context.writeAndFlush(self.wrapOutboundOut(.head(proceed)), promise: nil)
        }
        let request = HTTPServerRequest(
            head: requestHead,
            version: .http1,
            peer: self.server.peer,
            body: HTTPBody(exchange),
            connection: self.server.connection
        )
        self.server.dispatcher.start(request, exchange)
    }

    // MARK: Response

    func process(_ exchanges: [Exchange]) {
        guard let context = self.context else { return }
        for exchange in exchanges {
            var work = exchange.takeWork()
            guard let current = self.current, current.exchange === exchange else { continue }
            self.uncreditedBytes -= work.credit
            if let code = work.resetCode {
                if code == Exchange.stalledCode { context.channel.abort() } else { self.close() }
                return
            }
            let isWhole = work.parts.contains { if case .end = $0 { true } else { false } }
            while let part = work.parts.popFirst() {
                if case .response(let head) = part, head.status == 101 {
                    return self.upgrade(head, current: current, context: context, held: work.parts)
                }
                self.send(part, context, rest: isWhole ? work.parts : nil)
            }
        }
        self.isFlushing = true
        context.flush()
        self.isFlushing = false
        self.updateBacklog()
        self.resumeReading()
    }

    private func send(_ part: OutboundPart, _ context: ChannelHandlerContext, rest: ArraySlice<OutboundPart>?) {
        guard let current = self.current else { return }
        switch part {
        case .request: return
        case .response(let head): self.send(head, context, rest: rest)
        case .data(let bytes):
            guard !current.isHead else { return current.exchange.sent(bytes.readableBytes) }
            self.send(bytes, of: current.exchange, context)
        case .end(let trailers):
            let exchange = current.exchange
            let promise = context.eventLoop.makePromise(of: Void.self)
            promise.futureResult.assumeIsolated().whenSuccess { self.finish(exchange) }
            context.write(self.wrapOutboundOut(.end(trailers.map(NIOHTTP1.HTTPHeaders.init))), promise: promise)
            // The peer now has the idle timeout to read the rest.
            self.liveness?.exchangesChanged(count: 0)
        }
    }

    private func send(_ bytes: ByteBuffer, of exchange: Exchange, _ context: ChannelHandlerContext) {
        var rest = bytes
        while rest.readableBytes > 0, let piece = rest.readSlice(length: min(rest.readableBytes, Self.pieceBytes)) {
            let promise = context.eventLoop.makePromise(of: Void.self)
            promise.futureResult.assumeIsolated().whenSuccess { self.sent(piece.readableBytes, of: exchange) }
            self.unsentBytes += piece.readableBytes
            context.write(self.wrapOutboundOut(.body(.byteBuffer(piece))), promise: promise)
        }
    }

    private func sent(_ bytes: Int, of exchange: Exchange) {
        self.unsentBytes -= bytes
        self.hasSent = true
        exchange.sent(bytes)
        // Bytes that are sent during the flush never count as backlog.
        if !self.isFlushing { self.updateBacklog() }
    }

    private func updateBacklog() {
        self.backlog?.update(self.unsentBytes, hasSent: self.hasSent)
        self.hasSent = false
    }

    private func stopBacklog() {
        self.backlog?.stop()
        self.backlog = nil
    }

    private func send(_ head: HTTPResponseHead, _ context: ChannelHandlerContext, rest: ArraySlice<OutboundPart>?) {
        guard let current = self.current else { return }
        var answer = NIOHTTP1.HTTPResponseHead(
            version: current.version,
            status: HTTPResponseStatus(statusCode: head.status),
            headers: NIOHTTP1.HTTPHeaders(head.headers)
        )
        if head.status >= 200 {
            self.current?.isAnswered = true
            // An answer that is complete before its request ends the connection (`isLast`): the client must know.
            let isEarly = rest != nil && !current.isRequestOver
            // HTTP/1.0 has no chunks, so only the close can end a body of unknown length.
            let isUnframed =
                current.version == .http1_0 && rest == nil && !answer.headers.contains(name: "content-length")
            if self.isDraining || !current.keepsAlive || isEarly || isUnframed {
                self.current?.keepsAlive = false
                answer.headers.replaceOrAdd(name: "Connection", value: "close")
            } else if current.version == .http1_0 {
                answer.headers.replaceOrAdd(name: "Connection", value: "keep-alive")
            }
            if let rest { Self.addLength(to: &answer, rest) }
        }
        context.write(self.wrapOutboundOut(.head(answer)), promise: nil)
    }

    /// A response that is all here gets a length instead of chunks.
    private static func addLength(to head: inout NIOHTTP1.HTTPResponseHead, _ rest: ArraySlice<OutboundPart>) {
        guard head.status.mayHaveResponseBody, !head.headers.contains(name: "content-length"),
            !head.headers.contains(name: "transfer-encoding")
        else { return }
        var length = 0
        for part in rest {
            switch part {
            case .data(let bytes): length += bytes.readableBytes
            case .end(.some): return
            case .end(nil), .request, .response: break
            }
        }
        head.headers.add(name: "Content-Length", value: String(length))
    }

    /// True if the connection closes after this exchange. The rest of a request whose response is complete is not worth
    /// reading.
    private func isLast(_ current: Current) -> Bool {
        !current.keepsAlive || !current.isRequestOver || self.isDraining
    }

    /// Moves to the next request once a response is sent, so a client that pipelines without reading blocks only
    /// itself.
    private func finish(_ exchange: Exchange) {
        guard let current = self.current, current.exchange === exchange else { return }
        _ = exchange.close()
        self.current = nil
        self.uncreditedBytes = 0
        guard !self.isLast(current) else { return self.close(after: current) }
        while self.current == nil || self.current?.isRequestOver == false, let part = self.waiting.popFirst() {
            self.receive(part)
        }
        self.resumeReading()
    }

    private func close(after last: Current) {
        self.isClosing = true
        last.exchange.failInbound(TransportError(.streamReset, "request answered before its end"))
        guard let context = self.context else { return }
        context.close(
            after: context.eventLoop.makeSucceededVoidFuture(),
            lingering: last.isRequestOver ? nil : Self.linger
        )
        self.resumeReading()
    }

    // MARK: Upgrade

    /// Sends 101, takes the HTTP codecs out of the pipeline and carries bytes from there on.
    private func upgrade(
        _ head: HTTPResponseHead,
        current: Current,
        context: ChannelHandlerContext,
        held: ArraySlice<OutboundPart>
    ) {
        // Without having been asked, or before the request's end, there is nothing to switch.
        guard current.upgrade != nil, current.isRequestOver else { return self.close() }
        var answer = NIOHTTP1.HTTPResponseHead(
            version: .http1_1,
            status: .switchingProtocols,
            headers: NIOHTTP1.HTTPHeaders(head.headers)
        )
        answer.headers.replaceOrAdd(name: "Connection", value: "Upgrade")
        context.writeAndFlush(self.wrapOutboundOut(.head(answer)), promise: nil)
        let tunnel = UpgradedHandler(
            exchange: current.exchange,
            mailbox: self.mailbox,
            windowBytes: self.server.limits.streamWindowBytes
        )
        self.current = nil
        self.liveness?.stop()
        self.liveness = nil
        self.stopBacklog()
        tunnel.replace(self, codecs: self.codecs, context, held: held)
    }
}

extension HTTP1ServerHandler: RemovableChannelHandler {}
