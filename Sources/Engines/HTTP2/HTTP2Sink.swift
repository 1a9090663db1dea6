internal import CNGHTTP2
internal import NIOCore

/// The only state that nghttp2's callbacks may touch. They copy their arguments here and make no decisions.
final class HTTP2Sink {
    /// A callback's result for nghttp2.
    enum Verdict {
        case proceed
        case fail
    }

    /// Data of fewer bytes is copied out of the input, so that a small chunk does not keep a large read alive.
    private static let sliceBytesMin = 512
    /// The per-field overhead in the header list size (RFC 9113 §6.5.2).
    private static let fieldOverheadBytes = 32
    /// The multiple of the header size limit above which the stream is reset instead of the head just being refused.
    private static let oversizeFactorMax = 16
    /// The maximum size of a head that is kept for reuse, which costs memory for as long as the connection lives.
    private static let modelBytesMax = 4096

    private let configuration: HTTP2Configuration
    var events: [HTTP2Event] = []
    var outgoing: [Int32: HTTP2Outgoing] = [:]
    /// The total size of all outgoing bodies.
    var unsentBytes = 0
    var output: HTTP2Output
    var block = HTTP2FieldBlock()
    /// True if `LongFieldFilter` replaced overlong fields in the head that is being received.
    var isHeadCut = false
    private(set) var isFlooded = false
    private(set) var violation: String?
    private var input = ByteBuffer()
    private var inputStart: UnsafePointer<UInt8>?
    private var head = HTTP2HeadBuilder()
    private var headBytes = 0
    /// The validation rules for the current header block, used when nghttp2 does not do full HTTP validation.
    private var rules: HTTP2FieldRules?
    private var controlFramesLeft: Int

    init(_ configuration: HTTP2Configuration) {
        self.configuration = configuration
        self.output = HTTP2Output(ownBufferBytesMin: configuration.ownBufferBytesMin)
        self.controlFramesLeft = configuration.controlFramesMax
    }

    func refillControlFrames() {
        self.controlFramesLeft = self.configuration.controlFramesMax
    }

    // MARK: Input

    func withInput<Result>(_ input: ByteBuffer, _ body: (UnsafeBufferPointer<UInt8>) -> Result) -> Result {
        self.input = input
        defer {
            self.input = ByteBuffer()
            self.inputStart = nil
        }
        return input.withUnsafeReadableBytes { raw in
            let bytes = raw.bindMemory(to: UInt8.self)
            self.inputStart = bytes.baseAddress
            return body(bytes)
        }
    }

    func beginHead(isRequest: Bool) {
        self.head.begin()
        self.headBytes = 0
        if self.isHeadCut { self.head.overflow() }
        self.rules = self.configuration.acceptsAnyAuthority ? HTTP2FieldRules(isRequest: isRequest) : nil
    }

    /// Adds a field to the current header block; fails if the field makes the block invalid.
    ///
    /// Once a head is too large its fields are only counted, because with HPACK a few bytes can repeat a long field
    /// many times. If the head keeps growing, its stream is reset, and nghttp2 stops passing on its fields.
    func field(name: UnsafeBufferPointer<UInt8>, value: UnsafeBufferPointer<UInt8>) -> Verdict {
        guard !self.head.isOversized else {
            self.headBytes += name.count + value.count + Self.fieldOverheadBytes
            return self.headBytes / Self.oversizeFactorMax > self.configuration.headerBytesMax ? .fail : .proceed
        }
        guard self.rules?.accept(name: name, value: value) != false else { return .fail }
        self.take(name: name, value: value)
        return .proceed
    }

    private func take(name: UnsafeBufferPointer<UInt8>, value: UnsafeBufferPointer<UInt8>) {
        self.headBytes += name.count + value.count + Self.fieldOverheadBytes
        guard self.headBytes <= self.configuration.headerBytesMax else {
            self.head.overflow()
            return
        }
        self.head.append(name, value)
    }

    func data(_ streamID: Int32, _ bytes: UnsafeBufferPointer<UInt8>) {
        self.refillControlFrames()
        self.events.append(.data(HTTP2StreamID(rawValue: streamID), self.chunk(bytes)))
    }

    /// Returns the bytes as a buffer: a slice of the input where that is cheaper than a copy.
    private func chunk(_ bytes: UnsafeBufferPointer<UInt8>) -> ByteBuffer {
        // A slice retains all of the input's storage, which TLS must then copy before it reads more. Once a burst has
        // enlarged that storage, each watch event would cost a megabyte.
        let isWorthIt = bytes.count >= Self.sliceBytesMin && self.input.readableBytes >= self.input.storageCapacity / 2
        if isWorthIt, let inputStart = self.inputStart, let start = bytes.baseAddress {
            let offset = start - inputStart
            let index = self.input.readerIndex + offset
            if offset >= 0, let slice = self.input.getSlice(at: index, length: bytes.count) { return slice }
        }
        return ByteBuffer(bytes: bytes)
    }

