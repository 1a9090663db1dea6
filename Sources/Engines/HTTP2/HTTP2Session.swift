internal import CNGHTTP2
package import NIOCore

/// A state machine for one HTTP/2 connection: it turns received bytes into events, and requests and responses into
/// bytes to send. It uses no clock and no socket, and only its owner may access it.
///
/// After each call that may produce output, call `nextOutput(upTo:)`. The resulting `sent` events, like all events, are
/// then returned by `takeEvents()`.
package struct HTTP2Session: ~Copyable {
    /// This endpoint's role: client or server.
    package enum Role: Hashable, Sendable {
        case client
        case server
    }

    // Not private: a release build destroys sessions from other modules, whose code then names this type.
    struct Owned: ~Copyable {
        let raw: OpaquePointer

        deinit {
            nghttp2_session_del(self.raw)
        }
    }

    private let sink: HTTP2Sink
    private let owned: Owned
    private var dataProvider = HTTP2Callbacks.dataProvider()
    /// The filter for overlong header fields; nil on a client, which may close a connection whose server sends them.
    private var filter: LongFieldFilter?

    /// Creates a connection whose first output is this side's preface and settings.
    package init(_ role: Role, _ configuration: HTTP2Configuration = HTTP2Configuration()) throws(HTTP2Error) {
        let sink = HTTP2Sink(configuration)
        let owned = Owned(raw: try Self.makeSession(role, configuration: configuration, sink: sink))
        var settings = [
            Self.setting(NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, configuration.streamWindowBytes),
            Self.setting(NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE, configuration.headerBytesMax),
        ]
        switch role {
        case .client: settings.append(Self.setting(NGHTTP2_SETTINGS_ENABLE_PUSH, 0))
        case .server:
            settings.append(Self.setting(NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, configuration.concurrentStreamsMax))
        }
        try Self.check(nghttp2_submit_settings(owned.raw, 0, settings, settings.count), "submit settings")
        // The setting above is for streams only. The connection's window starts at 65,535 bytes, and only a
        // WINDOW_UPDATE enlarges it (RFC 9113 §6.9.2).
        let window = Int32(clamping: configuration.connectionWindowBytes)
        try Self.check(nghttp2_session_set_local_window_size(owned.raw, 0, 0, window), "set the connection window")
        self.sink = sink
        self.owned = owned
        let headBytesMax = Self.continuationsMax(for: configuration) * FrameHeader.payloadBytesMax
        self.filter = role == .server ? LongFieldFilter(prefaceBytes: 24, headBytesMax: headBytesMax) : nil
    }

    // MARK: Bytes in, bytes out

    /// Processes received bytes. Throws if the connection cannot continue; the caller should still send the remaining
    /// output, a GOAWAY.
    package mutating func receive(_ bytes: ByteBuffer) throws(HTTP2Error) {
        guard let pieces = self.filter?.accept(bytes) else { return try self.take(bytes) }
        defer { self.sink.isHeadCut = false }
        for piece in pieces {
            self.sink.isHeadCut = piece.isCut
            try self.take(piece.bytes)
        }
    }

    private func take(_ bytes: ByteBuffer) throws(HTTP2Error) {
        let raw = self.owned.raw
        let result = self.sink.withInput(bytes) { nghttp2_session_mem_recv(raw, $0.baseAddress, $0.count) }
        guard result < 0 else { return }
        if self.sink.isFlooded {
            nghttp2_session_terminate_session(raw, HTTP2ErrorCode.enhanceYourCalm.rawValue)
            throw HTTP2Error(.flooded, "peer sends control frames without end")
        }
        try Self.check(Int32(clamping: result), "receive frames")
    }

    /// Returns the events since the last call, in order.
    package mutating func takeEvents() -> [HTTP2Event] {
        var events: [HTTP2Event] = []
        swap(&events, &self.sink.events)
        return events
    }

    /// Gives an array of handled events back, so that its memory is used again.
    package mutating func recycle(_ events: consuming [HTTP2Event]) {
        guard self.sink.events.isEmpty else { return }
        events.removeAll(keepingCapacity: true)
        self.sink.events = events
    }

    /// Returns the next bytes to send, up to about `limit`; empty if there are none now.
    package mutating func nextOutput(upTo limit: Int) throws(HTTP2Error) -> [ByteBuffer] {
        // What is not taken stays queued by stream, where a reset can still drop it and control frames can overtake it.
        while self.sink.output.bytes < limit {
            var bytes: UnsafePointer<UInt8>?
            let before = self.sink.output.bytes
            let count = nghttp2_session_mem_send(self.owned.raw, &bytes)
            try Self.check(Int32(clamping: min(count, 0)), "send frames")
            if count > 0 { self.sink.output.append(UnsafeRawBufferPointer(start: bytes, count: count)) }
            // DATA frames are written by a callback, so `count` does not include them.
            if count == 0, self.sink.output.bytes == before { break }
        }
        return self.sink.output.take()
    }

    /// True if the session has nothing more to read or write, so the connection should be closed.
    package var isOver: Bool {
        nghttp2_session_want_read(self.owned.raw) == 0 && nghttp2_session_want_write(self.owned.raw) == 0
    }

    /// The number of queued body bytes that wait for the peer's flow-control windows or for `nextOutput(upTo:)`.
    package var unsentBytes: Int { self.sink.unsentBytes }

    /// The peer's protocol violation, if one occurred and was reported to it.
    package var violation: String? { self.sink.violation }

    // MARK: Streams

    /// Opens a stream with a request. With a body, `send` and `finish` must follow.
    package mutating func request(_ head: HTTP2Head, hasBody: Bool) throws(HTTP2Error) -> HTTP2StreamID {
        self.sink.block.append(":method", head.method)
        self.sink.block.append(":scheme", head.scheme)
        self.sink.block.append(":authority", head.authority)
        self.sink.block.append(":path", head.path)
        self.sink.block.append(head.fields)
        let raw = self.owned.raw
        let streamID = self.sink.block.submit { pairs, count in
            withUnsafePointer(to: self.dataProvider) { provider in
                nghttp2_submit_request(raw, nil, pairs, count, hasBody ? provider : nil, nil)
            }
        }
        try Self.check(min(streamID, 0), "open a stream")
        self.sink.outgoing[streamID] = HTTP2Outgoing()
        return HTTP2StreamID(rawValue: streamID)
    }

    /// Answers a request. With a body, `send` and `finish` must follow.
    package mutating func respond(
        _ streamID: HTTP2StreamID,
        _ head: HTTP2Head,
        hasBody: Bool
    ) throws(HTTP2Error) {
        self.sink.block.append(":status", String(head.status))
        self.sink.block.append(head.fields)
        let raw = self.owned.raw
        if hasBody { self.sink.outgoing[streamID.rawValue] = HTTP2Outgoing() }
        let result = self.sink.block.submit { pairs, count in
            withUnsafePointer(to: self.dataProvider) { provider in
                nghttp2_submit_response(raw, streamID.rawValue, pairs, count, hasBody ? provider : nil)
            }
        }
        try Self.check(result, "answer a request")
    }

    /// Sends an informational head (status 1xx) before the answer.
    package mutating func inform(_ streamID: HTTP2StreamID, _ head: HTTP2Head) throws(HTTP2Error) {
        self.sink.block.append(":status", String(head.status))
        self.sink.block.append(head.fields)
        let raw = self.owned.raw
        let result = self.sink.block.submit { pairs, count in
            nghttp2_submit_headers(raw, 0, streamID.rawValue, nil, pairs, count, nil)
        }
        try Self.check(result, "send an informational response")
    }

    /// Queues a body chunk. The chunk is dropped if the stream no longer exists.
    package mutating func send(_ streamID: HTTP2StreamID, _ chunk: ByteBuffer) {
        guard chunk.readableBytes > 0, let body = self.sink.outgoing[streamID.rawValue] else { return }
        body.append(chunk)
        self.sink.unsentBytes += chunk.readableBytes
        self.resume(streamID, body)
    }

    /// Ends a body, with trailers if there are any.
    package mutating func finish(_ streamID: HTTP2StreamID, trailers: [HTTP2Field] = []) {
        guard let body = self.sink.outgoing[streamID.rawValue] else { return }
        body.end(trailers: trailers)
        self.resume(streamID, body)
    }

    /// Resets a stream. The unsent part of its body is dropped at once, even if the peer is not reading.
    package mutating func reset(_ streamID: HTTP2StreamID, _ code: HTTP2ErrorCode) {
        self.sink.dropBody(of: streamID.rawValue)
        nghttp2_submit_rst_stream(self.owned.raw, 0, streamID.rawValue, code.rawValue)
    }

    /// Lets the peer send `bytes` more bytes on the stream, or on the connection if `streamID` is nil.
    package mutating func consume(_ streamID: HTTP2StreamID?, _ bytes: Int) {
        // The two windows are reopened separately, so that one unread stream need not stall the whole connection.
        if let streamID {
            nghttp2_session_consume_stream(self.owned.raw, streamID.rawValue, bytes)
        } else {
            nghttp2_session_consume_connection(self.owned.raw, bytes)
        }
    }

    private func resume(_ streamID: HTTP2StreamID, _ body: HTTP2Outgoing) {
        // A body that waits for the peer's window is not deferred in this sense: nghttp2 resumes it by itself.
        guard body.isDeferred else { return }
        body.isDeferred = false
        nghttp2_session_resume_data(self.owned.raw, streamID.rawValue)
    }

    // MARK: Connection

    /// Sends a PING. The reply arrives as a `pong` event with the same number.
    package mutating func ping(_ number: UInt64) {
        withUnsafeBytes(of: number.bigEndian) { bytes in
            _ = nghttp2_submit_ping(self.owned.raw, 0, bytes.bindMemory(to: UInt8.self).baseAddress)
        }
    }

    /// Announces a graceful shutdown, without refusing new streams yet (RFC 9113 §6.8).
    package mutating func announceShutdown() {
        nghttp2_submit_shutdown_notice(self.owned.raw)
    }

    /// Sends GOAWAY, so that no new streams are accepted.
    package mutating func goAway(_ code: HTTP2ErrorCode = .noError) {
        let last = nghttp2_session_get_last_proc_stream_id(self.owned.raw)
        nghttp2_submit_goaway(self.owned.raw, 0, last, code.rawValue, nil, 0)
    }

    /// Ends the connection; streams in flight are lost.
    package mutating func terminate(_ code: HTTP2ErrorCode) {
        nghttp2_session_terminate_session(self.owned.raw, code.rawValue)
    }

    /// Resets the peer's allowance of frames without content. The owner, which has a clock, calls this periodically.
    package mutating func refillControlFrames() {
        self.sink.refillControlFrames()
    }
}
