package import ControllerRuntime
package import Core
package import KubernetesAPI
package import KubernetesClient
internal import Wire

/// Empties namespaces that are being deleted, and then removes their finalizer.
package struct NamespaceController: Controller {
    package static let name = "namespace-controller"
    /// Retry interval for a namespace whose deletion is still blocked.
    private static let retryPeriod = Duration.seconds(5)

    private let contents: [GroupVersionResource]

    /// Makes the controller for all resources that the server serves.
    package init(resources: ResourceRegistry = .builtIn) {
        // Pods are deleted after the controllers that would recreate them, and events after everything that emits them.
        let late = [CoreV1.Pod.resource, CoreV1.Event.resource]
        self.contents =
            resources.resources
            .filter { $0.isNamespaced && $0.verbs.contains(.deletecollection) && $0.isPrimary }
            .map(\.groupVersionResource)
            .filter { !late.contains($0) } + late
    }

    package var watches: [Watch<ObjectKey>] {
        [.objects(CoreV1.Namespace.self), .custom { Self.work($1, $2) }]
            + self.contents.filter { $0 != CoreV1.Event.resource }.map { Watch($0, keys: Self.work) }
    }

    /// Maps a deleted object to its namespace: it may have been the last one blocking the namespace's deletion.
    private static func work(_ change: ObjectChange, _ world: borrowing World) -> [ObjectKey] {
        guard change.new == nil else { return [] }
        let key = ObjectKey(name: change.metadata.namespace)
        return world.get(CoreV1.Namespace.self, key)?.metadata.isDeleting ?? false ? [key] : []
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let namespace = world.get(CoreV1.Namespace.self, key), namespace.metadata.isDeleting,
            namespace.spec.finalizers.contains(.kubernetes)
        else { return Reconciliation() }
        var remaining: [(GroupVersionResource, [MetaV1.ObjectMeta])] = []
        let contents = world.customResources.filter(\.isNamespaced).map(\.resource) + self.contents
        for resource in contents {
            let found = world[resource].objects(by: ObjectIndex.namespace.name, key.name)
            if !found.isEmpty { remaining.append((resource, found.map { $0[1] })) }
        }
        let isFirstPass = namespace.status.conditions.isEmpty
        guard isFirstPass || remaining.isEmpty else { return self.wait(namespace, for: remaining, now: now) }
        // The informers may lack the newest objects, so the server is asked before the finalizer is removed.
        var result = Reconciliation(contents.map { Write(.deleteAll($0, namespace: key.name)) })
        if remaining.isEmpty {
            result.writes += contents.map { Write(.requireNone($0, namespace: key.name)) }
            var finalized = namespace
            finalized.spec.finalizers.removeAll { $0 == .kubernetes }
            var write = Write(.updateSubresource(finalized.underlying, "finalize"))
            write.tolerated = [.notFound, .conflict]
            result.writes.append(write)
        } else {
            result.writes.append(self.report(namespace, remaining, now: now))
        }
        return result
    }

    /// Reports the remaining objects in the namespace's status, deletes any that are not being deleted yet, and
    /// requeues.
    private func wait(
        _ namespace: CoreV1.Namespace,
        for remaining: [(GroupVersionResource, [MetaV1.ObjectMeta])],
        now: Instant
    ) -> Reconciliation {
        var result = Reconciliation()
        for (resource, objects) in remaining where objects.contains(where: { !$0.isDeleting }) {
            result.writes.append(Write(.deleteAll(resource, namespace: namespace.metadata.name)))
        }
        let report = self.report(namespace, remaining, now: now)
        if report.action != .updateStatus(namespace.underlying) { result.writes.append(report) }
        result.requeue(at: now + Self.retryPeriod)
        return result
    }

    private func report(
        _ namespace: CoreV1.Namespace,
        _ remaining: [(GroupVersionResource, [MetaV1.ObjectMeta])],
        now: Instant
    ) -> Write {
        var updated = namespace
        updated.status.conditions = NamespaceConditions(remaining).merged(into: namespace.status.conditions, now: now)
        return .updateStatus(updated).tolerating(.notFound)
    }
}

extension ResourceDefinition {
    /// True unless the resource is another view of objects that are already served, such as `events.k8s.io` events.
    var isPrimary: Bool {
        self.storageVersion == self.apiVersion || self.group == "apiextensions.k8s.io"
    }
}
