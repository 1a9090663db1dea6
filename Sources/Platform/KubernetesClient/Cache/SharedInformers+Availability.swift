internal import Synchronization

/// The informers of custom types, whose definitions may be missing, come and go.
extension SharedInformers {
    /// The state of one scope with a custom type.
    struct Availability {
        /// The versions to try in turn; empty for that of the type alone.
        var versions: [String] = []
        /// The resource of the last successful list.
        var listed: GroupVersionResource?
    }

    private static let definitions = InformerScope(APIExtensionsV1.CustomResourceDefinition.self)

    /// Registers the scope of an optional custom type, in the first of `versions` that is served. If all CRDs are
    /// cached too, a missing one costs no requests. It counts as synced after one attempt to list it, even a failed
    /// one. Call it before `run`.
    package func serve(_ scope: InformerScope, inAnyOf versions: [String]) {
        self.require(scope)
        self.state.withLock { $0.availability[scope, default: Availability()].versions = versions }
    }

    /// Returns a resource in the version that it is watched in, to which writes should go too.
    package func servedResource(for resource: GroupVersionResource) -> GroupVersionResource {
        self.state.withLock { $0.availability.first { $0.key.resource == resource }?.value.listed } ?? resource
    }

    /// Logs that the definition of a type is missing, unless it is optional.
    func logAbsence(of scope: InformerScope) {
        if self.state.withLock({ $0.availability[scope]?.versions.isEmpty != false }) {
            self.logger.notice(
                "waiting for a CustomResourceDefinition that is not installed",
                metadata: [LogKey.name: "\(scope.resource.groupResource)", "version": "\(scope.resource.version)"]
            )
        }
    }

    /// Returns a feed that tries a scope's versions for each list, and watches the one that it has listed.
    func feedOfServedVersion(_ scope: InformerScope) -> ObjectFeed<CachedObject> {
        let versions = self.state.withLock { $0.availability[scope]?.versions } ?? []
        let own = self.feed(of: scope, version: scope.resource.version)
        let feeds = versions.isEmpty ? [own] : versions.map { self.feed(of: scope, version: $0) }
        return ObjectFeed(
            scope: own.scope,
            pageSize: own.pageSize,
            page: { options in
                for feed in feeds where versions.isEmpty || !self.lacksDefinition(of: scope) {
                    do {
                        let page = try await feed.page(options)
                        self.state.withLock {
                            $0.availability[scope, default: Availability()].listed = feed.scope.resource
                        }
                        return page
                    } catch let error as StatusError where error.isNotFound {}
                }
                try await self.confirmAbsence(of: scope, as: feeds.map(\.scope.resource))
                throw StatusError(.notFound, "the server does not serve \(scope.resource.groupResource)")
            },
            watch: { options in
                let listed = self.state.withLock { $0.availability[scope]?.listed }
                return try await (feeds.first { $0.scope.resource == listed } ?? own).watch(options)
            }
        )
    }

    /// Returns a signal of the changes to a scope's CRD, which stays silent unless all CRDs are cached.
    func signalOfDefinition(_ scope: InformerScope) -> WakeupSignal {
        let signal = WakeupSignal()
        let name = "\(scope.resource.groupResource)"
        let handler: Handler = { if $0.metadata.name == name { signal.signal() } }
        self.state.withLock { $0.handlers[Self.definitions, default: []].append(handler) }
        return signal
    }

    /// Throws unless discovery agrees that a resource with cached objects is gone. A proxy may answer 404 too, which
    /// must not look like the deletion of all objects.
    private func confirmAbsence(of scope: InformerScope, as resources: [GroupVersionResource]) async throws {
        guard self.world[scope].count > 0, !self.lacksDefinition(of: scope) else { return }
        let served = (try? await self.client.discover()) ?? []
        guard served.isEmpty || served.contains(where: { resources.contains($0.groupVersionResource) }) else { return }
        throw ClientError(.malformedResponse, "the list was not found, but discovery does not show that it is gone")
    }

    private func lacksDefinition(of scope: InformerScope) -> Bool {
        let definitions = self.world[Self.definitions]
        return definitions.servedResource != nil
            && definitions[ObjectKey(name: "\(scope.resource.groupResource)")] == nil
    }
}
