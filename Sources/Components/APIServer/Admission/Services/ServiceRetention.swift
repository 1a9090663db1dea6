internal import KubernetesAPI

/// Field retention on Service updates: keeps allocated values that the client omits, and drops values tied to the old
/// Service type even if the client repeats them.
enum ServiceRetention {
    static func apply(to service: inout CoreV1.Service, from old: CoreV1.Service) {
        Self.keepAddress(&service.spec, old.spec)
        if service.spec.hasNodePorts, old.spec.hasNodePorts { Self.keepNodePorts(&service.spec, old.spec) }
        if service.spec.needsHealthCheck, old.spec.needsHealthCheck, service.spec.healthCheckNodePort == 0 {
            service.spec.healthCheckNodePort = old.spec.healthCheckNodePort
        }
        Self.dropWhatIsOfTheOldType(&service.spec, old.spec)
        if service.spec.type != .loadBalancer { service.status.loadBalancer = CoreV1.LoadBalancerStatus() }
    }

    private static func keepAddress(_ spec: inout CoreV1.ServiceSpec, _ old: CoreV1.ServiceSpec) {
        if spec.type != .externalName, old.type != .externalName {
            if spec.clusterIP.isEmpty { spec.clusterIP = old.clusterIP }
            if spec.clusterIPs.isEmpty { spec.clusterIPs = old.clusterIPs }
        }
        // A client that knows only `clusterIP` does not update `clusterIPs` with it.
        if spec.clusterIP != old.clusterIP, spec.clusterIPs == old.clusterIPs {
            spec.clusterIPs = spec.clusterIP.isEmpty ? [] : [spec.clusterIP]
        }
        if spec.ipFamilies.isEmpty { spec.ipFamilies = old.ipFamilies }
        if spec.ipFamilyPolicy == nil { spec.ipFamilyPolicy = old.ipFamilyPolicy }
    }

    /// Restores omitted node ports, matching ports by name. A number that another port now uses is not restored.
    private static func keepNodePorts(_ spec: inout CoreV1.ServiceSpec, _ old: CoreV1.ServiceSpec) {
        var ports = spec.ports
        let used = Set(ports.map(\.nodePort))
        let held = Dictionary(old.ports.map { ($0.name, $0.nodePort) }) { $1 }
        for index in ports.indices where ports[index].nodePort == 0 {
            if let number = held[ports[index].name], !used.contains(number) { ports[index].nodePort = number }
        }
        spec.ports = ports
    }

    /// Clears the fields of the old Service type that the client left unchanged. Validation rejects the changed ones.
    private static func dropWhatIsOfTheOldType(_ spec: inout CoreV1.ServiceSpec, _ old: CoreV1.ServiceSpec) {
        if old.hasNodePorts, !spec.hasNodePorts, spec.ports.map(\.nodePort) == old.ports.map(\.nodePort) {
            var ports = spec.ports
            for index in ports.indices { ports[index].nodePort = 0 }
            spec.ports = ports
        }
        if old.needsHealthCheck, !spec.needsHealthCheck, spec.healthCheckNodePort == old.healthCheckNodePort {
            spec.healthCheckNodePort = 0
        }
        if spec.type == .externalName {
            spec.internalTrafficPolicy = nil
            if spec.clusterIP == old.clusterIP, spec.clusterIPs.isEmpty || spec.clusterIPs == old.clusterIPs {
                spec.clusterIP = ""
                spec.clusterIPs = []
            }
            if spec.ipFamilies == old.ipFamilies { spec.ipFamilies = [] }
            if spec.ipFamilyPolicy == old.ipFamilyPolicy { spec.ipFamilyPolicy = nil }
        }
        if old.type == .loadBalancer, spec.type != .loadBalancer {
            if spec.allocateLoadBalancerNodePorts == old.allocateLoadBalancerNodePorts {
                spec.allocateLoadBalancerNodePorts = nil
            }
            if spec.loadBalancerClass == old.loadBalancerClass { spec.loadBalancerClass = nil }
        }
        if old.isExternallyReachable, !spec.isExternallyReachable,
            spec.externalTrafficPolicy == old.externalTrafficPolicy
        {
            spec.externalTrafficPolicy = .unset
        }
    }
}

extension CoreV1.ServiceSpec {
    /// True if the Service may have NodePorts.
    var hasNodePorts: Bool { self.type == .nodePort || self.type == .loadBalancer }

    /// True if ports without a `nodePort` are allocated one.
    var wantsNodePorts: Bool {
        self.type == .nodePort || (self.type == .loadBalancer && self.allocateLoadBalancerNodePorts != false)
    }

    /// True if the Service needs a `healthCheckNodePort`, by which load balancers find the nodes with endpoints.
    var needsHealthCheck: Bool { self.type == .loadBalancer && self.externalTrafficPolicy == .local }

    var isExternallyReachable: Bool { self.hasNodePorts || (self.type == .clusterIP && !self.externalIPs.isEmpty) }
}
