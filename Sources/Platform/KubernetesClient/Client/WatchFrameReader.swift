package import NIOCore
internal import Streams

/// Cuts a protobuf watch stream into events: a length of four bytes, big-endian, then a `WatchEvent` whose object is
/// enveloped. Bytes in, events out.
package struct WatchFrameReader {
    /// The maximum size of a frame, which is larger than any object.
    package static let frameBytesMax = 64 << 20

    /// True to take an object that does not decode as an `UnreadableObject`, instead of failing.
    var allowsStandIns = false
    private var buffer = ByteBuffer()

    /// Reads from a stream's start.
    package init() {}

    /// Takes bytes as they arrive.
    package mutating func append(_ bytes: ByteBuffer) {
        self.buffer.keepOnlyUnread()
        self.buffer.receive(bytes)
    }

    /// The next event that is complete; nil until more bytes are here.
    /// - Throws: `StatusError` when the server ended the watch with one (410: list again), `ClientError` or `WireError`
    ///   if the stream is malformed.
    package mutating func next() throws -> WatchEvent<Message>? {
        guard let length = self.buffer.getInteger(at: self.buffer.readerIndex, as: UInt32.self) else { return nil }
        guard length <= Self.frameBytesMax else {
            throw ClientError(.malformedResponse, "read a watch event of \(length) bytes")
        }
        guard self.buffer.readableBytes >= 4 + Int(length) else { return nil }
        self.buffer.moveReaderIndex(forwardBy: 4)
        let frame = self.buffer.readBytes(length: Int(length)) ?? []
        // A quiet watch would keep the buffer of its last event, however large that was.
        if self.buffer.readableBytes == 0 { self.buffer = ByteBuffer() }
        let event = try MetaV1.WatchEvent(protobuf: frame)
        return try Self.event(
            event.type,
            of: try ResponseReader.object(event.object.raw, allowsStandIns: self.allowsStandIns)
        )
    }

    static func event(_ type: String, of object: Message) throws -> WatchEvent<Message> {
        switch type {
        case "ADDED": return .added(object)
        case "MODIFIED": return .modified(object)
        case "DELETED": return .deleted(object)
        case "BOOKMARK":
            let metadata = ObjectMetadata.of(object)
            return .bookmark(
                resourceVersion: metadata.resourceVersion,
                endsInitialEvents: metadata.annotations["k8s.io/initial-events-end"] == "true"
            )
        case "ERROR":
            guard object.schema == MetaV1.Status.schema else {
                throw ClientError(.malformedResponse, "read a watch error of kind \(object.schema.name)")
            }
            throw StatusError(MetaV1.Status(underlying: object))
        default:
            throw ClientError(.malformedResponse, "read a watch event of type \"\(type)\"")
        }
    }
}
