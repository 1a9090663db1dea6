internal import Core
internal import KubernetesAPI
internal import Logging
internal import Logs

/// The service `kubernetes`, by which pods find the API, with the servers behind it.
struct ServerAnnouncement: Sendable {
    private static let name = "kubernetes"
    private static let namespace = "default"

    let service: ResourceService
    let clusterIP: String
    /// The advertise address, at which in-cluster clients reach this server; nil if they cannot.
    let address: String?
    let port: Int
    /// The leases that track the other API servers; nil if there are none.
    let leases: ServerLeases?
    /// Says whether this server should leave its clients to the others.
    let shouldWithdraw: @Sendable () -> Bool

    /// Creates the Service, or corrects it.
    func keepService() async throws {
        let wanted = self.kubernetes
        try await self.service.ensure(wanted)
        let call = try self.service.internalCall(CoreV1.Service.self, namespace: Self.namespace, name: Self.name)
        _ = try await self.service.change(call) { old in
            var kept = CoreV1.Service(underlying: old)
            kept.spec.type = wanted.spec.type
            kept.spec.ports = wanted.spec.ports
            kept.spec.selector = [:]
            return kept.underlying
        }
    }

    /// Renews this server's lease, and writes the Endpoints and the EndpointSlice of all that have one.
    func keepEndpoints() async throws {
        guard let address else { return }
        var addresses = self.shouldWithdraw() ? try await self.leases?.withdraw().map(\.ip) ?? [] : []
        if addresses.isEmpty { addresses = try await self.leases?.renew() ?? [address] }
        try await self.service.put(self.endpoints(addresses))
        try await self.service.put(self.slice(addresses))
    }

    /// Takes servers out of the Service as soon as their leases are gone, until the task is cancelled.
    func followDepartures(logger: Logger) async {
        guard let leases else { return }
        repeat {
            do {
                try await leases.followDepartures {
                    try await self.keepEndpoints()
                    logger.succeeded(to: "follow the other API servers")
                }
            } catch {
                if Task.isCancelled { return }
                logger.failed(to: "follow the other API servers", cause: error, logAfter: .zero)
            }
        } while (try? await self.service.clock.sleep(for: .seconds(1))) != nil
    }

    private var kubernetes: CoreV1.Service {
        CoreV1.Service {
            $0.metadata.name = Self.name
            $0.metadata.namespace = Self.namespace
            $0.metadata.labels = ["component": "apiserver", "provider": "kubernetes"]
            $0.spec.type = .clusterIP
            $0.spec.clusterIP = self.clusterIP
            $0.spec.ports = [
                CoreV1.ServicePort {
                    $0.name = "https"
                    $0.port = 443
                    $0.protocol = .tcp
                    $0.targetPort = IntStr.IntOrString {
                        $0.type = 0
                        $0.intVal = Int32(self.port)
                    }
                }
            ]
        }
    }

    private func endpoints(_ addresses: [String]) -> CoreV1.Endpoints {
        CoreV1.Endpoints {
            $0.metadata.name = Self.name
            $0.metadata.namespace = Self.namespace
            $0.metadata.labels = ["endpointslice.kubernetes.io/skip-mirror": "true"]
            $0.subsets = [
                CoreV1.EndpointSubset {
                    $0.addresses = addresses.map { address in CoreV1.EndpointAddress { $0.ip = address } }
                    $0.ports = [
                        CoreV1.EndpointPort {
                            $0.name = "https"
                            $0.port = Int32(self.port)
                            $0.protocol = .tcp
                        }
                    ]
                }
            ]
        }
    }

    private func slice(_ addresses: [String]) -> DiscoveryV1.EndpointSlice {
        DiscoveryV1.EndpointSlice {
            $0.metadata.name = Self.name
            $0.metadata.namespace = Self.namespace
            $0.metadata.labels = [DiscoveryV1.EndpointSlice.serviceNameLabel: Self.name]
            $0.addressType = (IPAddress(self.address ?? "")?.family ?? .ipv4).addressType
            $0.endpoints = addresses.map { address in
                DiscoveryV1.Endpoint {
                    $0.addresses = [address]
                    $0.conditions.ready = true
                }
            }
            $0.ports = [
                DiscoveryV1.EndpointPort {
                    $0.name = "https"
                    $0.port = Int32(self.port)
                    $0.protocol = .tcp
                }
            ]
        }
    }
}
