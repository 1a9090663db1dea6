internal import Core
internal import Documents
internal import KubernetesAPI
internal import Store

/// Serves the past: the extent of the history at `/martlet/history`, and the parameters `atRevision` and `history` of
/// gets and lists. Since these are parameters of the ordinary paths, they need the ordinary rights, and the
/// `HistoryRight`.
struct HistoryEndpoint: Sendable {
    private static let off = StatusError(.notFound, "this cluster keeps no history, because history.retention is 0")
    private static let dropping = "the history has dropped those versions to stay within history.maxBytes"

    let history: StoreHistory
    let charts: UsageChartEndpoint
    let resources: ResourceEndpoint
    let authorizer: any Authorizer

    /// Answers an authorized request; returns nil if it is not about the past.
    func respond(_ request: ServerRequest) async throws -> ServerResponse? {
        let info = request.info
        let query = request.query
        guard info.isResourceRequest else {
            guard info.path == ComponentAuthorizer.historyPath else { return nil }
            guard info.verb == "get" else { throw StatusError.methodNotAllowed }
            return try await self.extent(query)
        }
        // The query of a proxied request belongs to the application.
        guard query["atRevision"] != nil || query.flag("history"), info.subresource != "proxy" else { return nil }
        let name = GroupVersionResource(group: info.group, version: info.version, resource: info.resource)
        let definition = self.resources.service.resources.resource(name)
        // An aggregated API may have a parameter "history" of its own, but must not pass off the present as the past.
        guard definition != nil || query["atRevision"] != nil else { return nil }
        guard ["get", "list"].contains(info.verb), info.subresource.isEmpty else {
            throw StatusError.badRequest("atRevision and history apply only to a get or a list, without a subresource")
        }
        if let definition, ResourceMetricsEndpoint.serves(definition), query["atRevision"] == nil {
            return try await self.charts.respond(request, definition)
        }
        guard definition?.storagePrefix != nil else {
            throw StatusError.badRequest("\(info.resource) have no history, because they are not kept in the store")
        }
        do {
            return try await self.past(request)
        } catch let error as StoreError where error.code == .compacted {
            throw StatusError.expired("the revision has just left the history; ask for a later one")
        }
    }

    private func past(_ request: ServerRequest) async throws -> ServerResponse {
        guard self.history.isOn else { throw Self.off }
        let denial = try await HistoryRight.denial(of: request.user, in: request.info.namespace, by: self.authorizer)
        if let denial { throw denial }
        let timeline = try await self.history.timeline()
        let service = self.resources.service
        let earliest = try await self.earliestRevision(for: request)
        let store = self.history.store(of: timeline)
        let call = try service.resolve(request)
        guard let revision = try request.query.integer("atRevision") else {
            var reader = try ChangeReader(
                call,
                history: self.history,
                timeline: timeline,
                store: service.stored.objects(call.codec, in: store).store,
                since: max(timeline.oldest.revision, earliest)
            )
            var body = try await reader.read()
            let dropped = try await DroppedObjects(
                call,
                from: reader.since,
                to: reader.until,
                in: self.history,
                of: timeline
            )
            if !dropped.isEmpty {
                request.notes.warn("some earlier changes of \(dropped) are left out: \(Self.dropping)")
                body["dropped"] = dropped.json
            }
            return Self.response(.object(body))
        }
        guard !request.query.flag("history") else {
            throw StatusError.badRequest("atRevision and history exclude each other; use untilRevision")
        }
        try Self.check(revision, in: timeline)
        if revision < earliest {
            request.notes.warn(
                "the namespace \(request.info.namespace) was created after revision \(revision), so it is shown empty. "
                    + "To see an earlier one of that name takes rights in all namespaces"
            )
        }
        let past = PastStore(base: store, revision: max(revision, earliest))
        let dropped = try await DroppedObjects(
            call,
            from: past.revision,
            to: past.revision,
            in: self.history,
            of: timeline
        )
        if !dropped.isEmpty {
            guard !dropped.isOfOneObject else {
                throw StatusError.expired(
                    "\(dropped) is not known as of revision \(revision): \(Self.dropping). Choose a later revision"
                )
            }
            request.notes.warn("this leaves out \(dropped) as of revision \(revision): \(Self.dropping)")
        }
        return try await self.resources.respond(request, past: past)
    }

