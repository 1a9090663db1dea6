internal import Core
internal import KubernetesAPI
internal import NIOCore
internal import Wire

/// Writes a list of one kind: what comes before its items, each item on its own, and what comes after them. So a list
/// can be written while it is still being read.
struct ListWriter: Sendable {
    /// The list's framing: the bytes around and between its items.
    struct Frame: Hashable, Sendable {
        var head: [UInt8]
        var separator: [UInt8]
        var tail: [UInt8]
    }

    /// The resource in the version to answer in.
    let definition: ResourceDefinition
    let representation: Representation
    /// The reference time for ages in tables.
    let now: Instant

    /// A protobuf list says its length before all else.
    var startsWithLength: Bool { self.representation.encoding == .protobuf }

    /// YAML is made of the whole text.
    var needsWhole: Bool { self.representation.encoding == .yaml }

    /// True for pretty JSON, which curl and browsers get.
    var isIndented: Bool { self.representation.encoding == .json && self.representation.isPretty }

    /// - Parameter itemBytes: the length of all items, where the list starts with its length.
    func frame(_ metadata: MetaV1.ListMeta, itemBytes: Int) -> Frame {
        guard self.startsWithLength else { return self.textFrame(metadata) }
        var start: [UInt8] = []
        start.appendField(1, metadata.protobuf())
        let count = start.count + itemBytes
        let isPartial = self.representation.form != .object
        let partial = MetaV1.PartialObjectMetadataList.schema
        let head = StoredEnvelope.head(
            count: count,
            apiVersion: isPartial ? partial.apiVersion : self.definition.apiVersion,
            kind: isPartial ? partial.shortName : self.definition.listKind
        )
        return Frame(head: head + start, separator: [], tail: StoredEnvelope.tail)
    }

    /// An empty list's text, cut where its items belong.
    private func textFrame(_ metadata: MetaV1.ListMeta) -> Frame {
        let text = self.emptyText(metadata)
        let place = ["\"items\":[", "\"rows\":["].lazy.compactMap { text.firstRange(of: $0.utf8) }.first
        let middle = place?.upperBound ?? text.endIndex
        let end = self.needsWhole ? "" : "\n"
        return Frame(head: Array(text[..<middle]), separator: Array(",".utf8), tail: text[middle...] + Array(end.utf8))
    }

    private func emptyText(_ metadata: MetaV1.ListMeta) -> [UInt8] {
        // Every list has its metadata as field 1.
        var list = Message(MetaV1.PartialObjectMetadataList.schema)
        switch self.representation.form {
        case .table(let include): return self.definition.table(include, now: self.now).json([], metadata: metadata)
        case .partialMetadata, .partialMetadataList: break
        case .object: list = self.definition.emptyList ?? list
        }
        list[1] = .message(metadata.underlying)
        return MessageJSONEncoder.encode(list)
    }

    /// - Parameter object: in the version to answer in.
    func item(_ object: Message) -> ListItem {
        switch self.representation.form {
        case .table(let include): ListItem(text: self.definition.table(include, now: self.now).row(object))
        case .partialMetadata, .partialMetadataList: self.item(ObjectEncoder.partial(object), withTypeMeta: true)
        case .object: self.item(object, withTypeMeta: false)
        }
    }

    private func item(_ object: Message, withTypeMeta: Bool) -> ListItem {
        self.startsWithLength
            ? ListItem(protobuf: object.protobuf())
            : ListItem(text: MessageJSONEncoder.encode(object, withTypeMeta: withTypeMeta))
    }

    /// A list that is there as a whole.
    func list(_ items: [ListItem], _ metadata: MetaV1.ListMeta) -> ByteBuffer {
        let count = items.reduce(0) { $0 + $1.count }
        let frame = self.frame(metadata, itemBytes: count)
        var buffer = ByteBuffer()
        buffer.reserveCapacity(frame.head.count + count + items.count * frame.separator.count + frame.tail.count)
        buffer.writeBytes(frame.head)
        buffer.write(items, frame)
        buffer.writeBytes(frame.tail)
        guard self.needsWhole || self.isIndented else { return buffer }
        return ByteBuffer(bytes: MessageBytes.finish(Array(buffer.readableBytesView), self.representation))
    }
}

extension ByteBuffer {
    /// Writes items of a list one after the other.
    /// - Parameter areFirst: whether no item was written before them.
    mutating func write(_ items: [ListItem], _ frame: ListWriter.Frame, areFirst: Bool = true) {
        for (index, item) in items.enumerated() {
            if index > 0 || !areFirst { self.writeBytes(frame.separator) }
            self.writeBytes(item.head)
            self.writeBytes(item.object)
            self.writeBytes(item.suffix)
        }
    }
}
