internal import Core
internal import KubernetesAPI
internal import NIOCore
internal import Store
internal import Wire

/// Writes stored objects as a list.
struct ListEncoder: Sendable {
    let encoder: ObjectEncoder
    let writer: ListWriter

    init(encoder: ObjectEncoder) {
        self.encoder = encoder
        self.writer = ListWriter(
            definition: encoder.call.definition,
            representation: encoder.representation,
            now: encoder.clock.now()
        )
    }

    func encode(_ page: ObjectPage) async throws -> ByteBuffer {
        let metadata = MetaV1.ListMeta {
            $0.resourceVersion = String(page.revision)
            $0.continue = page.token?.text ?? ""
            $0.remainingItemCount = page.remainingCount
        }
        return self.writer.list(try await self.items(page.items), metadata)
    }

    /// Encodes a list of objects that were computed rather than read from the store.
    func encode(_ objects: [Message], revision: Int64) async throws -> ByteBuffer {
        let items = try await self.writer.items(objects) {
            self.writer.item(VersionConversion.convert($0, to: self.encoder.call.definition.schema))
        }
        return self.writer.list(items, MetaV1.ListMeta { $0.resourceVersion = String(revision) })
    }

    /// Encodes list items while sharing the thread with other requests.
    func items(_ values: [StoredValue]) async throws -> [ListItem] {
        try await self.writer.items(values, self.item)
    }

    /// Encodes a list item. If possible, the stored bytes pass through unchanged, with the resource version appended.
    private func item(_ stored: StoredValue) throws -> ListItem {
        if self.encoder.passesThrough, let item = ListItem(stored) { return item }
        if let text = self.encoder.text(of: stored, withTypeMeta: false) { return self.writer.item(json: text) }
        let object = try self.encoder.call.codec.decode(stored)
        return self.writer.item(VersionConversion.convert(object, to: self.encoder.call.definition.schema))
    }
}
