internal import APIRules
internal import Core
internal import Crypto
internal import KubernetesAPI
internal import Logging
internal import Synchronization

/// Keeps the served resources in sync with the CRDs in the store, and updates the CRDs' status.
///
/// Every API server on a store follows the CRDs itself. All write the same status, so it does not matter which is
/// first.
final class CustomResourceDefinitions: Sendable {
    typealias Definition = APIExtensionsV1.CustomResourceDefinition

    /// A CRD in the small form in which it is kept.
    private struct Compact {
        /// The CRD without its schemas.
        var definition: Definition
        var schemas: CompressedSchemas

        init(_ whole: Definition) {
            self.definition = whole.outline
            self.schemas = CompressedSchemas(of: whole)
        }
    }

    private struct Known {
        var current: Compact
        /// The CRD that the resources were built from: the current one, or its upcoming state.
        var basis: Definition
        var schemas: [String: VersionSchema]
        var resources: [ResourceDefinition]
    }

    private let service: ResourceService
    private let objects: ResourceStorage
    private let follower: CacheFollower
    private let known = Mutex<[[UInt8]: Known]>([:])
    private let filled = StartGate()
    private let changes: AsyncStream<Void>
    private let changed: AsyncStream<Void>.Continuation

    /// Returns nil if CRDs are not served.
    init?(_ service: ResourceService) {
        guard let objects = service.stored.of(Definition.self) else { return nil }
        self.service = service
        self.objects = objects
        self.follower = CacheFollower(objects, service.watchCaches)
        (self.changes, self.changed) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    }

    /// Returns once the CRDs that were in the store when `run()` began are served.
    func waitUntilFilled() async throws { try await self.filled.pass() }

    /// Follows the store until the task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.follow() }
            group.addTask {
                for await _ in self.changes { await self.reconcile() }
            }
        }
    }

    private func follow() async {
        await self.follower.run { stored in
            Compact(Definition(underlying: try self.objects.codec.decode(stored)))
        } reset: { all in
            self.known.withLock { known in
                known = all.mapValues { Self.known($0, before: nil) }
            }
            self.publish()
            self.filled.open()
        } change: { key, object in
            self.known.withLock { known in
                known[key] = object.map { Self.known($0, before: known[key]) }
            }
            self.publish()
        }
    }

    /// Serves the known CRDs, and triggers an update of their status.
    private func publish() {
        self.serve()
        self.changed.yield()
    }

    private func serve() {
        // Under the lock, so that what is newer is not replaced by what is older.
        self.known.withLock { known in
            let resources = known.sorted { $0.key.lexicographicallyPrecedes($1.key) }.flatMap(\.value.resources)
            self.service.stored.catalog.replace(custom: resources)
        }
        self.service.endWatchesOfOldDefinitions()
    }

    /// Returns a CRD with its resources, which are reused unless something that they depend on has changed.
    /// - Parameter upcoming: the state to build the resources from, if that is not stored yet.
    private static func known(_ current: Compact, upcoming: Definition? = nil, before: Known?) -> Known {
        let definition = upcoming ?? current.definition
        if let before, before.basis.spec == definition.spec, before.current.schemas == current.schemas,
            before.basis.status.acceptedNames == definition.status.acceptedNames,
            before.basis.isTrue(.established) == definition.isTrue(.established),
            before.basis.metadata.uid == definition.metadata.uid
        {
            var known = Known(current: current, basis: definition, schemas: before.schemas, resources: before.resources)
            // The resources hold the former copy of the same text.
            known.current.schemas = before.current.schemas
            for index in known.resources.indices {
                known.resources[index].isTerminating = definition.metadata.deletionTimestamp != nil
            }
            return known
        }
        let schemas = current.schemas.makeSchemas()
        let resources = ResourceDefinition.custom(definition, schemas: schemas).map { resource in
            var resource = resource
            let name = "\(resource.storageVersion)/\(resource.kind)"
            resource.storageVersionHash = Base64.encode(Array(SHA256.hash(data: Array(name.utf8)).prefix(8)))
            return resource
        }
        return Known(current: current, basis: definition, schemas: schemas, resources: resources)
    }

    private func reconcile() async {
        let all = self.known.withLock { $0.values.map { (definition: $0.current.definition, schemas: $0.schemas) } }
            .sorted { $0.definition.metadata.name < $1.definition.metadata.name }
        let definitions = all.map(\.definition)
        let cleanup = CustomResourceCleanup(service: self.service, objects: self.objects)
        for (definition, schemas) in all {
            do {
                if definition.metadata.deletionTimestamp != nil {
                    try await cleanup.run(definition, schemas: schemas)
                } else {
                    try await self.accept(definition, definitions)
                }
            } catch let error as StatusError where error.reason == .notFound {
                continue
            } catch {
                self.service.logger.warning(
                    "failed to sync CRD",
                    metadata: ["name": "\(definition.metadata.name)", LogKey.error: "\(error)"]
                )
                self.changed.yield()
                try? await self.service.clock.sleep(for: .milliseconds(100))
            }
        }
    }

    private func accept(_ definition: Definition, _ all: [Definition]) async throws {
        let name = definition.metadata.name
        let others = all.filter { $0.metadata.name != name }
        let now = self.service.clock.now()
        let status = DefinitionStatus.accepting(definition, among: others, now: now)
        guard status != definition.status else { return }
        self.anticipate(status, of: definition)
        let call = try self.service.internalCall(Definition.self, namespace: "", name: name, subresource: "status")
        _ = try await self.objects.update(namespace: "", name: name) { old in
            var current = Definition(underlying: old)
            guard current.metadata.deletionTimestamp == nil else { return .none }
            current.status = DefinitionStatus.accepting(current, among: others, now: now)
            try FieldTracking(call, now: now).update(&current.underlying, from: old)
            return .write(current.underlying)
        }
    }

    /// Serves a CRD by the status about to be written, so that a client that sees `Established` can use it at once.
    private func anticipate(_ status: APIExtensionsV1.CustomResourceDefinitionStatus, of definition: Definition) {
        let key = self.objects.codec.keys.key(namespace: "", name: definition.metadata.name)
        self.known.withLock { known in
            // A CRD that has changed in the meantime is reconciled again anyway.
            guard let before = known[key], before.current.definition == definition else { return }
            var accepted = definition
            accepted.status = status
            known[key] = Self.known(before.current, upcoming: accepted, before: before)
        }
        self.serve()
    }
}
