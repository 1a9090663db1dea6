internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// Finds the pods of a selector, and the Services of a pod, without reading the rest of their namespace.
enum LabelIndex {
    /// Indexes pods by each of their labels.
    static let pods = ObjectIndex("label") { message in
        let metadata = ObjectMetadata.of(message)
        return Self.values(metadata.labels, in: metadata.namespace)
    }

    /// Indexes Services by one label of their selector, which all of their pods have.
    static let services = ObjectIndex("selector") { message in
        let service = CoreV1.Service(underlying: message)
        return Array(Self.values(service.spec.selector, in: service.metadata.namespace).prefix(1))
    }

    /// Returns the pods that have the rarest of the labels, in the order of their names; without labels, all pods.
    static func candidates(for labels: [String: String], in namespace: String, _ world: borrowing World) -> [CoreV1.Pod]
    {
        let store = world[CoreV1.Pod.resource]
        let index = Self.pods.name
        let rarest = Self.values(labels, in: namespace).min { store.count(by: index, $0) < store.count(by: index, $1) }
        guard let rarest else { return world.list(CoreV1.Pod.self, namespace: namespace) }
        return world.list(CoreV1.Pod.self, by: Self.pods, rarest)
    }

    /// Returns the Services that select a pod.
    static func services(selecting pod: MetaV1.ObjectMeta, _ world: borrowing World) -> [ObjectKey] {
        let labels = pod.labels
        var keys: [ObjectKey] = []
        for value in Self.values(labels, in: pod.namespace) {
            for service in world.list(CoreV1.Service.self, by: Self.services, value)
            where service.spec.selector.allSatisfy({ labels[$0.key] == $0.value }) {
                keys.append(ObjectKey(service.metadata))
            }
        }
        return keys
    }

    private static func values(_ labels: [String: String], in namespace: String) -> [String] {
        labels.map { "\(namespace)/\($0.key)=\($0.value)" }.sorted()
    }
}
