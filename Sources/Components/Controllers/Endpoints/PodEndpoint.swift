internal import Core
internal import KubernetesAPI

/// A pod as a Service endpoint: its address, port numbers and readiness.
struct PodEndpoint: Hashable {
    /// A port as the pod has it.
    struct Port: Hashable, Comparable {
        var name: String
        var `protocol`: CoreV1.PortProtocol
        var number: Int32
        var appProtocol: String?

        static func < (left: Port, right: Port) -> Bool {
            (left.name, left.protocol.rawValue, left.number) < (right.name, right.protocol.rawValue, right.number)
        }
    }

    var address: String
    var ports: [Port]
    /// True if new connections may go to the endpoint.
    var isReady: Bool
    /// True if the pod is ready, even if it is terminating.
    var isServing: Bool
    /// The time at which `isServing` last changed, if the pod says so.
    var servingChangedAt: Instant?
    var isTerminating: Bool
    /// The pod's own name below a headless service.
    var hostname: String?
    var nodeName: String
    var target: CoreV1.ObjectReference

    /// Returns nil for a pod that has no address of the family, has ended, or matches none of the Service's ports. Also
    /// returns nil for an address that is not global unicast, such as loopback: the API would reject the whole object.
    init?(_ pod: CoreV1.Pod, of service: CoreV1.Service, family: IPFamily) {
        let addresses = (pod.status.podIPs.map(\.ip) + [pod.status.podIP]).lazy.compactMap { IPAddress($0) }
        guard !pod.status.hasTerminalPhase, let address = addresses.first(where: { $0.family == family }),
            address.isGlobalUnicast
        else { return nil }
        self.address = address.description
        self.ports = service.spec.ports.compactMap { Self.port($0, of: pod) }.sorted()
        if self.ports.isEmpty, !service.spec.ports.isEmpty { return nil }
        self.isTerminating = pod.metadata.deletionTimestamp != nil
        self.isServing = pod.isReady
        if let time = pod.status.condition(.ready)?.lastTransitionTime, !time.isUnset {
            self.servingChangedAt = time.instant
        }
        self.isReady = service.spec.publishNotReadyAddresses || (pod.isReady && !self.isTerminating)
        let isNamed = !pod.spec.hostname.isEmpty && pod.spec.subdomain == service.metadata.name
        self.hostname = isNamed ? pod.spec.hostname : nil
        self.nodeName = pod.spec.nodeName
        self.target = CoreV1.ObjectReference {
            $0.kind = "Pod"
            $0.namespace = pod.metadata.namespace
            $0.name = pod.metadata.name
            $0.uid = pod.metadata.uid
        }
    }

    /// A target port is a number, or the name of a container's port.
    private static func port(_ port: CoreV1.ServicePort, of pod: CoreV1.Pod) -> Port? {
        let transport = port.protocol.isEmpty ? .tcp : port.protocol
        var number: Int32
        if port.targetPort.isString {
            let sidecars = pod.spec.initContainers.filter(\.isSidecar)
            let named = (pod.spec.containers + sidecars).lazy.flatMap(\.ports).first { candidate in
                candidate.name == port.targetPort.strVal
                    && (candidate.protocol.isEmpty ? .tcp : candidate.protocol) == transport
            }
            guard let named else { return nil }
            number = named.containerPort
        } else {
            number = port.targetPort.intVal
            if number == 0 { number = port.port }
        }
        return Port(name: port.name, protocol: transport, number: number, appProtocol: port.appProtocol)
    }

    /// The endpoints of a service whose selector finds these pods.
    static func all(of service: CoreV1.Service, _ pods: [CoreV1.Pod], family: IPFamily) -> [PodEndpoint] {
        let selector = service.spec.selector
        return pods.compactMap { pod in
            let labels = pod.metadata.labels
            guard selector.allSatisfy({ labels[$0.key] == $0.value }) else { return nil }
            return PodEndpoint(pod, of: service, family: family)
        }
    }
}

extension PodEndpoint.Port {
    /// The port as slices have it.
    var inSlice: DiscoveryV1.EndpointPort {
        DiscoveryV1.EndpointPort {
            $0.name = self.name
            $0.protocol = self.protocol
            $0.port = self.number
            $0.appProtocol = self.appProtocol
        }
    }
}

extension DiscoveryV1.EndpointPort {
    var asPort: PodEndpoint.Port {
        PodEndpoint.Port(
            name: self.name ?? "",
            protocol: self.protocol ?? .tcp,
            number: self.port ?? 0,
            appProtocol: self.appProtocol
        )
    }
}

extension CoreV1.EndpointPort {
    var asPort: PodEndpoint.Port {
        PodEndpoint.Port(
            name: self.name,
            protocol: self.protocol,
            number: self.port,
            appProtocol: self.appProtocol
        )
    }
}
