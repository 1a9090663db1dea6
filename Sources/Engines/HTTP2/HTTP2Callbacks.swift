internal import CNGHTTP2

/// The C callbacks that forward to `HTTP2Sink`. Their user data is the unretained sink: the session that owns both
/// outlives every call.
enum HTTP2Callbacks {
    static func install(on callbacks: OpaquePointer) {
        nghttp2_session_callbacks_set_on_begin_headers_callback(callbacks) { _, frame, user in
            let isRequest = frame?.pointee.headers.cat == NGHTTP2_HCAT_REQUEST
            HTTP2Callbacks.sink(user)?.beginHead(isRequest: isRequest)
            return 0
        }
        nghttp2_session_callbacks_set_on_header_callback(callbacks) {
            session,
            frame,
            name,
            nameCount,
            value,
            valueCount,
            _,
            user in
            let verdict = HTTP2Callbacks.sink(user)?.field(
                name: UnsafeBufferPointer(start: name, count: nameCount),
                value: UnsafeBufferPointer(start: value, count: valueCount)
            )
            guard verdict == .fail, let frame else { return 0 }
            return HTTP2Callbacks.refuse(frame.pointee.hd.stream_id, session)
        }
        nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks) { _, _, streamID, data, count, user in
            HTTP2Callbacks.sink(user)?.data(streamID, UnsafeBufferPointer(start: data, count: count))
            return 0
        }
        nghttp2_session_callbacks_set_on_frame_recv_callback(callbacks) { session, frame, user in
            guard let frame, let sink = HTTP2Callbacks.sink(user) else { return 0 }
            if sink.isMalformed(frame.pointee) {
                // The frame is not reported. The stream is reset, and the connection stays open.
                _ = HTTP2Callbacks.refuse(frame.pointee.hd.stream_id, session)
                return 0
            }
            return switch sink.frame(frame.pointee) {
            case .proceed: 0
            case .fail: NGHTTP2_ERR_CALLBACK_FAILURE.rawValue
            }
        }
        nghttp2_session_callbacks_set_on_invalid_frame_recv_callback(callbacks) { _, _, code, user in
            HTTP2Callbacks.sink(user)?.invalidFrame(String(cString: nghttp2_strerror(code)))
            return 0
        }
        nghttp2_session_callbacks_set_on_stream_close_callback(callbacks) { _, streamID, code, user in
            HTTP2Callbacks.sink(user)?.closed(streamID, code)
            return 0
        }
        nghttp2_session_callbacks_set_on_frame_not_send_callback(callbacks) { _, frame, code, user in
            guard let frame, UInt32(frame.pointee.hd.type) == NGHTTP2_HEADERS.rawValue else { return 0 }
            let reason: HTTP2ErrorCode =
                switch nghttp2_error(rawValue: code) {
                case NGHTTP2_ERR_START_STREAM_NOT_ALLOWED, NGHTTP2_ERR_SESSION_CLOSING: .refusedStream
                case NGHTTP2_ERR_STREAM_CLOSING: .cancel
                default: .internalError
                }
            HTTP2Callbacks.sink(user)?.headNotSent(frame.pointee.hd.stream_id, reason: reason)
            return 0
        }
        nghttp2_session_callbacks_set_on_frame_send_callback(callbacks) { _, frame, user in
            if let frame { HTTP2Callbacks.sink(user)?.frameSent(frame.pointee) }
            return 0
        }
        nghttp2_session_callbacks_set_send_data_callback(callbacks) { _, frame, header, bytes, _, user in
            guard let frame else { return 0 }
            let header = UnsafeBufferPointer(start: header, count: HTTP2Callbacks.frameHeaderBytes)
            HTTP2Callbacks.sink(user)?.sent(frame.pointee.hd.stream_id, frameHeader: header, bytes: bytes)
            return 0
        }
    }

    /// The nghttp2 data provider for a stream's body. Nothing is copied: the bytes are moved when the frame is sent.
    static func dataProvider() -> nghttp2_data_provider {
        var provider = nghttp2_data_provider()
        provider.read_callback = { session, streamID, _, room, flags, _, user in
            guard let flags, let sink = HTTP2Callbacks.sink(user), let body = sink.outgoing[streamID] else {
                return Int(NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE.rawValue)
            }
            // A count of 0 would send an empty DATA frame. A deferred stream rests until `HTTP2Session.resume`.
            guard body.bytes > 0 || body.isEnded else {
                body.isDeferred = true
                return Int(NGHTTP2_ERR_DEFERRED.rawValue)
            }
            // nghttp2 has limited `room` to the frame size and to both of the peer's windows (RFC 9113 §6.9.1).
            let count = min(body.bytes, room)
            flags.pointee |= NGHTTP2_DATA_FLAG_NO_COPY.rawValue
            if body.isEnded, count == body.bytes {
                flags.pointee |= NGHTTP2_DATA_FLAG_EOF.rawValue
                if !body.trailers.isEmpty {
                    // The trailers' HEADERS frame must be the one that ends the stream (RFC 9113 §8.1).
                    flags.pointee |= NGHTTP2_DATA_FLAG_NO_END_STREAM.rawValue
                    sink.block.append(body.trailers)
                    _ = sink.block.submit { nghttp2_submit_trailer(session, streamID, $0, $1) }
                }
            }
            return count
        }
        return provider
    }

    /// Resets a stream whose header fields are invalid.
    private static func refuse(_ streamID: Int32, _ session: OpaquePointer?) -> Int32 {
        nghttp2_submit_rst_stream(session, 0, streamID, HTTP2ErrorCode.protocolError.rawValue)
        return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE.rawValue
    }

    private static let frameHeaderBytes = 9

    private static func sink(_ user: UnsafeMutableRawPointer?) -> HTTP2Sink? {
        user.map { Unmanaged<HTTP2Sink>.fromOpaque($0).takeUnretainedValue() }
    }
}
