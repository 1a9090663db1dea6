internal import Certificates
internal import Core
internal import Linux
internal import NIOCore
internal import NIOPosix
internal import NIOSSL

/// Makes connections to one endpoint.
struct ClientConnector: Sendable {
    let endpoint: HTTPEndpoint
    let options: HTTPClientOptions
    private let tls: RenewableContext?
    private let serverName: String?
    /// Nil if any server is trusted.
    private let verifier: CertificateVerifier?
    /// The context and the verifier for the connection to an `https://` proxy.
    private let proxyTLS: (context: NIOSSLContext, verifier: CertificateVerifier?)?

    init(endpoint: HTTPEndpoint, tls: TLSClientConfiguration?, options: HTTPClientOptions) throws {
        self.endpoint = endpoint
        self.options = options
        var proxyTrust = tls?.trust ?? .system
        // As in Go, the endpoint's CAs also count for the proxy.
        if case .authorities(let pem) = proxyTrust { proxyTrust = .systemAnd(pem: pem) }
        let proxy = options.proxy?.url.isSecure == true ? TLSClientConfiguration(trust: proxyTrust) : nil
        self.proxyTLS = try proxy.map { (try $0.makeContext(version: .http1), try $0.makeVerifier()) }
        self.verifier = try tls?.makeVerifier()
        self.tls = try tls.map { tls in
            try RenewableContext(tls.certificate) { try tls.makeContext(version: options.version) }
        }
        self.serverName = tls?.serverName
    }

    var scheme: String { self.tls == nil ? "http" : "https" }

    /// The version of the current client certificate, which identifies connections made with an older one.
    var certificateVersion: Int { self.tls?.version ?? 0 }

    /// True if a proxy gets the requests themselves, as it does for plain HTTP/1.1. All else goes through a tunnel.
    private var isForwarded: Bool { self.tls == nil && self.options.version != .http2 }

    /// Gives a request the whole URL as its target and the proxy's credentials, if a proxy is to forward it.
    func addressToProxy(_ head: inout HTTPRequestHead) {
        guard let proxy = self.options.proxy, self.isForwarded else { return }
        head.path = "http://\(self.endpoint.authority)\(head.path)"
        if let authorization = proxy.authorization { head.headers.set("proxy-authorization", authorization) }
    }

    /// Starts to connect. `didChange` is called whenever the connection may take more exchanges, or no more.
    func connect(didChange: @escaping @Sendable () -> Void) -> EventLoopFuture<ClientConnection> {
        let eventLoop = TransportLoops.shared.any()
        let promise = eventLoop.makePromise(of: ClientConnection.self)
        let bootstrap = ClientBootstrap(group: eventLoop)
            .connectTimeout(TimeAmount(self.options.connectTimeout))
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    let prepare = { try self.prepare($0, promise: promise, didChange: didChange) }
                    guard let proxy = self.options.proxy else { return try prepare(channel) }
                    let pipeline = channel.pipeline.syncOperations
                    if let (context, verifier) = self.proxyTLS {
                        try Self.addTLS(context, verifier, for: proxy.url.host, to: pipeline)
                    }
                    let handshake = ProxyHandshake(
                        proxy,
                        target: self.isForwarded ? nil : self.endpoint.authority,
                        timeout: self.options.connectTimeout,
                        promise: promise,
                        proceed: prepare
                    )
                    try pipeline.addHandler(handshake)
                }
            }
        let first = self.options.proxy?.url.endpoint ?? self.endpoint
        let connected =
            switch first {
            case .tcp(let host, let port):
                bootstrap.channelOption(.tcpOption(.tcp_nodelay), value: 1)
                    .connect(toHost: host, port: port, lookups: self.options.lookups)
            case .unix(let path):
                Self.connect(bootstrap, toSocketAt: path, on: eventLoop)
            }
        connected.whenFailure { error in
            let failure = TransportError(.connectFailed, "connect to \(first)", cause: error)
            promise.fail(self.options.proxy == nil ? failure : TransportError(proxy: failure.description))
        }
        return promise.futureResult
    }

    /// SwiftNIO's own way cannot reach a socket with a long path, nor ask a privileged helper to open it.
    private static func connect(_ bootstrap: ClientBootstrap, toSocketAt path: String, on loop: any EventLoop)
        -> EventLoopFuture<any Channel>
    {
        do {
            return bootstrap.withConnectedSocket(try UnixSocket.connectAtOnce(to: path).duplicate())
        } catch {
            return loop.makeFailedFuture(error)
        }
    }

    /// Adds the handlers that speak with the endpoint itself.
    private func prepare(
        _ channel: any Channel,
        promise: EventLoopPromise<ClientConnection>,
        didChange: @escaping @Sendable () -> Void
    ) throws {
        let pipeline = channel.pipeline.syncOperations
        if let tls = self.tls {
            var name = self.serverName
            if name == nil, case .tcp(let host, _) = self.endpoint { name = host }
            try Self.addTLS(tls.current, self.verifier, for: name, to: pipeline)
        }
        try pipeline.addHandler(
            ClientNegotiator(options: self.options, isSecure: self.tls != nil, promise: promise, didChange: didChange)
        )
    }

    /// Adds the TLS handlers. An IP address is not sent as SNI (RFC 6066 §3), but the certificate is checked for it.
    private static func addTLS(
        _ tls: NIOSSLContext,
        _ verifier: CertificateVerifier?,
        for name: String?,
        to pipeline: ChannelPipeline.SynchronousOperations
    ) throws {
        let isAddress = name.flatMap { try? SocketAddress(ipAddress: $0, port: 0) } != nil
        let indicated = isAddress ? nil : name
        guard let verifier else {
            return try pipeline.addHandler(NIOSSLClientHandler(context: tls, serverHostname: indicated))
        }
        let check = ServerCertificateCheck(verifier, host: name ?? "")
        try pipeline.addHandlers(
            NIOSSLClientHandler(context: tls, serverHostname: indicated, customVerificationCallback: check.verify),
            check
        )
    }
}
