/// A client's settings beyond where to connect.
package struct HTTPClientOptions: Sendable {
    /// The protocol to speak.
    package enum Version: Hashable, Sendable {
        case http1
        /// HTTP/2; on plaintext, with prior knowledge.
        case http2
        /// ALPN decides; HTTP/1.1 on plaintext.
        case negotiated
    }

    /// The protocol.
    package var version = Version.http2
    /// The connect timeout, including the TLS handshake.
    package var connectTimeout = Duration.seconds(10)
    /// The maximum number of connections. HTTP/2 opens a second one only when the first is at its peer's stream limit.
    package var connectionsMax = 16
    /// The idle timeout of a connection without requests.
    package var idleTimeout = Duration.seconds(300)
    /// The time that an HTTP/2 peer may be silent, with requests in flight, before a keepalive PING is sent.
    package var keepaliveInterval = Duration.seconds(30)
    /// The timeout for the PING's acknowledgement. It leaves a kubelet with a dead connection time to reconnect before
    /// its node counts as unresponsive, after 50 s.
    package var keepaliveTimeout = Duration.seconds(15)
    /// HTTP/2 flow-control window of one response.
    package var streamWindowBytes = 1024 * 1024
    /// The maximum size of a response head in bytes.
    package var headerBytesMax = 256 * 1024
    /// Bytes of a request body that may wait for the peer before `write` suspends.
    package var writeBufferBytesMax = 256 * 1024
    /// Finds the addresses of the endpoint's name.
    package var lookups = NameLookups.shared
    /// The proxy to connect through; nil to connect directly. See `ProxySettings`.
    package var proxy: HTTPProxy?

    /// The defaults, with a proxy if one is given.
    package init(proxy: HTTPProxy? = nil) { self.proxy = proxy }
}
