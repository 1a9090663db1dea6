internal import KubernetesAPI
internal import KubernetesClient
internal import NodeConfiguration

extension ClusterOptions {
    /// Returns an EndpointSlice, named as its Service is, whose only endpoint is this node.
    func ownSlice(of service: ObjectKey, ports: [DiscoveryV1.EndpointPort]) -> DiscoveryV1.EndpointSlice {
        DiscoveryV1.EndpointSlice {
            $0.metadata.namespace = service.namespace
            $0.metadata.name = service.name
            $0.metadata.labels = [DiscoveryV1.EndpointSlice.serviceNameLabel: service.name]
            $0.addressType = self.serviceRange.family.addressType
            $0.ports = ports
            $0.endpoints = [
                DiscoveryV1.Endpoint {
                    $0.addresses = [self.nodeAddress]
                    $0.conditions.ready = true
                }
            ]
        }
    }
}
