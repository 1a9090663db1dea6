internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// The watches shared by the Endpoints and EndpointSlice controllers: Services and the pods they select.
enum ServiceWatches {
    static let all: [Watch<ObjectKey>] = [
        .objects(CoreV1.Service.self, indexes: [LabelIndex.services]),
        Watch(CoreV1.Pod.resource, indexes: [LabelIndex.pods]) { change, world in
            var keys: Set<ObjectKey> = []
            for case let object? in [change.old, change.new] {
                let pod = CoreV1.Pod(underlying: object)
                // A pod without an address is no endpoint.
                guard !pod.status.podIP.isEmpty || !pod.status.podIPs.isEmpty || change.new == nil else { continue }
                keys.formUnion(LabelIndex.services(selecting: pod.metadata, world))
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
