internal import Core
internal import DesiredObjects
internal import Ingress
internal import KubernetesAPI
internal import KubernetesClient
internal import Settings

/// The Service through which the ingress gets addresses from the load balancers' pool (`--ingress-addresses`).
///
/// The service proxy makes no rules for it. Its packets reach HAProxy on the node that holds the address, unchanged.
struct IngressAddressService {
    static let key = ObjectKey(namespace: PublishedTable.namespace, name: IngressNames.addressService)
    private static let proxyLabel = "service.kubernetes.io/service-proxy-name"

    /// The addresses to ask for: empty for any, and nil if there is to be no Service.
    let addresses: [IPAddress]?
    let settings: IngressSettings

    /// Creates, corrects or deletes the Service. Annotations that somebody has added, such as a sharing key, stay.
    var desired: DesiredObject {
        DesiredObject(name: Self.key.name) {
            _ = try $0.cache(of: CoreV1.Service.self, Self.key)
        } keep: {
            try await self.keep(with: $0)
        }
    }

    private func keep(with reconciler: ObjectReconciler) async throws {
        // The start does not wait for this Service.
        guard let cache = try reconciler.cache(of: CoreV1.Service.self, Self.key) else { return }
        guard let addresses = self.addresses else {
            guard cache.get(Self.key)?.metadata.labels[Self.proxyLabel] == Self.key.name else { return }
            try await reconciler.client.delete(CoreV1.Service.self, namespace: Self.key.namespace, name: Self.key.name)
            return
        }
        func corrected(_ found: CoreV1.Service) -> CoreV1.Service {
            var service = found
            service.metadata.namespace = Self.key.namespace
            service.metadata.name = Self.key.name
            service.metadata.labels[Self.proxyLabel] = Self.key.name
            service.metadata.annotations["metallb.io/loadBalancerIPs"] = addresses.flagText.nonEmpty
            service.spec.type = .loadBalancer
            service.spec.ipFamilyPolicy = .preferDualStack
            service.spec.externalTrafficPolicy = .cluster
            service.spec.allocateLoadBalancerNodePorts = false
            // Nothing would enforce them.
            service.spec.loadBalancerSourceRanges = []
            let numbers = [self.settings.httpPort, self.settings.httpsPort].map { Int32($0) }
            guard service.spec.ports.map(\.port) != numbers else { return service }
            service.spec.ports = zip(["http", "https"], numbers).map { name, number in
                CoreV1.ServicePort {
                    $0.name = name
                    $0.port = number
                }
            }
            return service
        }
        try await reconciler.keep(corrected(CoreV1.Service()), correct: corrected)
    }
}
