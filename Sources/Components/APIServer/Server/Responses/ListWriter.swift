internal import APIRules
internal import Core
internal import Documents
internal import KubernetesAPI
internal import NIOCore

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

    /// True for protobuf lists, whose total length precedes the items.
    var startsWithLength: Bool { self.representation.encoding == .protobuf }

    /// True if each item is converted from JSON to an entry of a YAML sequence.
    var isYAML: Bool { self.representation.encoding == .yaml }

    /// True for pretty JSON, which curl and browsers get.
    var isIndented: Bool { self.representation.encoding == .json && self.representation.isPretty }

    /// The framing of a list; in YAML it is only valid around at least one item.
    /// - Parameter itemBytes: the length of all items, where the list starts with its length.
    func frame(_ metadata: MetaV1.ListMeta, itemBytes: Int) -> Frame {
        if self.isYAML { return self.yamlFrame(metadata) }
        guard self.startsWithLength else { return self.textFrame(metadata) }
        var start: [UInt8] = []
        start.appendField(FieldNumber.List.metadata, metadata.protobuf())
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
        return Frame(head: Array(text[..<middle]), separator: Array(",".utf8), tail: text[middle...] + Array("\n".utf8))
    }

    /// An empty list's YAML, cut where its items belong. Only the list's own keys stand at the start of a line, and the
    /// entries of their sequences are not indented.
    private func yamlFrame(_ metadata: MetaV1.ListMeta) -> Frame {
        let text = MessageBytes.finish(self.emptyText(metadata), self.representation)
        let place = ["\nitems: []\n", "\nrows: []\n"].lazy.compactMap { text.firstRange(of: $0.utf8) }.first
        let middle = place?.upperBound ?? text.endIndex
        let head = text[..<middle].dropLast(" []\n".utf8.count) + Array("\n".utf8)
        return Frame(head: Array(head), separator: [], tail: Array(text[middle...]))
    }

    private func emptyText(_ metadata: MetaV1.ListMeta) -> [UInt8] {
        var list = Message(MetaV1.PartialObjectMetadataList.schema)
        switch self.representation.form {
        case .table(let include): return self.definition.table(include, now: self.now).json([], metadata: metadata)
        case .partialMetadata, .partialMetadataList: break
        case .object: list = self.definition.emptyList ?? list
        }
        list[FieldNumber.List.metadata] = .message(metadata.underlying)
        return MessageJSONEncoder.encode(list)
    }

    /// - Parameter object: in the version to answer in.
    func item(_ object: Message) -> ListItem {
        switch self.representation.form {
        case .table(let include): self.item(json: self.definition.table(include, now: self.now).row(object))
        case .partialMetadata, .partialMetadataList: self.item(ObjectEncoder.partial(object), withTypeMeta: true)
        case .object: self.item(self.representation.visiblePart(of: object), withTypeMeta: false)
        }
    }

    private func item(_ object: Message, withTypeMeta: Bool) -> ListItem {
        self.startsWithLength
            ? ListItem(protobuf: object.protobuf())
            : self.item(json: MessageJSONEncoder.encode(object, withTypeMeta: withTypeMeta))
    }

    /// The item for an object or a table row that is already encoded as JSON.
    func item(json: [UInt8]) -> ListItem {
        guard self.isYAML else { return ListItem(text: json) }
        // JSON is valid YAML, so the text can stay as it is if it is nested too deeply to be parsed again.
        guard let value = try? JSONParser.parse(json) else { return ListItem(text: "- ".utf8 + json + "\n".utf8) }
        return ListItem(text: Array(YAMLWriter.text(.array([value])).utf8))
    }

    /// Makes one item of each element. YAML and tables cost many times as much as JSON, so this yields to other tasks
    /// between items, and throws `CancellationError` once the client is gone.
    func items<Element>(_ elements: [Element], _ item: (Element) throws -> ListItem) async throws -> [ListItem] {
        var items = [ListItem]()
        var slice = TimeSlice()
        items.reserveCapacity(elements.count)
        for element in elements {
            items.append(try item(element))
            try await slice.yieldIfUsedUp()
        }
        return items
    }

    /// Encodes a complete list in one buffer.
    func list(_ items: [ListItem], _ metadata: MetaV1.ListMeta) -> ByteBuffer {
        if self.isYAML, items.isEmpty {
            return ByteBuffer(bytes: MessageBytes.finish(self.emptyText(metadata), self.representation))
        }
        let count = items.reduce(0) { $0 + $1.count }
        let frame = self.frame(metadata, itemBytes: count)
        var buffer = ByteBuffer()
        buffer.reserveCapacity(frame.head.count + count + items.count * frame.separator.count + frame.tail.count)
        buffer.writeBytes(frame.head)
        buffer.write(items, frame)
        buffer.writeBytes(frame.tail)
        guard self.isIndented else { return buffer }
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
