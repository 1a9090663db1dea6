internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// Keeps the objects that the controller makes: a GatewayClass, and the Services and EndpointSlices of Gateways and
/// IngressClasses.
struct OwnObjectWriter {
    let world: World
    let client: KubernetesClient

    /// Writes a slice if it differs from the one in the cache.
    func write(_ slice: DiscoveryV1.EndpointSlice) async throws {
        try await self.apply(slice) { $0.ports == slice.ports && $0.endpoints == slice.endpoints }
    }

    /// Writes a Service if it differs from the one in the cache.
    func write(_ service: CoreV1.Service) async throws {
        let wanted = service.spec
        try await self.apply(service) { found in
            let ports = Set(found.spec.ports.map { "\($0.name) \($0.numberAndProtocol)" })
            return found.spec.type == wanted.type && found.spec.externalTrafficPolicy == wanted.externalTrafficPolicy
                && ports == Set(wanted.ports.map { "\($0.name) \($0.numberAndProtocol)" })
                && (wanted.loadBalancerIP.isEmpty || found.spec.loadBalancerIP == wanted.loadBalancerIP)
        }
    }

    /// Returns the controller's objects of a type that no Gateway needs any more.
    func leftovers<T: BuiltInObject>(besides wanted: [T]) -> [T] {
        let keys = Set(wanted.map { ObjectKey($0.objectMeta) })
        // A Gateway that does not decode keeps its address.
        let unread = Set(self.world.undecodable(GatewayAPI.Gateway.self).map(\.metadata.uid))
        return self.world.list(T.self).filter { object in
            let metadata = object.objectMeta
            return ProxyService.owns(metadata) && metadata.deletionTimestamp == nil
                && !keys.contains(ObjectKey(metadata)) && !metadata.ownerReferences.contains { unread.contains($0.uid) }
        }
    }

    func delete<T: BuiltInObject>(_ object: T) async throws {
        var options = DeleteOptions()
        options.uid = object.objectMeta.uid
        try await self.client.delete(
            T.self,
            namespace: object.objectMeta.namespace,
            name: object.objectMeta.name,
            options
        )
    }

    /// Creates a GatewayClass of ours, unless any has the name.
    func keepClass(named name: String, as resource: GroupVersionResource) async throws {
        guard self.world[InformerScope(GatewayAPI.GatewayClass.self)][ObjectKey(name: name)] == nil else { return }
        let own = GatewayAPI.GatewayClass(
            metadata: .init(name: name),
            spec: .init(controllerName: IngressNames.controller)
        )
        try await self.client.create(own.encoded(), in: resource, namespace: nil)
    }

    /// Records the IngressClasses that are served only at an address of their own.
    func record(needingAddress names: [String]) async throws {
        let list: JSONValue = names.isEmpty ? .null : .string(names.joined(separator: ","))
        let annotations: JSONValue = [IngressNames.needsAddressAnnotation: list]
        let patch = ObjectPatch.merge(["metadata": ["annotations": annotations]])
        _ = try await self.client.patch(NetworkingV1.IngressClass.self, name: IngressNames.builtInClass, patch)
    }

    /// Uses server-side apply, which keeps the fields that others have added, such as source ranges.
    private func apply<T: BuiltInObject>(_ object: T, unless isCurrent: (T) -> Bool) async throws {
        let wanted = object.objectMeta
        if let found = self.world.get(T.self, ObjectKey(wanted)), isCurrent(found) {
            let labels = found.objectMeta.labels
            let annotations = found.objectMeta.annotations
            let isComplete =
                wanted.labels.allSatisfy { labels[$0] == $1 } && wanted.annotations.allSatisfy { annotations[$0] == $1 }
            if isComplete, wanted.ownerReferences.allSatisfy(found.objectMeta.ownerReferences.contains) { return }
        }
        var options = WriteOptions()
        options.fieldManager = ProxyService.manager
        options.force = true
        _ = try await self.client.patch(
            T.self,
            namespace: wanted.namespace,
            name: wanted.name,
            patchType: .apply,
            bytes: object.json(),
            options: options
        )
    }
}
