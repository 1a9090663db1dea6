/// The limits and windows of one side of a connection.
package struct HTTP2Configuration: Hashable, Sendable {
    /// The maximum payload of a TLS record (RFC 8446 §5.1).
    package static let tlsRecordBytes = 16 * 1024

    /// The size from which a body chunk is output as a buffer of its own; smaller chunks are coalesced with the frames
    /// around them. Under TLS each buffer becomes a record, so it is better to coalesce whatever does not fill one.
    package var ownBufferBytesMin = 4096
    /// True to accept messages that violate HTTP semantics, such as those of old gRPC clients, which put a Unix socket
    /// path into `:authority`. Use it only for trusted peers, as heads may then lack pseudo-headers.
    package var isLenient = false
    /// True to accept requests that have an invalid `:authority` but otherwise follow HTTP's rules. The peer's
    /// `content-length` is then not compared with the body that it sends.
    package var acceptsAnyAuthority = false
    /// The maximum number of streams that the peer may have open at a time; more are refused.
    package var concurrentStreamsMax = 1_000
    /// The receive window of each stream.
    package var streamWindowBytes = 1024 * 1024
    /// The receive window of the connection.
    package var connectionWindowBytes = 8 * 1024 * 1024
    /// The maximum size of headers or trailers, counted as in RFC 9113 §6.5.2 (32 extra bytes for each field).
    package var headerBytesMax = 64 * 1024
    /// The number of PING and SETTINGS acknowledgements that may be queued before the peer counts as flooding.
    package var outboundAcksMax = 1_000
    /// The maximum number of entries in one SETTINGS frame.
    package var settingsEntriesMax = 32
    /// The number of streams that a client may reset in a burst. A client that exceeds the limit is disconnected.
    package var resetsBurst: UInt64 = 1_000
    /// The number of streams that a client may reset per second after it has used up `resetsBurst`.
    package var resetsPerSecond: UInt64 = 100
    /// The number of frames without content (PING, SETTINGS, PRIORITY, WINDOW_UPDATE, RST_STREAM, empty DATA) that a
    /// peer may send before either side sends content or `HTTP2Session.refillControlFrames` is called.
    package var controlFramesMax = 10_000

    /// The defaults.
    package init() {}
}
