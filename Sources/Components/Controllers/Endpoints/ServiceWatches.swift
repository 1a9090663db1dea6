internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The watches shared by the Endpoints and EndpointSlice controllers: Services and the pods they select.
enum ServiceWatches {
    static let all: [Watch<ObjectKey>] = [
        .objects(CoreV1.Service.self),
        Watch(CoreV1.Pod.resource) { change, world in
            var keys: Set<ObjectKey> = []
            let labels = [change.old, change.new].compactMap { object -> [String: String]? in
                guard let object else { return nil }
                let metadata: MetaV1.ObjectMeta = object[1]
                return metadata.labels
            }
            for service in world.list(CoreV1.Service.self, namespace: change.metadata.namespace) {
                let selector = service.spec.selector
                guard !selector.isEmpty else { continue }
                let isFound = labels.contains { labels in
                    selector.allSatisfy { labels[$0.key] == $0.value }
                }
                if isFound { keys.insert(ObjectKey(service.metadata)) }
            }
            return keys.sorted()
        },
    ]
}

extension CoreV1.Service {
    /// The label on the Endpoints and slices of a headless Service.
    static let headlessLabel = "service.kubernetes.io/headless"

    /// True if the Service's endpoints follow its selector; those of other Services are managed by somebody else.
    var selectsPods: Bool { !self.spec.selector.isEmpty && self.spec.type != .externalName }

    /// The IP families of the Service's endpoints, primary first; never empty.
    var families: [IPFamily] {
        let named = self.spec.ipFamilies.compactMap { IPFamily(rawValue: $0.rawValue) }
        return named.isEmpty ? [IPAddress(self.spec.clusterIP)?.family ?? .ipv4] : named
    }

    /// True if the Service has no cluster IP.
    var isHeadless: Bool { self.spec.clusterIP == "None" || self.spec.clusterIP.isEmpty }
}