    /// A right in a namespace reaches back only to its creation, since the name may have belonged to another tenant.
    private func earliestRevision(for request: ServerRequest) async throws -> Int64 {
        guard !request.info.namespace.isEmpty, try await !self.isAllowedEverywhere(request),
            let namespaces = self.resources.service.stored.of(CoreV1.Namespace.self)
        else { return 0 }
        return try await namespaces.value(namespace: "", name: request.info.namespace).createRevision
    }

    private func isAllowedEverywhere(_ request: ServerRequest) async throws -> Bool {
        var question = AuthorizationRequest(request)
        question.namespace = ""
        guard try await self.authorizer.decide(question).isAllowed else { return false }
        return try await HistoryRight.denial(of: request.user, in: "", by: self.authorizer) == nil
    }

    private func extent(_ query: QueryParameters) async throws -> ServerResponse {
        guard self.history.isOn else { throw Self.off }
        let timeline = try await self.history.timeline()
        var body: JSONObject = [
            "oldest": Self.json(timeline.oldest), "newest": Self.json(timeline.newest),
            "retentionSeconds": .integer(self.history.retention.duration.components.seconds),
            "bytes": .integer(timeline.bytes), "maxBytes": .integer(self.history.retention.bytesMax),
        ]
        if let revision = try query.integer("revision") {
            try Self.check(revision, in: timeline)
            body["at"] = ["revision": .integer(revision)]
        } else if let text = query["time"] {
            guard let parsed = TimeText.decode(text) else {
                throw StatusError.badRequest("time: \(GoSyntax.quoted(text)) is not a time in the form of RFC 3339")
            }
            let time = Instant(nanosecondsSinceEpoch: 0) + .seconds(parsed.seconds) + .nanoseconds(parsed.nanoseconds)
            guard let revision = try await self.history.revision(at: time, in: timeline) else {
                throw Self.tooOld(TimeText.encode(seconds: parsed.seconds), for: timeline)
            }
            body["at"] = Self.json(JournalSegment.Point(revision: revision, time: time))
        }
        return Self.response(.object(body))
    }

    private static func check(_ revision: Int64, in timeline: HistoryTimeline) throws(StatusError) {
        guard revision >= timeline.oldest.revision else { throw Self.tooOld("revision \(revision)", for: timeline) }
        guard revision <= timeline.newest.revision else {
            throw .badRequest("there is no revision \(revision) yet: the newest is \(timeline.newest.revision)")
        }
    }

    private static func tooOld(_ moment: String, for timeline: HistoryTimeline) -> StatusError {
        let oldest = timeline.oldest
        // The time is rounded up, so that it can be asked for.
        let time = TimeText.encode(seconds: oldest.time.secondsSinceEpoch + 1)
        return .expired(
            "\(moment) is not in the history, which begins at \(time) with revision \(oldest.revision). Choose a later "
                + "one. To keep more in future, see the settings history.retention and history.maxBytes"
        )
    }

    static func json(_ time: Instant) -> JSONValue {
        .string(
            TimeText.encode(
                seconds: time.secondsSinceEpoch,
                nanoseconds: time.nanosecondOfSecond,
                fraction: .microseconds
            )
        )
    }

    private static func json(_ point: JournalSegment.Point) -> JSONValue {
        ["revision": .integer(point.revision), "time": Self.json(point.time)]
    }

    static func response(_ body: JSONValue) -> ServerResponse {
        ServerResponse(contentType: "application/json", bytes: body.encoded)
    }
}
