internal import Core
package import KubernetesAPI
package import KubernetesClient
package import Wire

/// A command's pod argument: the pod itself, or a workload or Service that selects pods.
package struct PodTarget: Sendable {
    private static let selecting: Set<String> = [
        "ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet", "Deployment", "Job", "Service",
    ]

    /// The type of the object.
    package var resource: ServedResource
    /// The object that the argument names.
    package var object: Message

    /// Makes the target of an object that has been read.
    package init(resource: ServedResource, object: Message) {
        self.resource = resource
        self.object = object
    }

    /// Fetches the object named `TYPE/NAME`, or the pod named `NAME`.
    package init(_ name: String, _ session: Session) async throws {
        let parts = name.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        switch parts.count {
        case 1: try await self.init(kind: "pods", name: name, session: session)
        case 2 where parts.contains(""):
            throw CommandError(
                "arguments in resource/name form must have a single resource and name"
            )
        case 2: try await self.init(kind: parts[0], name: parts[1], session: session)
        default: throw CommandError("arguments in resource/name form may not have more than one slash")
        }
    }

    /// Reads the object of a kind and a name.
    package init(kind: String, name: String, session: Session) async throws {
        let resource = try ServedResources.builtIn.resource(named: kind)
        self.init(resource: resource, object: try await session.get(resource, name))
    }

    /// Returns the pod, or the best of the selected pods, and their number. Waits for a pod if there is none yet.
    ///
    /// - Parameter failure: names the failed action in the error for an object that has no pods.
    package func pod(
        for purpose: PodRank.Purpose,
        timeout: Duration,
        failure: String,
        _ session: Session
    ) async throws -> (pod: CoreV1.Pod, count: Int) {
        if self.object.schema == CoreV1.Pod.schema { return (CoreV1.Pod(underlying: self.object), 1) }
        let selector = try self.selector(failure)
        let namespace = self.object.objectMeta.namespace
        let pods: ObjectList<CoreV1.Pod> = try await session.client.list(
            namespace: namespace,
            ListOptions(labelSelector: selector)
        )
        let ranked = pods.items.map { (pod: $0, rank: PodRank($0, for: purpose)) }
        if let best = ranked.max(by: { $0.rank < $1.rank }) { return (best.pod, pods.items.count) }
        let scope = InformerScope(CoreV1.Pod.resource, namespace: namespace, labelSelector: selector)
        let feed = ObjectFeed(scope, client: session.client) { CoreV1.Pod(underlying: $0) }
        let found = try await session.waiting(for: "a pod", limit: timeout) {
            var found: [CoreV1.Pod] = []
            try await feed.wait(from: pods.resourceVersion, clock: SystemWallClock()) { change in
                found = change.present
                return !found.isEmpty
            }
            return found
        }
        guard let pod = found?.first else { throw CommandError("timed out waiting for the condition") }
        return (pod, 1)
    }

    /// The label selector of the pods; throws an error that begins with `failure` if there is none.
    package func selector(_ failure: String) throws -> String {
        // kubectl prints the object's Go type.
        let type = "*\(self.resource.version).\(self.resource.kind)"
        guard Self.selecting.contains(self.resource.kind), let workload = Workload(self.object) else {
            throw CommandError("\(failure) \(type): selector for \(type) not implemented")
        }
        guard let selector = workload.podSelector, !selector.isEmpty else {
            let name = self.object.objectMeta.name
            throw CommandError(
                "\(failure) \(type): invalid service '\(name)': Service is defined without a selector"
            )
        }
        return selector
    }
}
