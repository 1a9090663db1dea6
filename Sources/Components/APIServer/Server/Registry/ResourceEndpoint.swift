internal import APIRules
internal import KubernetesAPI

/// Serves the paths of resources: finds the resource, checks the verb, chooses the form of the answer.
struct ResourceEndpoint: Sendable {
    let service: ResourceService
    let subresources: SubresourceRouter
    let authorizer: any Authorizer

    /// - Parameter past: the earlier state of the store that a get or a list is to read.
    func respond(_ request: ServerRequest, past: PastStore? = nil) async throws -> ServerResponse {
        if let response = try await self.subresources.respondToVirtual(request) { return response }
        let call = try self.service.resolve(request, past: past)
        guard call.subresource.isEmpty else { return try await self.subresources.respond(call) }
        if let warning = ObjectWarnings.deprecation(of: call.definition) {
            request.notes.warn(warning)
            if request.notes.audit != nil { request.notes.annotate("k8s.io/deprecated", "true") }
        }
        guard let verb = Verb(rawValue: request.info.verb), call.definition.verbs.contains(verb) else {
            throw StatusError.methodNotAllowed
        }
        guard !verb.needsName || !call.name.isEmpty else { throw StatusError.methodNotAllowed }
        // Requests across all namespaces can only read.
        let isAcross = call.definition.isNamespaced && call.namespace.isEmpty
        guard !isAcross || verb == .list || verb == .watch else { throw StatusError.methodNotAllowed }
        let representation = try Negotiation.choose(for: call, hasMessage: call.definition.custom == nil)
        let encoder = self.service.encoder(call, representation)
        try WriteQuery.check(call.request)
        switch verb {
        case .get: return try await self.service.get(call, encoder)
        case .list: return try await self.service.list(call, encoder)
        case .watch: return try await self.service.watch(call, encoder)
        case .create: return try await self.service.create(call, encoder)
        case .update: return try await self.service.update(call, encoder)
        case .patch: return try await self.service.patch(call, encoder)
        case .delete: return try await self.service.delete(call, encoder, authorizer: self.authorizer)
        case .deletecollection: return try await self.service.deleteCollection(call, encoder)
        }
    }
}

extension Verb {
    /// True if the verb acts on a single object, which the path must name.
    fileprivate var needsName: Bool {
        switch self {
        case .get, .update, .patch, .delete: true
        case .list, .watch, .create, .deletecollection: false
        }
    }
}
