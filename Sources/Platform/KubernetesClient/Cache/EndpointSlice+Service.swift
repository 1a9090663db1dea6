extension DiscoveryV1.EndpointSlice {
    /// The Service that the slice belongs to; nil if it lacks the service name label.
    package var service: ObjectKey? {
        let metadata = self.metadata
        return metadata.labels[Self.serviceNameLabel].map { ObjectKey(namespace: metadata.namespace, name: $0) }
    }
}

extension ObjectIndex {
    /// EndpointSlices by their Service, as `namespace/name`.
    package static let slicesByService = ObjectIndex("service") { message in
        DiscoveryV1.EndpointSlice(underlying: message).service.map { ["\($0)"] } ?? []
    }
}
