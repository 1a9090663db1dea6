internal import KubernetesAPI

/// `kubectl describe service`.
struct ServiceDescription {
    var service: CoreV1.Service
    var slices: [DiscoveryV1.EndpointSlice]

    func text(_ events: [[String]]?) -> String {
        var out = Description()
        let spec = self.service.spec
        out.head(self.service.metadata)
        out.line(
            0,
            "Selector:",
            Describing.list(spec.selector.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" })
        )
        out.line(0, "Type:", spec.type.rawValue)
        if let policy = spec.ipFamilyPolicy { out.line(0, "IP Family Policy:", policy.rawValue) }
        out.line(0, "IP Families:", Describing.list(spec.ipFamilies.map(\.rawValue)))
        out.line(0, "IP:", spec.clusterIP)
        out.line(0, "IPs:", Describing.list(spec.clusterIPs))
        if !spec.externalIPs.isEmpty { out.line(0, "External IPs:", Describing.list(spec.externalIPs)) }
        if !spec.loadBalancerIP.isEmpty { out.line(0, "Desired LoadBalancer IP:", spec.loadBalancerIP) }
        if !spec.externalName.isEmpty { out.line(0, "External Name:", spec.externalName) }
        let balancers = self.service.status.loadBalancer.ingress.map { balancer in
            balancer.ip.isEmpty ? balancer.hostname : balancer.ip + (balancer.ipMode.map { " (\($0))" } ?? "")
        }
        if !balancers.isEmpty { out.line(0, "LoadBalancer Ingress:", balancers.joined(separator: ", ")) }
        for port in spec.ports {
            let name = Describing.orUnset(port.name)
            out.line(0, "Port:", name, "\(port.port)/\(port.`protocol`)")
            out.line(0, "TargetPort:", "\(Describing.text(port.targetPort))/\(port.`protocol`)")
            if let application = port.appProtocol { out.line(0, "AppProtocol:", application) }
            if port.nodePort > 0 { out.line(0, "NodePort:", name, "\(port.nodePort)/\(port.`protocol`)") }
            out.line(0, "Endpoints:", Describing.endpoints(self.slices, port: port.name))
        }
        out.line(0, "Session Affinity:", spec.sessionAffinity.rawValue)
        if !spec.externalTrafficPolicy.isEmpty {
            out.line(0, "External Traffic Policy:", spec.externalTrafficPolicy.rawValue)
        }
        if let policy = spec.internalTrafficPolicy { out.line(0, "Internal Traffic Policy:", policy.rawValue) }
        if spec.healthCheckNodePort != 0 { out.line(0, "HealthCheck NodePort:", String(spec.healthCheckNodePort)) }
        if !spec.loadBalancerSourceRanges.isEmpty {
            out.line(0, "LoadBalancer Source Ranges:", Describing.list(spec.loadBalancerSourceRanges))
        }
        if let distribution = spec.trafficDistribution { out.line(0, "Traffic Distribution:", distribution) }
        out.events(events)
        return out.formatted
    }
}