    /// Handles a completely received frame.
    func frame(_ frame: nghttp2_frame) -> Verdict {
        let streamID = HTTP2StreamID(rawValue: frame.hd.stream_id)
        let isEnd = frame.hd.flags & UInt8(NGHTTP2_FLAG_END_STREAM.rawValue) != 0
        let isAck = frame.hd.flags & UInt8(NGHTTP2_FLAG_ACK.rawValue) != 0
        switch UInt32(frame.hd.type) {
        case NGHTTP2_HEADERS.rawValue:
            self.headIsComplete(streamID, isRequest: frame.headers.cat == NGHTTP2_HCAT_REQUEST)
            if isEnd { self.events.append(.end(streamID)) }
            return .proceed
        case NGHTTP2_DATA.rawValue:
            if isEnd { self.events.append(.end(streamID)) }
            // Flow control does not slow down a flood of frames that are empty or only padding (CVE-2019-9518).
            return isEnd || frame.hd.length > frame.data.padlen ? .proceed : self.countControlFrame()
        case NGHTTP2_PING.rawValue:
            if isAck { self.events.append(.pong(Self.number(frame.ping.opaque_data))) }
        case NGHTTP2_GOAWAY.rawValue:
            let last = HTTP2StreamID(rawValue: frame.goaway.last_stream_id)
            self.events.append(.goAway(last: last, HTTP2ErrorCode(rawValue: frame.goaway.error_code)))
        case NGHTTP2_SETTINGS.rawValue:
            if !isAck { self.settings(frame.settings) }
        default:
            break
        }
        return self.countControlFrame()
    }

    private func settings(_ frame: nghttp2_settings) {
        let concurrentStreamsMax = UnsafeBufferPointer(start: frame.iv, count: frame.niv).last {
            $0.settings_id == Int32(NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS.rawValue)
        }
        self.events.append(.settings(concurrentStreamsMax: concurrentStreamsMax.map { Int($0.value) }))
    }

    /// True if the just completed header block is malformed as a whole.
    func isMalformed(_ frame: nghttp2_frame) -> Bool {
        guard UInt32(frame.hd.type) == NGHTTP2_HEADERS.rawValue, let rules = self.rules, !self.head.isOversized else {
            return false
        }
        let isRequest = frame.headers.cat == NGHTTP2_HCAT_REQUEST
        let isEnd = frame.hd.flags & UInt8(NGHTTP2_FLAG_END_STREAM.rawValue) != 0
        // Trailers must end their stream (RFC 9113 §8.1).
        return !rules.isComplete || !isRequest && !isEnd
    }

    private func headIsComplete(_ streamID: HTTP2StreamID, isRequest: Bool) {
        let head = self.head.finish(isModel: self.headBytes <= Self.modelBytesMax)
        if !isRequest, head.status == 0, !head.isOversized {
            self.events.append(.trailers(streamID, head.fields))
        } else if !(100..<200).contains(head.status) {
            self.refillControlFrames()
            self.events.append(.head(streamID, head))
        }
    }

    private func countControlFrame() -> Verdict {
        self.controlFramesLeft -= 1
        guard self.controlFramesLeft < 0 else { return .proceed }
        self.isFlooded = true
        return .fail
    }

    private static func number(_ data: (UInt8, UInt8, UInt8, UInt8, UInt8, UInt8, UInt8, UInt8)) -> UInt64 {
        withUnsafeBytes(of: data) { UInt64(bigEndian: $0.loadUnaligned(as: UInt64.self)) }
    }

    func invalidFrame(_ reason: String) {
        self.violation = reason
    }

    /// Discards the unsent part of a stream's body.
    func dropBody(of streamID: Int32) {
        guard let body = self.outgoing[streamID] else { return }
        precondition(body.bytes <= self.unsentBytes, "dropped \(body.bytes) of \(self.unsentBytes) bytes")
        self.unsentBytes -= body.bytes
        body.drop()
    }

    func closed(_ streamID: Int32, _ code: UInt32) {
        // The rest of this body will never be sent, and must not count as a backlog for ever.
        if let body = self.outgoing.removeValue(forKey: streamID) { self.unsentBytes -= body.bytes }
        // Right after `headNotSent`, nghttp2 closes the stream of a request itself.
        if case .closed(let last, _) = self.events.last, last.rawValue == streamID { return }
        self.events.append(.closed(HTTP2StreamID(rawValue: streamID), HTTP2ErrorCode(rawValue: code)))
    }

    /// Closes a stream whose head could not be sent.
    func headNotSent(_ streamID: Int32, reason: HTTP2ErrorCode) {
        guard self.outgoing[streamID] != nil else { return }
        self.closed(streamID, reason.rawValue)
    }

    // MARK: Output

    func sent(_ streamID: Int32, frameHeader: UnsafeBufferPointer<UInt8>, bytes: Int) {
        self.output.append(UnsafeRawBufferPointer(frameHeader))
        guard bytes > 0 else { return }
        // The peer answers data with WINDOW_UPDATE frames, which in a long download must not add up to a flood.
        self.refillControlFrames()
        self.outgoing[streamID]?.move(bytes, to: &self.output)
        precondition(bytes <= self.unsentBytes, "sent \(bytes) of \(self.unsentBytes) bytes")
        self.unsentBytes -= bytes
        self.events.append(.sent(HTTP2StreamID(rawValue: streamID), bytes: bytes))
    }

    /// Handles a frame that was written to the output; reports `endSent` if it ends its stream.
    func frameSent(_ frame: nghttp2_frame) {
        guard UInt32(frame.hd.type) == NGHTTP2_HEADERS.rawValue || UInt32(frame.hd.type) == NGHTTP2_DATA.rawValue,
            frame.hd.flags & UInt8(NGHTTP2_FLAG_END_STREAM.rawValue) != 0
        else { return }
        self.events.append(.endSent(HTTP2StreamID(rawValue: frame.hd.stream_id)))
    }
}
