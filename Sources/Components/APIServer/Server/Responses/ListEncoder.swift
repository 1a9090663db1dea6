internal import APIRules
internal import Core
internal import KubernetesAPI
internal import NIOCore
internal import Store

/// Writes stored objects as a list.
struct ListEncoder: Sendable {
    /// The way in which items are made.
    private enum Source {
        /// Anew for each list, where that needs no decoding.
        case direct
        case items(ListCache.Section<ListItem>)
        case rows(ListCache.Section<EncodedRow>, Table)
    }

    let encoder: ObjectEncoder
    let writer: ListWriter
    private let source: Source

    init(encoder: ObjectEncoder, cache: ListCache) {
        self.encoder = encoder
        self.writer = ListWriter(
            definition: encoder.call.definition,
            representation: encoder.representation,
            now: encoder.clock.now()
        )
        let definition = encoder.call.definition
        let content = ListCache.Content.item(encoder.representation)
        if case .table(let include) = encoder.representation.form {
            self.source = .rows(cache.section(content, of: definition), definition.table(include, now: self.writer.now))
        } else if encoder.wantsStoredVersion, definition.custom == nil, !definition.isStoredAsJSON {
            self.source = .direct
        } else {
            self.source = .items(cache.section(content, of: definition))
        }
    }

    func encode(_ page: ObjectPage) async throws -> ByteBuffer {
        let metadata = MetaV1.ListMeta {
            $0.resourceVersion = String(page.revision)
            $0.continue = page.token?.text ?? ""
            $0.remainingItemCount = page.remainingCount
        }
        return self.writer.list(try await self.items(page.items), metadata)
    }

    /// Returns a list of metadata if the cache has all of it. Loading the objects would be most of its cost.
    func cachedMetadata(of reader: ObjectReader) async throws -> ByteBuffer? {
        guard self.encoder.representation.form == .partialMetadataList, case .items(let cache) = self.source,
            let (items, revision) = try await reader.cached(in: cache)
        else { return nil }
        return self.writer.list(items, MetaV1.ListMeta { $0.resourceVersion = String(revision) })
    }

    /// Encodes list items while sharing the thread with other requests.
    func items(_ values: [StoredValue]) async throws -> [ListItem] {
        try await self.writer.items(values, self.item)
    }

    private func item(_ stored: StoredValue) throws -> ListItem {
        switch self.source {
        case .direct: return try self.encodeItem(stored)
        case .items(let items):
            return try items.value(for: stored, size: \.allocatedBytes) { try self.encodeItem(stored).compacted }
        case .rows(let rows, let table):
            let row = try rows.value(for: stored, size: \.allocatedBytes) {
                let call = self.encoder.call
                if call.storedSchema == call.definition.schema, let row = call.codec.row(of: stored, in: table) {
                    return row
                }
                return try table.encode(call.served(call.codec.decode(stored)))
            }
            return self.writer.item(json: row.text(at: self.writer.now))
        }
    }

    /// Encodes a list item. If possible, the stored bytes pass through unchanged, with the resource version appended.
    private func encodeItem(_ stored: StoredValue) throws -> ListItem {
        if self.encoder.passesThrough, let item = ListItem(stored) { return item }
        if let text = self.encoder.text(of: stored, withTypeMeta: false) { return self.writer.item(json: text) }
        let object = try self.encoder.decode(stored)
        return self.writer.item(VersionConversion.convert(object, to: self.encoder.call.definition.schema))
    }
}
