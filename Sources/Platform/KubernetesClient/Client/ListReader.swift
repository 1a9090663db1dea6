internal import NIOCore
internal import Streams

/// Decodes an enveloped list item by item, so that its bytes are never held all at once. Bytes in, objects out.
///
///     "k8s\0" | 1: type | 2: the list ( 1: metadata | 2: item | 2: item … ) | further fields of the envelope
struct ListReader {
    /// True to take an item that does not decode as an `UnreadableObject`, instead of failing.
    var allowsStandIns = false
    /// Applied to each item as soon as it is decoded, so that the parts which it removes do not add up.
    var transform: SharedInformers.Transform = { $0 }
    private var buffer = ByteBuffer()
    private var decoder = SharingDecoder()
    private var hasPrefix = false
    private var itemSchema: MessageSchema?
    /// The number of the list's bytes that are still to be read; nil before it begins.
    private var remainingBytes: Int?
    private var metadata = MetaV1.ListMeta()
    private var items: [Message] = []

    /// Takes bytes as they arrive.
    mutating func append(_ bytes: ByteBuffer) throws {
        guard self.remainingBytes != 0 else { return }
        self.buffer.keepOnlyUnread()
        self.buffer.receive(bytes)
        if !self.hasPrefix {
            guard let prefix = self.buffer.readBytes(length: ObjectEnvelope.prefix.count) else { return }
            guard prefix == ObjectEnvelope.prefix else { throw Self.malformed("it is not in protobuf") }
            self.hasPrefix = true
        }
        while self.remainingBytes != 0, try self.readField() {}
    }

    /// Returns the list at the end of the body.
    func finish() throws -> ObjectList<Message> {
        guard self.itemSchema != nil, self.remainingBytes ?? self.buffer.readableBytes == 0 else {
            throw Self.malformed("it ends early")
        }
        return ObjectList(
            items: self.items,
            resourceVersion: self.metadata.resourceVersion,
            continueToken: self.metadata.continue,
            remainingItemCount: self.metadata.remainingItemCount
        )
    }

    /// Returns false if the next field has not arrived.
    private mutating func readField() throws -> Bool {
        var start = 0
        let (tag, length) = self.buffer.withUnsafeReadableBytes { bytes in
            (
                Varint.read(at: &start, end: bytes.count) { bytes[$0] },
                Varint.read(at: &start, end: bytes.count) { bytes[$0] }
            )
        }
        guard let tag, let length else {
            if start == self.buffer.readableBytes { return false }
            throw Self.malformed("a number is too long")
        }
        let number = Int(tag >> 3)
        guard tag & 7 == 2, length <= (self.remainingBytes ?? ResponseReader.bodyBytesMax) - start else {
            throw Self.malformed("field \(number) has a wrong type or length")
        }
        if self.remainingBytes == nil, number == FieldNumber.Unknown.raw {
            self.buffer.moveReaderIndex(forwardBy: start)
            self.remainingBytes = Int(length)
            return true
        }
        guard let bytes = self.buffer.getBytes(at: self.buffer.readerIndex + start, length: Int(length)) else {
            return false
        }
        self.buffer.moveReaderIndex(forwardBy: start + bytes.count)
        self.remainingBytes? -= start + bytes.count
        switch (number, self.itemSchema) {
        case (FieldNumber.Unknown.typeMeta, _) where self.remainingBytes == nil:
            self.itemSchema = try Self.itemSchema(of: APIRuntime.TypeMeta(protobuf: bytes))
        case (FieldNumber.List.metadata, _): self.metadata = try MetaV1.ListMeta(protobuf: bytes)
        case (FieldNumber.List.items, let schema?): self.items.append(self.transform(try self.item(bytes, of: schema)))
        default: break
        }
        return true
    }

    private mutating func item(_ bytes: [UInt8], of schema: MessageSchema) throws -> Message {
        do {
            return try self.decoder.decode(bytes, as: schema)
        } catch {
            guard self.allowsStandIns else { throw error }
            return try UnreadableObject.standIn(protobuf: bytes, of: schema, after: error)
        }
    }

    private static func itemSchema(of type: APIRuntime.TypeMeta) throws -> MessageSchema {
        let kind = GroupVersionKind(apiVersion: type.apiVersion, kind: type.kind)
        guard let list = ResourceRegistry.schema(of: kind), list.metadata == "list",
            let item = list.field(number: FieldNumber.List.items)?.message
        else { throw Self.malformed("\(kind) is not a known list kind") }
        return item
    }

    private static func malformed(_ reason: String) -> ClientError {
        ClientError(.malformedResponse, "read a list: \(reason)")
    }
}
