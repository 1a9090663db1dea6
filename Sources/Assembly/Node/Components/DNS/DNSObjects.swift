internal import Core
internal import DesiredObjects
internal import KubernetesAPI
internal import KubernetesClient
internal import NodeConfiguration

/// The Service `kube-dns` and its EndpointSlice, which lead to the DNS server in the node's process.
struct DNSObjects: Sendable {
    let options: ClusterOptions

    /// Keeps both objects.
    var desired: DesiredObject {
        DesiredObject(name: "kube-dns") { reconciler in
            _ = try reconciler.cache(of: CoreV1.Service.self, ObjectKey(self.service.metadata))
            _ = try reconciler.cache(of: DiscoveryV1.EndpointSlice.self, ObjectKey(self.slice.metadata))
        } keep: {
            try await self.keep(with: $0)
        }
    }

    private func keep(with reconciler: ObjectReconciler) async throws {
        let service = self.service
        let slice = self.slice
        let kept = try await reconciler.keep(service) { found in
            // A selector means that somebody has pointed the Service at other endpoints.
            guard found.spec.selector.isEmpty else { return found }
            guard found.spec.clusterIP == service.spec.clusterIP else { return nil }
            guard !Self.areSame(found.spec.ports, service.spec.ports) else { return found }
            var right = found
            right.spec.ports = service.spec.ports
            return right
        }
        guard kept.spec.selector.isEmpty else { return try await self.withdraw(with: reconciler) }
        try await reconciler.keep(slice) { found in
            var right = found
            right.metadata.labels.merge(slice.metadata.labels) { $1 }
            right.endpoints = slice.endpoints
            right.ports = slice.ports
            return right
        }
    }

    /// Removes the slice, or the built-in server would answer some of the queries for the cluster's own.
    private func withdraw(with reconciler: ObjectReconciler) async throws {
        let key = ObjectKey(self.slice.metadata)
        guard try reconciler.cache(of: DiscoveryV1.EndpointSlice.self, key)?.get(key) != nil else { return }
        try await reconciler.client.delete(DiscoveryV1.EndpointSlice.self, namespace: key.namespace, name: key.name)
    }

    /// True if two port lists are equal apart from the API server's defaults.
    private static func areSame(_ found: [CoreV1.ServicePort], _ wanted: [CoreV1.ServicePort]) -> Bool {
        found.elementsEqual(wanted) { found, wanted in
            found.name == wanted.name && found.protocol == wanted.protocol && found.port == wanted.port
                && found.targetPort.intVal == wanted.targetPort.intVal
        }
    }

    private var service: CoreV1.Service {
        var service = CoreV1.Service()
        service.metadata.namespace = "kube-system"
        service.metadata.name = "kube-dns"
        service.metadata.labels = [
            "k8s-app": "kube-dns", "kubernetes.io/cluster-service": "true", "kubernetes.io/name": "CoreDNS",
        ]
        service.spec.clusterIP = self.options.dnsServiceAddress
        service.spec.type = .clusterIP
        service.spec.ports = [
            Self.port("dns", transport: .udp, number: 53, target: self.options.dns.port),
            Self.port("dns-tcp", transport: .tcp, number: 53, target: self.options.dns.port),
        ]
        return service
    }

    /// The EndpointSlice of the Service, which has no selector. This node's DNS server is its only endpoint.
    var slice: DiscoveryV1.EndpointSlice {
        let ports = [("dns", CoreV1.PortProtocol.udp), ("dns-tcp", .tcp)].map { name, transport in
            DiscoveryV1.EndpointPort {
                $0.name = name
                $0.protocol = transport
                $0.port = Int32(self.options.dns.port)
            }
        }
        return self.options.ownSlice(of: ObjectKey(namespace: "kube-system", name: "kube-dns"), ports: ports)
    }

    private static func port(_ name: String, transport: CoreV1.PortProtocol, number: Int, target: Int)
        -> CoreV1.ServicePort
    {
        var port = CoreV1.ServicePort()
        port.name = name
        port.protocol = transport
        port.port = Int32(number)
        port.targetPort.intVal = Int32(target)
        return port
    }
}
