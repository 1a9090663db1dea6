internal import APIRules
internal import Core
internal import KubernetesAPI
internal import NIOCore
internal import Store
internal import Transport

extension ResourceService {
    /// GET of a collection with `watch`.
    func watch(_ call: ResourceCall, _ encoder: ObjectEncoder) async throws -> ServerResponse {
        let options = try self.watchOptions(call)
        guard encoder.representation.encoding != .yaml else {
            throw StatusError.notAcceptable(accepted: Negotiation.watchTypes)
        }
        // The initial events must not be older than the resource version.
        if options.sendsInitialEvents == true { try await self.requireRevision(options.resourceVersion) }
        // Each event must be one line, so it is never pretty-printed.
        var encoder = encoder
        encoder.representation.isPretty = false
        let session = try WatchSession(encoder, of: self.objects(of: call), in: self.watchCaches, options: options)
        // The CRD may have changed before the cache could be told.
        if self.isOfOldDefinition(call) { self.endWatchesOfOldDefinitions() }
        let start: WatchSession.Start
        do {
            start = try await session.begin()
        } catch is WatchCache.Ended {
            let call = try self.resolve(call.request)
            return try await self.watch(call, self.encoder(call, encoder.representation))
        }
        let isBinary = encoder.representation.encoding == .protobuf
        let isCompressed =
            start.marksInitialEnd && ContentCoding.compresses(call.request)
            && !WebSocketUpgrade.isAsked(call.request.headers)
        var response = ServerResponse(
            body: .stream(isBinary ? .binaryEvents : .textEvents) { stream in
                stream.cancel(after: options.timeout)
                try await session.run(from: start, isCompressed ? GzippedEvents(base: stream) : stream)
            }
        )
        response.headers.append("content-type", encoder.representation.contentType(isStream: true))
        if isCompressed { ContentCoding.tell(&response.headers) }
        return response
    }

    @inline(never) private func isOfOldDefinition(_ call: ResourceCall) -> Bool {
        guard let kind = call.definition.custom else { return false }
        return self.resources.resource(call.definition.groupVersionResource)?.custom != kind
    }

    /// Ends the watches of custom resources whose CRD has changed since they began, and forgets their lists.
    func endWatchesOfOldDefinitions() {
        let served = self.resources.resources
        let kinds = Set(served.compactMap(\.custom))
        self.watchCaches.keep(custom: kinds, served: Set(served.map(\.groupResource)))
        self.stored.listCache.keep(custom: kinds)
    }

    private func watchOptions(_ call: ResourceCall) throws -> WatchQuery {
        let query = call.query
        _ = try query.integer("limit")
        var seconds = try query.integer("timeoutSeconds") ?? 0
        // Watches without a timeout get a random one, so that their clients do not all reconnect at once.
        if seconds <= 0 { seconds = self.randomWatchSeconds() }
        try ListQuery.checkWatch(query)
        if let text = query["resourceVersion"] { _ = try ListQuery.revision(text) }
        return WatchQuery(
            resourceVersion: query["resourceVersion"],
            allowsBookmarks: query.flag("allowWatchBookmarks"),
            sendsInitialEvents: query.optionalFlag("sendInitialEvents"),
            timeout: .wished(seconds: seconds)
        )
    }
}
