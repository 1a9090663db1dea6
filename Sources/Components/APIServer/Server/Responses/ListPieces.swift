internal import APIRules
internal import KubernetesAPI
internal import NIOCore
internal import Store

/// A long list that is written while it is read, so that only a piece of it is in memory, however long it is.
struct ListPieces: ResponsePieces {
    private enum Stage { case head, items, over }

    private let encoder: ListEncoder
    private let frame: ListWriter.Frame
    private var reader: ObjectReader
    /// True if the unread items go into the response directly from the store's bytes.
    private var areShown: Bool
    /// Values read but not yet written.
    private var values: [StoredValue]
    private var stage = Stage.head
    private var hasItems = false
    private var indenter = JSONIndenter()

    /// - Parameters:
    ///   - values: the first objects, which the reader has read.
    ///   - reader: reads the remaining objects.
    init(encoder: ListEncoder, values: [StoredValue], reader: ObjectReader) async throws {
        self.encoder = encoder
        self.reader = reader
        self.values = values
        // If the length or the continue token is needed up front, everything is read twice. Reading costs far less than
        // sending.
        var itemBytes = 0
        var ahead = reader
        var areShown = false
        if encoder.writer.startsWithLength {
            for item in try await encoder.items(values) { itemBytes += item.count }
            if encoder.encoder.passesThrough, let bytes = try await Self.shownBytes(reader) {
                itemBytes += bytes
                areShown = true
            }
        }
        while !ahead.isAtEnd, !areShown, encoder.writer.startsWithLength || reader.isLimited {
            let values = try await ahead.next()
            guard encoder.writer.startsWithLength else { continue }
            for item in try await encoder.items(values) { itemBytes += item.count }
        }
        let isTranscoded = encoder.encoder.wantsStoredVersion && encoder.encoder.call.definition.custom == nil
        self.areShown = encoder.writer.startsWithLength ? areShown : isTranscoded && !encoder.writer.isYAML
        let metadata = MetaV1.ListMeta {
            $0.resourceVersion = String(reader.revision)
            $0.continue = ahead.token?.text ?? ""
            $0.remainingItemCount = ahead.remainingCount
        }
        self.frame = encoder.writer.frame(metadata, itemBytes: itemBytes)
    }

    /// The response size in bytes of all unread items; nil if they cannot be sent as stored.
    private static func shownBytes(_ reader: ObjectReader) async throws -> Int? {
        var reader = reader
        var bytes = 0
        var areEnveloped = true
        while !reader.isAtEnd, areEnveloped {
            let isShown = try await reader.show { value, revision in
                guard let count = ListItem.count(of: value, revision: revision) else {
                    areEnveloped = false
                    return
                }
                bytes += count
            }
            guard isShown else { return nil }
        }
        return areEnveloped ? bytes : nil
    }

    /// Returns the next items directly from the store's bytes; nil, with nothing read, if they must be read as values.
    private mutating func shownPiece() async throws -> ByteBuffer? {
        var buffer = ByteBuffer()
        buffer.reserveCapacity(2 * ListPage.bytesMax)
        guard !self.encoder.writer.startsWithLength else {
            return try await self.reader.show { ListItem.write($0, revision: $1, to: &buffer) } ? buffer : nil
        }
        var reader = self.reader
        var areReadable = true
        var json = ProtobufJSONEncoder(self.encoder.encoder.call.definition.schema)
        let isShown = try await reader.show { value, revision in
            guard areReadable, let raw = StoredEnvelope.places(in: value)?.raw else {
                areReadable = false
                return
            }
            // The first items were read as values.
            buffer.writeInteger(UInt8(ascii: ","))
            let suffix = StoredEnvelope.resourceVersionSuffix(revision)
            let count = json.withText(of: value.extracting(raw), appending: suffix, withTypeMeta: false) {
                buffer.writeBytes($0)
            }
            areReadable = count != nil
        }
        guard isShown, areReadable else { return nil }
        self.reader = reader
        return buffer
    }

    mutating func next() async throws -> ByteBuffer? {
        guard let piece = try await self.nextCompact() else { return nil }
        guard self.encoder.writer.isIndented else { return piece }
        return ByteBuffer(bytes: self.indenter.indent(piece: Array(buffer: piece)))
    }

    private mutating func nextCompact() async throws -> ByteBuffer? {
        switch self.stage {
        case .head:
            self.stage = .items
            return ByteBuffer(bytes: self.frame.head)
        case .items:
            if self.values.isEmpty, !self.reader.isAtEnd {
                if self.areShown, let piece = try await self.shownPiece() { return piece }
                self.areShown = false
                self.values = try await self.reader.next()
            }
            guard !self.values.isEmpty else {
                self.stage = .over
                return ByteBuffer(bytes: self.frame.tail)
            }
            let items = try await self.encoder.items(self.values)
            self.values = []
            var buffer = ByteBuffer()
            buffer.reserveCapacity(items.reduce(0) { $0 + $1.count + self.frame.separator.count })
            buffer.write(items, self.frame, areFirst: !self.hasItems)
            self.hasItems = true
            return buffer
        case .over: return nil
        }
    }
}
