internal import Core
internal import KubernetesAPI
internal import NIOCore
internal import Transport

/// Says what nodes and pods use (`metrics.k8s.io`), as metrics-server does. Nothing of it is kept in the store.
struct ResourceMetricsEndpoint: Sendable {
    let stored: StoredObjects
    let collector: UsageCollector
    let clock: any WallClock

    /// True if the resource belongs to the resource metrics API.
    static func serves(_ definition: ResourceDefinition) -> Bool {
        definition.group == MetricsV1.NodeMetrics.schema.group
    }

    func respond(_ request: ServerRequest, _ definition: ResourceDefinition) async throws -> ServerResponse {
        let info = request.info
        guard info.subresource.isEmpty else { throw StatusError.unknownPath }
        guard let verb = Verb(rawValue: info.verb), definition.verbs.contains(verb) else {
            throw StatusError.methodNotAllowed
        }
        guard let representation = Negotiation.choose(request, forms: [.table, .partialMetadata]) else {
            throw Negotiation.notAcceptable(request)
        }
        try Negotiation.check(representation.form, of: request, for: definition)
        let selector = try ObjectSelector(request, definition, namespace: info.namespace, name: info.name)
        let known = try await self.collector.known()
        var response = ServerResponse(body: .whole(ByteBuffer()))
        if !info.name.isEmpty {
            let object = try await definition.isNamespaced ? self.pod(info, known) : self.node(info.name, known)
            let served = VersionConversion.convert(object, to: definition.schema)
            response.body = .whole(ByteBuffer(bytes: definition.encode(served, representation, now: self.clock.now())))
        } else {
            let objects = try await definition.isNamespaced ? self.pods(info.namespace, known) : self.nodes(known)
            let writer = ListWriter(definition: definition, representation: representation, now: self.clock.now())
            let items = try await writer.items(objects.filter(selector.matches)) {
                writer.item(VersionConversion.convert($0, to: definition.schema))
            }
            response.body = .whole(writer.list(items, MetaV1.ListMeta()))
        }
        response.headers.append("content-type", representation.contentType(isStream: false))
        return response
    }

    private func nodes(_ known: UsageRounds) async throws -> [Message] {
        let now = self.clock.now()
        return try await self.stored.list(CoreV1.Node.self).compactMap { known.metrics(of: $0, now: now) }
    }

    private func pods(_ namespace: String, _ known: UsageRounds) async throws -> [Message] {
        let now = self.clock.now()
        return try await self.stored.list(CoreV1.Pod.self, namespace: namespace.isEmpty ? nil : namespace)
            .compactMap { known.metrics(of: $0, now: now) }
    }

    private func node(_ name: String, _ known: UsageRounds) async throws -> Message {
        guard let node = try await self.stored.find(CoreV1.Node.self, name: name) else {
            // This is the resource name that metrics-server reports for a missing node.
            throw StatusError.notFound(GroupResource(group: "", resource: "node"), name)
        }
        guard let metrics = known.metrics(of: node, now: self.clock.now()) else {
            throw StatusError.notFound(GroupResource(group: "metrics.k8s.io", resource: "nodes"), name)
        }
        return metrics
    }

    private func pod(_ info: RequestInfo, _ known: UsageRounds) async throws -> Message {
        guard let pod = try await self.stored.find(CoreV1.Pod.self, namespace: info.namespace, name: info.name),
            pod.status.phase == .running
        else { throw StatusError.notFound(GroupResource(group: "", resource: "pods"), info.name) }
        guard let metrics = known.metrics(of: pod, now: self.clock.now()) else {
            let name = "\(info.namespace)/\(info.name)"
            throw StatusError.notFound(GroupResource(group: "metrics.k8s.io", resource: "pods"), name)
        }
        return metrics
    }
}
