package import Credentials
package import Transport

/// The address of an API server, the CAs to trust and the client's credentials.
public struct ClientConfiguration: Sendable {
    /// The server's address.
    package var endpoint: HTTPEndpoint
    /// The TLS configuration; nil for plaintext.
    package var tls: TLSClientConfiguration?
    /// The proxy through which the server is reached; nil to connect directly.
    package var proxy: HTTPProxy?
    /// A bearer token.
    package var token: String?
    /// The file that the token is from; it is read anew while the client lives.
    package var tokenPath: String?
    /// The path prefix before `/api`, for servers behind a proxy; empty or beginning with a slash.
    package var pathPrefix = ""
    /// The `User-Agent`, which identifies the client in logs and managed fields.
    public var userAgent: String
    /// Further headers of every request, such as those of impersonation. Their names are in lower case.
    package var headers: [(name: String, value: String)] = []
    /// The time limit of each attempt at a request; nil for none. Watches, logs and commands have no limit.
    public var requestTimeout: Duration? = .seconds(60)
    /// True if the server may lack HTTP/2, as some proxies in front of an API server do.
    package var allowsHTTP1 = false
    /// The namespace to use when none is given.
    public var namespace = "default"
    /// The number of times that a request is repeated while the server is away or busy. The pause begins at a quarter
    /// of a second and doubles, unless the server asks for more. A write that may have taken effect is never repeated.
    public var retriesMax = 5
    /// The source of fresh credentials; nil for Martlet's components.
    var profile: ClientProfile?
    /// The registry of the client's component, in which its requests are counted. Copies of this value share it.
    package private(set) var metrics = MetricRegistry()

    /// Describes a connection.
    package init(endpoint: HTTPEndpoint, tls: TLSClientConfiguration?, token: String? = nil, userAgent: String) {
        self.endpoint = endpoint
        self.tls = tls
        self.token = token
        self.userAgent = userAgent
    }

    /// This configuration without its credentials.
    package var anonymous: ClientConfiguration {
        var configuration = self
        configuration.profile = nil
        configuration.token = nil
        configuration.tokenPath = nil
        configuration.tls?.certificate = nil
        configuration.tls?.certificateChainPEM = nil
        configuration.tls?.privateKeyPEM = nil
        return configuration
    }

    /// Creates the configuration from a kubeconfig context. Only its `proxy-url` names a proxy, not the environment.
    package init(_ connection: Kubeconfig.Connection, userAgent: String) throws(ClientError) {
        let server = try HTTPURL(server: connection.server)
        var tls: TLSClientConfiguration?
        if server.isSecure {
            let trust: TLSClientConfiguration.Trust
            if connection.insecureSkipTLSVerify {
                trust = .anyone
            } else {
                trust = connection.caPEM.map { .authorities(pem: $0) } ?? .system
            }
            tls = TLSClientConfiguration(
                trust: trust,
                certificateChainPEM: connection.clientKeyPair?.certificatePEM,
                privateKeyPEM: connection.clientKeyPair?.privateKeyPEM,
                serverName: connection.tlsServerName
            )
        }
        self.init(
            endpoint: server.endpoint,
            tls: tls,
            token: connection.token,
            userAgent: userAgent
        )
        self.tokenPath = connection.tokenPath
        self.pathPrefix = server.pathPrefix
        self.namespace = connection.namespace
        do {
            if let url = connection.proxyURL { self.proxy = try HTTPProxy(url, from: "the kubeconfig's proxy-url") }
        } catch {
            throw ClientError(.invalidConfiguration, error.description)
        }
    }
}
