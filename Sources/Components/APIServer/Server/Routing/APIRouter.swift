internal import KubernetesAPI
internal import NodeTunnel
internal import Transport

/// Takes a request through the server's stages: authentication, flow control, authorization and the endpoint.
final class APIRouter: Sendable {
    let gate: StartGate
    let authenticator: Authenticator
    let impersonation: Impersonation
    let authorizer: any Authorizer
    let audit: AuditTrail?
    /// Nil when the kinds of flow control are not served.
    let flow: FlowController?
    let counts: ObjectCounts
    /// The proxy to aggregated API servers; nil if APIServices are not served.
    let aggregated: AggregatedEndpoint?
    let customMetrics: CustomMetricsEndpoint
    let resources: ResourceEndpoint
    let history: HistoryEndpoint
    let discovery: DiscoveryEndpoint
    let health: HealthEndpoint
    let webhookChecks: WebhookCheckEndpoint
    let issuer: IssuerEndpoint
    let openAPI: OpenAPIEndpoint
    let metrics: MetricsEndpoint

    /// Makes the endpoints.
    /// - Parameter requests: the counts of requests, which `/metrics` shows.
    init(_ parts: ServerParts, requests: RequestMetrics) {
        let configuration = parts.configuration
        let stored = parts.stored
        let authorizer = parts.access.authorizer
        let services = parts.aggregator?.services
        self.gate = parts.gate
        self.authenticator = parts.access.authenticator
        self.impersonation = Impersonation(
            authorizer: authorizer,
            features: configuration.features,
            metrics: parts.registry
        )
        self.authorizer = authorizer
        self.audit = parts.audit
        self.flow = parts.flow
        self.counts = parts.counts
        self.aggregated = parts.aggregator?.endpoint
        let scraper = PodScraper(kubelets: parts.kubelets, clock: stored.clock, logger: parts.logger)
        self.customMetrics = CustomMetricsEndpoint(stored: stored, services: services, scraper: scraper)
        self.resources = ResourceEndpoint(
            service: parts.service,
            subresources: SubresourceRouter(parts),
            authorizer: parts.access.authorizer
        )
        self.history = HistoryEndpoint(
            history: parts.history,
            charts: UsageChartEndpoint(recorder: parts.charts, stored: stored),
            resources: self.resources,
            authorizer: authorizer
        )
        self.webhookChecks = WebhookCheckEndpoint(stored: stored, admission: parts.webhooks)
        self.discovery = DiscoveryEndpoint(catalog: stored.catalog, services: services, version: ServerVersion())
        self.health = HealthEndpoint(
            store: stored.store,
            gate: parts.gate,
            shutdown: parts.shutdown,
            encryption: parts.encryption,
            components: configuration.componentHealth,
            loops: configuration.loopHealth
        )
        parts.registry.collect("martlet_loop_stuck") { [loops = configuration.loopHealth] writer in
            let series = loops().map { (labels: MetricsWriter.label("name", $0.name), $0.isStuck ? 1 : 0) }
            guard !series.isEmpty else { return }
            writer.add("martlet_loop_stuck", .gauge, "1 if a loop of this node makes no progress, else 0.", series)
        }
        self.issuer = IssuerEndpoint(
            key: configuration.serviceAccountKey,
            issuer: configuration.serviceAccountIssuer,
            keysURL: configuration.serviceAccountKeysURL ?? configuration.serviceAccountIssuer + IssuerEndpoint.keysPath
        )
        self.openAPI = OpenAPIEndpoint(catalog: stored.catalog, services: services, budget: stored.budget)
        self.metrics = MetricsEndpoint(
            registry: parts.registry,
            requests: requests,
            counts: parts.counts,
            budget: stored.budget,
            flow: parts.flow,
            audit: parts.audit,
            files: parts.files,
            pages: ComponentPages(name: "apiserver", paths: DiscoveryDocuments.diagnosticPaths, clock: stored.clock)
        )
    }

    func respond(_ request: ServerRequest, peer: PeerIdentity, on connection: AcceptedConnection?) async
        -> ServerResponse
    {
        var response = await self.answer(request, peer, on: connection)
        for warning in request.notes.warnings { response.addWarning(warning) }
        if !request.notes.auditID.isEmpty { response.headers.append("audit-id", request.notes.auditID) }
        return response
    }

    private func answer(_ request: ServerRequest, _ peer: PeerIdentity, on connection: AcceptedConnection?) async
        -> ServerResponse
    {
        var request = request
        do {
            if !self.gate.isOpen, !HealthEndpoint.serves(request.info.path) { try await self.gate.pass() }
            request.user = try await self.authenticate(request, peer)
            if !request.user.isAnonymous { connection?.didAuthenticate(as: request.user.name) }
            request.notes.audit(self.audit?.begin(request, peer))
            let user = try await self.impersonation.user(of: request)
            let author = user == request.user ? user.name : "\(request.user.name) as \(user.name)"
            request.user = user
            guard request.method != "GET" else { return try await self.respondWithFlowControl(request) }
            return try await StoreHistory.$user.withValue(author) {
                guard let undone = try request.query.integer("undoes") else {
                    return try await self.respondWithFlowControl(request)
                }
                return try await StoreHistory.$undone.withValue(undone) {
                    try await self.respondWithFlowControl(request)
                }
            }
        } catch {
            return StatusResponse.make(error, for: request)
        }
    }

