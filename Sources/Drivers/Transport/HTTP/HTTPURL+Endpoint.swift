package import Core

extension HTTPURL {
    /// The host and port to connect to or listen on.
    package var endpoint: HTTPEndpoint { .tcp(host: self.host, port: self.port) }
}
