internal import ControllerRuntime
internal import Core
internal import KubernetesAPI

extension CloudV1.LoadBalancer {
    /// The load balancer that a Service asks for, without its status.
    init(describing service: CoreV1.Service) {
        let spec = service.spec
        self.init()
        self.name = service.loadBalancerName
        self.serviceNamespace = service.metadata.namespace
        self.serviceName = service.metadata.name
        self.annotations = service.metadata.annotations
        self.ports = spec.ports.map { port in
            CloudV1.Port {
                $0.name = port.name
                $0.protocol = port.protocol.rawValue
                $0.port = port.port
                $0.nodePort = port.nodePort
                $0.appProtocol = port.appProtocol ?? ""
            }
        }
        self.loadBalancerIp = spec.loadBalancerIP
        let annotated = service.metadata.annotations["service.beta.kubernetes.io/load-balancer-source-ranges"] ?? ""
        let ranges = spec.loadBalancerSourceRanges.isEmpty ? [annotated] : spec.loadBalancerSourceRanges
        self.sourceRanges = ranges.flatMap { $0.split { $0 == "," || $0.isWhitespace } }.map(String.init)
        self.ipFamilies = spec.ipFamilies.map(\.rawValue)
        self.sessionAffinity = spec.sessionAffinity.rawValue
        self.externalTrafficPolicy = spec.externalTrafficPolicy.rawValue
        self.healthCheckNodePort = spec.healthCheckNodePort
    }
}

extension CoreV1.Service {
    /// The name that Kubernetes gives a Service's load balancer.
    var loadBalancerName: String { String(("a" + self.metadata.uid.filter { $0 != "-" }).prefix(32)) }

    /// The status, as the provider is told it.
    var providerIngress: [CloudV1.Ingress] {
        self.status.loadBalancer.ingress.map { point in
            CloudV1.Ingress {
                $0.ip = point.ip
                $0.hostname = point.hostname
                $0.ipMode = point.ipMode?.rawValue ?? ""
            }
        }
    }
}

extension CloudV1.EnsureLoadBalancerResponse {
    private static let ingressMax = 64

    /// The answer as a Service's status has it, with the API server's default.
    func checkedIngress() throws(ProviderCall.Failure) -> [CoreV1.LoadBalancerIngress] {
        guard (1...Self.ingressMax).contains(self.ingress.count) else {
            throw .init("the provider answered with \(self.ingress.count) ingress points")
        }
        if let point = self.ingress.first(where: { !$0.isValid }) {
            let fields = "ip \"\(point.ip)\", hostname \"\(point.hostname)\", ipMode \"\(point.ipMode)\""
            throw .init("the provider answered with an invalid ingress point: \(fields)")
        }
        return self.ingress.map { point in
            CoreV1.LoadBalancerIngress {
                $0.ip = point.ip
                $0.hostname = point.hostname
                if !point.ip.isEmpty { $0.ipMode = point.ipMode.isEmpty ? .vip : .init(rawValue: point.ipMode) }
            }
        }
    }
}

extension CloudV1.Ingress {
    fileprivate var isValid: Bool {
        let hasName = NameRules.dnsSubdomain(self.hostname).isEmpty && IPAddress(self.hostname) == nil
        guard !self.ip.isEmpty else { return hasName }
        return IPAddress(self.ip) != nil && ["", "VIP", "Proxy"].contains(self.ipMode)
            && (hasName || self.hostname.isEmpty)
    }
}
