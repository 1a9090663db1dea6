package import ControllerRuntime
package import Core
package import KubernetesAPI
package import KubernetesClient

/// Empties namespaces that are being deleted, and then removes their finalizer.
///
/// Pods go first, so that none runs without its NetworkPolicies or anything else that it relies on (KEP-5080).
package struct NamespaceController: Controller {
    package static let name = "namespace-controller"
    /// Retry interval for a namespace whose deletion is still blocked.
    private static let retryPeriod = Duration.seconds(5)

    /// The built-in resources that are deleted after the pods.
    private let contents: [GroupVersionResource]

    /// Makes the controller for all resources that the server serves.
    package init(resources: ResourceRegistry = .builtIn) {
        // Events are deleted after everything that emits them.
        let pods = CoreV1.Pod.resource
        let events = CoreV1.Event.resource
        self.contents =
            resources.resources
            .filter { $0.isNamespaced && $0.verbs.contains(.deletecollection) && $0.isPrimary }
            .map(\.groupVersionResource)
            .filter { $0 != pods && $0 != events } + [events]
    }

    package var watches: [Watch<ObjectKey>] {
        [.objects(CoreV1.Namespace.self), .custom { Self.work($1, $2) }, Watch(CoreV1.Pod.resource, keys: Self.work)]
            + [.reading(APIRegistrationV1.APIService.self)]
            + self.contents.filter { $0 != CoreV1.Event.resource }.map {
                Watch($0, keys: Self.work).outlines().evenIfUnlisted()
            }
    }

    /// Maps a deleted object to its namespace: it may have been the last one blocking the namespace's deletion.
    private static func work(_ change: ObjectChange, _ world: borrowing World) -> [ObjectKey] {
        let name = change.metadata.namespace
        guard change.new == nil, world.isTerminating(namespace: name) else { return [] }
        return [ObjectKey(name: name)]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let namespace = world.get(CoreV1.Namespace.self, key), namespace.metadata.isDeleting,
            namespace.spec.finalizers.contains(.kubernetes)
        else { return Reconciliation() }
        let pods = Self.objects(of: [CoreV1.Pod.resource], in: key.name, world: world)
        let silent = world.silentAPIs(having: \.isContent)
        guard pods.isEmpty else { return self.wait(namespace, for: pods, and: silent, now: now) }
        // The informers may lack the newest objects, so the server is asked before each stage ends.
        let podRemoval = Write(.purge(CoreV1.Pod.resource, namespace: key.name))
        let contents = world.customResources.filter(\.isContent).map(\.resource) + self.contents
        let remaining = Self.objects(of: contents, in: key.name, world: world)
        guard remaining.isEmpty, silent.isEmpty else {
            var result = self.wait(namespace, for: remaining, and: silent, now: now)
            let deletesMore = remaining.contains { _, objects in objects.contains { !$0.isDeleting } }
            if deletesMore { result.writes.insert(podRemoval, at: 0) }
            return result
        }
        var finalized = namespace
        finalized.spec.finalizers.removeAll { $0 == .kubernetes }
        let release = Write(.updateSubresource(finalized.underlying, "finalize")).tolerating(.notFound, .conflict)
        let removals = contents.map { Write(.purge($0, namespace: key.name)).tolerating(.notFound) }
        var result = Reconciliation([podRemoval] + removals + [release])
        result.conclusion = { failure in
            guard failure?.cause is StatusError else { return nil }
            return Self.report(NamespaceConditions([], silentAPIs: []), failure: failure, of: namespace, now: now)
        }
        return result
    }

    /// The cached objects of those resources that have any in a namespace.
    private static func objects(
        of resources: [GroupVersionResource],
        in namespace: String,
        world: borrowing World
    ) -> [(GroupVersionResource, [MetaV1.ObjectMeta])] {
        var objects: [(GroupVersionResource, [MetaV1.ObjectMeta])] = []
        for resource in resources {
            let found = world[resource].objects(by: ObjectIndex.namespace.name, namespace)
            if !found.isEmpty { objects.append((resource, found.map(ObjectMetadata.of))) }
        }
        return objects
    }

    /// Reports the remaining objects in the namespace's status, deletes any that are not being deleted yet, and
    /// requeues.
    private func wait(
        _ namespace: CoreV1.Namespace,
        for remaining: [(GroupVersionResource, [MetaV1.ObjectMeta])],
        and silentAPIs: [String],
        now: Instant
    ) -> Reconciliation {
        var result = Reconciliation()
        for (resource, objects) in remaining where objects.contains(where: { !$0.isDeleting }) {
            result.writes.append(Write(.deleteAll(resource, namespace: namespace.metadata.name)))
        }
        let conditions = NamespaceConditions(remaining, silentAPIs: silentAPIs)
        result.conclusion = { Self.report(conditions, failure: $0, of: namespace, now: now) }
        result.requeue(at: now + Self.retryPeriod)
        return result
    }

    /// Returns the write of a namespace's conditions; nil if it has them.
    private static func report(
        _ conditions: NamespaceConditions,
        failure: ReconcileError?,
        of namespace: CoreV1.Namespace,
        now: Instant
    ) -> Write? {
        var conditions = conditions
        conditions.failure = failure?.cause as? StatusError
        var updated = namespace
        updated.status.conditions = conditions.merged(into: namespace.status.conditions, now: now)
        return updated == namespace ? nil : .updateStatus(updated).tolerating(.notFound)
    }
}

extension DefinedResource {
    /// True if its objects are deleted with their namespace.
    fileprivate var isContent: Bool { self.isNamespaced && self.isDeletable }
}

extension World {
    /// True if the namespace is being deleted. The caller must watch namespaces.
    func isTerminating(namespace: String) -> Bool {
        self.get(CoreV1.Namespace.self, ObjectKey(name: namespace))?.metadata.isDeleting ?? false
    }
}

extension ResourceDefinition {
    /// True unless the resource is another view of objects that are already served, such as `events.k8s.io` events.
    var isPrimary: Bool {
        self.storageVersion == self.apiVersion || self.group == "apiextensions.k8s.io"
    }
}
