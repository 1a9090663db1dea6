extension NetworkingV1.ServiceCIDR {
    /// The name of the ServiceCIDR that the API server makes from its `--service-cluster-ip-range` (KEP-1880).
    package static let defaultName = "kubernetes"

    /// The ranges, at most one of each IP family.
    package var ranges: [CIDR] { self.spec.cidrs.compactMap { CIDR(network: $0) } }

    /// The condition `Ready`; nil until a controller has seen the ServiceCIDR.
    package var readiness: MetaV1.Condition? { self.status.conditions.first { $0.type == "Ready" } }

    /// Sets the condition `Ready`, whose time changes only if it says something new.
    package mutating func setReady(_ isReady: Bool, message: String, now: Instant) {
        var condition = self.readiness ?? MetaV1.Condition()
        condition.type = "Ready"
        condition.status = isReady ? .true : .false
        condition.reason = isReady ? "" : "Terminating"
        condition.message = message
        guard condition != self.readiness else { return }
        condition.lastTransitionTime = MetaV1.Time(now)
        self.status.conditions = self.status.conditions.filter { $0.type != "Ready" } + [condition]
    }
}

extension NetworkingV1.IPAddress {
    private static let manager = (label: "ipaddress.kubernetes.io/managed-by", name: "ipallocator.k8s.io")

    /// Makes the record that a Service has a cluster IP.
    package init(clusterIP: Core.IPAddress, of service: MetaV1.ObjectMeta) {
        self.init()
        self.metadata.name = clusterIP.description
        self.metadata.labels = [
            "ipaddress.kubernetes.io/ip-family": clusterIP.family.rawValue, Self.manager.label: Self.manager.name,
        ]
        self.spec.parentRef = NetworkingV1.ParentReference {
            $0.resource = "services"
            $0.namespace = service.namespace
            $0.name = service.name
        }
    }

    /// True if the API server has allocated the address to a Service, and false if somebody else has reserved it.
    package var isClusterIP: Bool { self.metadata.labels[Self.manager.label] == Self.manager.name }
}

extension CIDR {
    /// True if a Service can have this address of the range: any but the first and IPv4's broadcast address.
    package func offers(clusterIP address: IPAddress) -> Bool {
        guard self.contains(address), address != self.masked.address else { return false }
        return !address.isIPv4 || self.index(of: address) != (1 << self.hostBits) - 1
    }
}
