internal import APIRules
internal import KubernetesAPI

/// Routes requests for subresources and for resources that are not stored.
final class SubresourceRouter: Sendable {
    let service: ResourceService
    let tokens: TokenEndpoint
    let reviews: ReviewEndpoint
    let logs: PodLogEndpoint
    let streams: PodStreamEndpoint
    let proxies: ProxyEndpoint
    let components: ComponentStatusEndpoint
    let metrics: ResourceMetricsEndpoint

    init(_ parts: ServerParts) {
        let configuration = parts.configuration
        let stored = parts.stored
        let admission = parts.service.admission
        self.service = parts.service
        self.tokens = TokenEndpoint(
            service: parts.service,
            key: configuration.serviceAccountKey,
            issuer: configuration.serviceAccountIssuer,
            audiences: configuration.ownAudiences
        )
        self.reviews = ReviewEndpoint(authorizer: parts.access.authorizer, tokens: parts.access.authenticator.tokens)
        self.logs = PodLogEndpoint(stored: stored, kubelets: parts.kubelets)
        self.streams = PodStreamEndpoint(stored: stored, admission: admission, kubelets: parts.kubelets)
        self.proxies = ProxyEndpoint(
            stored: stored,
            admission: admission,
            authorizer: parts.access.authorizer,
            kubelets: parts.kubelets,
            logger: parts.logger
        )
        let health = configuration.runsControlLoops ? configuration.componentHealth : nil
        self.components = ComponentStatusEndpoint(servers: stored.servers, store: stored.store, health: health)
        self.metrics = ResourceMetricsEndpoint(stored: stored, collector: parts.usage, clock: stored.clock)
    }

    /// Resources that are not stored: reviews, bindings, the health of components, and what nodes and pods use. Nil
    /// when the request is for none of them.
    func respondToVirtual(_ request: ServerRequest) async throws -> ServerResponse? {
        let info = request.info
        let name = GroupVersionResource(group: info.group, version: info.version, resource: info.resource)
        guard let definition = self.service.resources.resource(name), definition.storagePrefix == nil else {
            return nil
        }
        guard info.isPath(of: definition) else { throw StatusError.unknownPath }
        if definition.schema == CoreV1.ComponentStatus.schema {
            return try await self.components.respond(request, definition)
        }
        if ResourceMetricsEndpoint.serves(definition) { return try await self.metrics.respond(request, definition) }
        guard info.name.isEmpty, info.subresource.isEmpty, info.verb == "create" else {
            throw StatusError.methodNotAllowed
        }
        let representation = try Self.representation(request, forms: [.partialMetadata])
        try WriteQuery.check(request)
        let call = try self.service.internalCall(CoreV1.Pod.self, namespace: info.namespace, name: "", for: request)
        let body = try await RequestBody.decode(request, as: definition.schema)
        if let binding = body.as(CoreV1.Binding.self) {
            let named = ResourceCall(
                definition: definition,
                codec: call.codec,
                request: request,
                namespace: info.namespace,
                name: binding.metadata.name,
                subresource: ""
            )
            try await PodBinding(service: self.service).bind(binding, named)
            return Self.created(representation)
        }
        guard let reviewed = try await self.reviews.review(body, request) else { throw StatusError.unknownPath }
        return self.service.encoder(call, representation)
            .response(MessageBytes.encode(reviewed, representation), status: 201)
    }

    func respond(_ call: ResourceCall) async throws -> ServerResponse {
        if let warning = call.definition.custom?.warning { call.request.notes.warn(warning) }
        guard let subresource = call.definition.subresource(call.subresource) else {
            throw call.definition.custom == nil ? StatusError.unknownPath : .notFound(call.groupResource, call.name)
        }
        if call.subresource == "proxy" { return try await self.proxies.respond(call) }
        guard let verb = Verb(rawValue: call.request.info.verb), subresource.verbs.contains(verb) else {
            throw StatusError.methodNotAllowed
        }
        switch call.subresource {
        case "log": return try await self.logs.respond(call)
        case "exec", "attach", "portforward": return try await self.streams.respond(call)
        default: return try await self.respond(call, verb)
        }
    }

    private func respond(_ call: ResourceCall, _ verb: Verb) async throws -> ServerResponse {
        let isCustomObject = call.definition.custom != nil && call.subresource != "scale"
        let representation = try Negotiation.choose(for: call, hasMessage: !isCustomObject)
        try WriteQuery.check(call.request)
        switch call.subresource {
        case "status", "finalize", "approval", "ephemeralcontainers", "resize":
            return try await self.part(call, verb: verb, representation: representation)
        case "scale":
            return try await ScaleEndpoint(service: self.service).respond(
                call,
                verb: verb,
                representation: representation
            )
        case "binding":
            let body = try await RequestBody.decode(call.request, as: CoreV1.Binding.schema)
            try await PodBinding(service: self.service).bind(CoreV1.Binding(underlying: body), call)
            return Self.created(representation)
        case "eviction":
            let body = try await RequestBody.decode(call.request, as: PolicyV1.Eviction.schema)
            let eviction = PolicyV1.Eviction(underlying: body)
            let status = try await PodEviction(service: self.service).evict(eviction, call)
            return Self.created(representation, status)
        case "token":
            let body = try await RequestBody.decode(call.request, as: AuthenticationV1.TokenRequest.schema)
            let asked = AuthenticationV1.TokenRequest(underlying: body)
            let admitted = try await self.service.admitted(asked, call, isDryRun: call.isDryRun())
            let token = try await self.tokens.issue(admitted, call)
            return self.service.encoder(call, representation)
                .response(MessageBytes.encode(token, representation), status: 201)
        default:
            throw StatusError(
                .methodNotAllowed,
                "\(call.definition.plural)/\(call.subresource) is not served by this server yet"
            )
        }
    }

    private static func representation(_ request: ServerRequest, forms: Negotiation.Forms) throws -> Representation {
        guard let representation = Negotiation.choose(request, forms: forms) else {
            throw Negotiation.notAcceptable(request)
        }
        return representation
    }

    /// Serves a subresource that is read and written like the object itself, but by its own rules.
    private func part(
        _ call: ResourceCall,
        verb: Verb,
        representation: Representation
    ) async throws -> ServerResponse {
        let encoder = self.service.encoder(call, representation)
        switch verb {
        case .get: return try await self.service.get(call, encoder)
        case .update: return try await self.service.update(call, encoder)
        case .patch: return try await self.service.patch(call, encoder)
        case .create, .delete, .deletecollection, .list, .watch: throw StatusError.methodNotAllowed
        }
    }

    static let success = MetaV1.Status {
        $0.status = "Success"
        $0.code = 201
    }

    private static func created(
        _ representation: Representation,
        _ status: MetaV1.Status = SubresourceRouter.success
    ) -> ServerResponse {
        ServerResponse(
            status: 201,
            contentType: representation.contentType(isStream: false),
            bytes: MessageBytes.encode(status.underlying, representation)
        )
    }
}