    private func authenticate(_ request: ServerRequest, _ peer: PeerIdentity) async throws -> User {
        do {
            return try await self.authenticator.authenticate(request, peer: peer)
        } catch {
            self.audit?.refuse(request, peer: peer, response: StatusResponse.make(error, for: request))
            throw error
        }
    }

    /// Responds once flow control admits the request. A watch holds its seats until it has begun, and other
    /// long-running requests need none. All others hold theirs until the response is sent, as Kubernetes' handlers do
    /// while they write. That also bounds the memory of responses that nobody reads.
    private func respondWithFlowControl(_ request: ServerRequest) async throws -> ServerResponse {
        guard let flow = self.flow, !request.info.isLongRunning || request.info.verb == "watch" else {
            return try await self.respond(request)
        }
        let ticket: FlowTicket?
        do {
            let seats = WorkEstimate.seats(of: request, counts: self.counts)
            ticket = try await request.notes.excusing { try await flow.enter(request, seats: seats) }
        } catch let refused as FlowRefused {
            request.notes.reject()
            var response = StatusResponse.tooManyRequests
            response.add(refused.ticket)
            return response
        }
        var response: ServerResponse
        do {
            response = try await self.respond(request)
        } catch {
            response = StatusResponse.make(error, for: request)
        }
        response.add(ticket)
        if let ticket, request.info.isLongRunning { flow.leave(ticket) } else { response.ticket = ticket }
        return response
    }

    private func respond(_ request: ServerRequest) async throws -> ServerResponse {
        let question = AuthorizationRequest(request)
        let decision = try await self.authorizer.decide(question)
        if request.notes.audit != nil {
            let verdict = decision.isAllowed ? "allow" : "forbid"
            request.notes.annotate("authorization.k8s.io/decision", verdict)
            request.notes.annotate("authorization.k8s.io/reason", decision.reason)
        }
        guard decision.isAllowed else {
            throw question.forbidden(decision.reason)
        }
        let isRoutable = !request.info.hasEmptySegment
        if isRoutable, let response = try await self.history.respond(request) { return response }
        if let response = await self.aggregated?.respond(request) { return response }
        guard isRoutable else { return try Self.missing(request.info) }
        if request.info.isResourceRequest {
            let info = request.info
            let name = GroupVersionResource(group: info.group, version: info.version, resource: info.resource)
            if name == APIServer.podAddresses {
                return try await PodAddressEndpoint(service: self.resources.service).respond(request)
            }
            guard self.resources.service.resources.resource(name) != nil else {
                return try await self.customMetrics.respond(request) ?? Self.missing(info)
            }
            return try await self.resources.respond(request)
        }
        if request.info.path == TunnelProtocol.path, let node = request.user.nodeName {
            let stored = self.resources.service.stored
            return ServerResponse(
                body: .forwarded { try await stored.servers.tunnels.serve($0, $1, of: node, clock: stored.clock) }
            )
        }
        if let response = try await self.health.respond(request) { return response }
        if let response = await self.webhookChecks.respond(request) { return response }
        if let response = try await self.openAPI.respond(request) { return response }
        if let response = try await self.discovery.respond(request) { return response }
        if let response = self.issuer.respond(request) { return response }
        if let response = await self.metrics.respond(request, health: self.health) { return response }
        return try await self.customMetrics.respond(request) ?? Self.missing(request.info)
    }

    /// Answers an unknown path with 404: as a `Status` below Kubernetes' built-in groups, and as plain text elsewhere.
    private static func missing(_ info: RequestInfo) throws -> ServerResponse {
        let segments = info.path.split(separator: "/", omittingEmptySubsequences: false).dropFirst()
        let group = segments.dropFirst().first.map(String.init)
        let isOwn = segments.first == "apis" && ResourceRegistry.builtIn.groups.contains { $0.group == group }
        guard segments.first != "api", !isOwn else { throw StatusError.unknownPath }
        return StatusResponse.noSuchPath
    }
}

extension ServerResponse {
    /// Adds the headers that identify the request's FlowSchema and priority level.
    fileprivate mutating func add(_ ticket: FlowTicket?) {
        guard let ticket else { return }
        self.headers.append("x-kubernetes-pf-flowschema-uid", ticket.schemaUID)
        self.headers.append("x-kubernetes-pf-prioritylevel-uid", ticket.levelUID)
    }
}

extension APIRouter {
    /// A request's work estimate in seats: one, but one per hundred scanned objects for lists, streamed or not.
    private enum WorkEstimate {
        private static let objectsPerSeat = 100
        private static let seatsMax = 10

        private static func beginsWithList(_ query: QueryParameters) -> Bool {
            query.optionalFlag("sendInitialEvents") ?? ["", "0"].contains(query["resourceVersion"] ?? "")
        }

        static func seats(of request: ServerRequest, counts: ObjectCounts) -> Int {
            let query = request.query
            guard request.info.verb == "list" || (request.info.verb == "watch" && Self.beginsWithList(query)) else {
                return 1
            }
            // A list of the one object of a name.
            if query["fieldSelector"]?.contains("metadata.name=") == true { return 1 }
            let stored = counts.count(of: GroupResource(group: request.info.group, resource: request.info.resource))
            var objects = stored
            if let limit = query["limit"].flatMap({ Int($0) }), limit > 0, limit < stored {
                let selects = query["labelSelector"] != nil || query["fieldSelector"] != nil
                objects = selects ? stored : min(stored, 2 * limit)
            }
            return min(max((objects + Self.objectsPerSeat - 1) / Self.objectsPerSeat, 1), Self.seatsMax)
        }
    }
}
