internal import KubernetesAPI
internal import NIOCore
internal import Store

extension ResourceService {
    /// GET of one object.
    func get(_ call: ResourceCall, _ encoder: ObjectEncoder) async throws -> ServerResponse {
        guard !call.query.flag("export") else {
            throw StatusError.badRequest("the export parameter, deprecated since v1.14, is no longer supported")
        }
        let version = call.query["resourceVersion"]
        try await self.requireRevision(version)
        let value = try await self.objects(of: call).value(
            namespace: call.namespace,
            name: call.name,
            revision: version == "0" ? ReadRevision.recent : ReadRevision.newest
        )
        return encoder.response(try encoder.encode(value))
    }

    /// Throws a timeout error, as Kubernetes does, if the store has not reached the revision. It does not wait.
    func requireRevision(_ text: String?) async throws {
        guard let text, text != "0" else { return }
        try await self.requireRevision(try ListQuery.revision(text))
    }

    func requireRevision(_ revision: Int64) async throws {
        guard revision > 0 else { return }
        let current = try await self.store.currentRevision()
        guard revision > current else { return }
        var error = StatusError.timeout(
            "Too large resource version: \(revision), current: \(current)",
            retryAfterSeconds: 1
        )
        error.status.details?.causes = [
            MetaV1.StatusCause {
                $0.reason = .resourceVersionTooLarge
                $0.message = "Too large resource version"
            }
        ]
        throw error
    }

    /// GET of a collection.
    func list(_ call: ResourceCall, _ encoder: ObjectEncoder) async throws -> ServerResponse {
        let options = try ListQuery(call.query)
        var reader = ObjectReader(
            call: call,
            selector: try ObjectSelector(call),
            objects: self.objects(of: call),
            options: options
        )
        try await self.requireRevision(options.minimumRevision)
        let list = ListEncoder(encoder: encoder, cache: self.stored.listCache)
        if let bytes = try await list.cachedMetadata(of: reader) { return encoder.response(bytes) }
        let first = try await reader.next()
        return try await self.response(listing: first, followedBy: reader, list)
    }

    /// Answers with the objects that a reader has returned so far, and those that it still has.
    func response(listing first: [StoredValue], followedBy reader: ObjectReader, _ list: ListEncoder)
        async throws -> ServerResponse
    {
        var reader = reader
        let encoder = list.encoder
        // The audit log needs the whole response at once.
        let isWhole = encoder.call.request.notes.audit?.verdict.level == .requestResponse
        if reader.isAtEnd || isWhole {
            return encoder.response(try await list.encode(try await reader.rest(after: first)))
        }
        return encoder.response(.pieces(try await ListPieces(encoder: list, values: first, reader: reader)))
    }
}
