/// One frame of ttrpc: a header of ten bytes, then the payload. All numbers are big-endian.
///
///     0        4           8      9       10
///     +--------+-----------+------+-------+----------…
///     | length | stream id | kind | flags | payload
///     +--------+-----------+------+-------+----------…
package struct TTRPCFrame: Hashable, Sendable {
    /// The frame header, which precedes the payload.
    package struct Header: Hashable, Sendable {
        /// The header size in bytes.
        package static let bytes = 10

        /// Bytes of payload that follow.
        package var length: UInt32
        /// The stream: odd when a client opened it.
        package var streamID: UInt32
        /// The message type; unknown types are preserved, so that their frames can be skipped.
        package var kind: Kind
        /// Modifiers that only streaming calls use.
        package var flags: UInt8

        /// A header from its parts.
        package init(length: UInt32, streamID: UInt32, kind: Kind, flags: UInt8 = 0) {
            self.length = length
            self.streamID = streamID
            self.kind = kind
            self.flags = flags
        }

        /// The header in the first ten bytes of `bytes`; nil if there are fewer.
        package init?(_ bytes: some Collection<UInt8>) {
            guard bytes.count >= Self.bytes else { return nil }
            var iterator = bytes.makeIterator()
            func nextWord() -> UInt32 {
                (0..<4).reduce(0) { word, _ in word << 8 | UInt32(iterator.next() ?? 0) }
            }
            self.length = nextWord()
            self.streamID = nextWord()
            self.kind = Kind(rawValue: iterator.next() ?? 0)
            self.flags = iterator.next() ?? 0
        }

        /// The ten bytes.
        package func encoded() -> [UInt8] {
            var bytes: [UInt8] = []
            bytes.reserveCapacity(Self.bytes)
            for word in [self.length, self.streamID] {
                for shift in [24, 16, 8, 0] as [UInt32] {
                    bytes.append(UInt8(truncatingIfNeeded: word >> shift))
                }
            }
            bytes.append(self.kind.rawValue)
            bytes.append(self.flags)
            return bytes
        }
    }

    /// A ttrpc message type.
    package struct Kind: RawRepresentable, Hashable, Sendable {
        /// Client to server: a `ttrpc.Request`, which opens a stream.
        package static let request = Kind(rawValue: 1)
        /// Server to client: a `ttrpc.Response`, which ends a stream.
        package static let response = Kind(rawValue: 2)
        /// Either way: one message of a stream.
        package static let data = Kind(rawValue: 3)

        /// The byte on the wire.
        package var rawValue: UInt8

        /// A kind by its byte.
        package init(rawValue: UInt8) {
            self.rawValue = rawValue
        }
    }

    /// The most bytes a payload may have. A longer one is skipped and answered with RESOURCE_EXHAUSTED.
    package static let payloadBytesMax = 4 * 1024 * 1024

    /// The stream the frame belongs to.
    package var streamID: UInt32
    /// The payload's message type.
    package var kind: Kind
    /// Modifiers that only streaming calls use.
    package var flags: UInt8
    /// The message.
    package var payload: [UInt8]

    /// A frame from its parts.
    package init(streamID: UInt32, kind: Kind, flags: UInt8 = 0, payload: [UInt8] = []) {
        self.streamID = streamID
        self.kind = kind
        self.flags = flags
        self.payload = payload
    }

    /// The ten bytes before the payload.
    package func encodedHeader() -> [UInt8] {
        Header(length: UInt32(self.payload.count), streamID: self.streamID, kind: self.kind, flags: self.flags)
            .encoded()
    }

    /// Header and payload.
    package func encoded() -> [UInt8] {
        self.encodedHeader() + self.payload
    }
}
