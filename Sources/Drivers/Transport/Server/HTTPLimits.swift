/// The limits that a server puts on its peers. Exceeding one results in a status, a reset or a closed connection.
package struct HTTPLimits: Sendable {
    /// The limit on open connections, which all servers of a process share.
    package var connectionGate = ConnectionGate.shared
    /// The maximum number of concurrent streams on one HTTP/2 connection; more are refused.
    package var concurrentStreamsMax = 1_000
    /// The maximum size of a request head; a larger one gets 431. It is Go's `DefaultMaxHeaderBytes`, as in Kubernetes.
    package var headerBytesMax = 1024 * 1024
    /// HTTP/2 flow-control window of one stream.
    package var streamWindowBytes = 1024 * 1024
    /// HTTP/2 flow-control window of a connection.
    package var connectionWindowBytes = 8 * 1024 * 1024
    /// The number of unsent bytes of one response above which `write` suspends.
    package var writeBufferBytesMax = 256 * 1024
    /// The stall timeout: a peer that reads nothing of a response for this long loses it, if the handler opts in.
    package var stallTimeout = Duration.seconds(30)
    /// The limit on one connection's unsent bytes. Above it, the connection is dropped unless its peer is reading.
    package var connectionUnsentBytesMax = 32 * 1024 * 1024
    /// The limit on the unsent bytes of all connections. Those whose peers have been stalled longest are dropped first.
    package var unsentBytesMax = 128 * 1024 * 1024
    /// The timeout after which a peer that reads nothing counts as stalled, once too much data is unsent.
    package var unsentTimeout = Duration.seconds(5)
    /// The timeout for the TLS handshake, protocol preface and first request head, and for each later head once begun.
    package var headTimeout = Duration.seconds(15)
    /// The idle timeout of a connection without requests.
    package var idleTimeout = Duration.seconds(300)
    /// The time that an HTTP/2 peer may be silent before a keepalive PING is sent.
    package var keepaliveInterval = Duration.seconds(30)
    /// The timeout for the PING's acknowledgement.
    package var keepaliveTimeout = Duration.seconds(20)
    /// True if an HTTP/2 request's `:authority` may be any string, as some gRPC clients send whole URLs there.
    package var acceptsAnyAuthority = false
    /// The interval for checking that Unix socket files still exist.
    package var socketFileInterval = Duration.seconds(5)
    /// The drain timeout for in-flight requests after `run()` is cancelled.
    package var drainTimeout = Duration.seconds(10)

    /// The defaults.
    package init() {}
}
