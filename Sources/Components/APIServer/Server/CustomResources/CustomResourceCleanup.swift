internal import APIRules
internal import Core
internal import KubernetesAPI

/// Deletes the custom resources of a CRD that is being deleted, and then removes the CRD's finalizer.
struct CustomResourceCleanup: Sendable {
    typealias Definition = APIExtensionsV1.CustomResourceDefinition

    /// Delay before rechecking objects whose deletion is blocked.
    private static let pause = Duration.milliseconds(200)

    let service: ResourceService
    let objects: ResourceStorage

    /// Cleans up after one CRD. Throws if objects remain.
    func run(_ definition: Definition, schemas: [String: VersionSchema]) async throws {
        guard definition.metadata.finalizers.contains(DefinitionStatus.finalizer) else { return }
        let name = definition.metadata.name
        guard definition.isTrue(.established),
            let stored = ResourceDefinition.stored(by: definition, schemas: schemas)
        else {
            return try await self.finish(name, reason: "NeverEstablished", message: "resource was never established")
        }
        _ = try await self.change(name) { definition in
            let message = "CustomResource deletion is in progress"
            definition.set(
                .terminating,
                status: .true,
                reason: "InstanceDeletionInProgress",
                message: message,
                now: self.service.clock.now()
            )
        }
        guard let codec = self.service.stored.codec(of: stored) else { return }
        let instances = self.service.stored.objects(codec)
        try await self.deleteAll(instances)
        guard try await instances.list().isEmpty else {
            try await self.service.clock.sleep(for: Self.pause)
            throw StatusError.internalError("objects of \(name) remain")
        }
        try await self.finish(name, reason: "InstanceDeletionCompleted", message: "removed all instances")
    }

    private func deleteAll(_ instances: ResourceStorage) async throws {
        let request = DeletionRequest()
        let strategy = instances.codec.definition.strategy
        for object in try await instances.list() {
            let meta = object.objectMeta
            do {
                _ = try await instances.update(namespace: meta.namespace, name: meta.name) { object in
                    DeletionPlan.change(object, request: request, strategy: strategy, now: self.service.clock.now())
                }
            } catch let error as StatusError where error.reason == .notFound {
                continue
            }
        }
    }

    private func finish(_ name: String, reason: String, message: String) async throws {
        _ = try await self.change(name) { definition in
            definition.set(
                .terminating,
                status: .false,
                reason: reason,
                message: message,
                now: self.service.clock.now()
            )
            definition.metadata.finalizers.removeAll { $0 == DefinitionStatus.finalizer }
        }
    }

    private func change(_ name: String, _ edit: @Sendable (inout Definition) -> Void) async throws
        -> ResourceStorage.Updated
    {
        try await self.objects.update(namespace: "", name: name) { current in
            var definition = Definition(underlying: current)
            guard definition.metadata.deletionTimestamp != nil else { return .none }
            edit(&definition)
            return definition.metadata.finalizers.isEmpty ? .delete : .write(definition.underlying)
        }
    }
}
