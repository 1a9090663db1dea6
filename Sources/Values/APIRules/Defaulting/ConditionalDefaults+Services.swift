internal import KubernetesAPI
internal import Wire

extension ConditionalDefaults {
    static func addServices(_ table: inout RuleTable) {
        table.add(CoreV1.ServiceSpec.self) { spec in
            spec.sessionAffinity = spec.sessionAffinity.orDefault(.noneValue)
            spec.type = spec.type.orDefault(.clusterIP)
            Self.sessionAffinity(&spec)
            let isExternallyReachable =
                spec.type == .nodePort || spec.type == .loadBalancer
                || (spec.type == .clusterIP && !spec.externalIPs.isEmpty)
            if isExternallyReachable, spec.externalTrafficPolicy.isEmpty { spec.externalTrafficPolicy = .cluster }
            if spec.internalTrafficPolicy == nil, spec.type != .externalName {
                spec.internalTrafficPolicy = .cluster
            }
            if spec.type == .loadBalancer {
                spec.allocateLoadBalancerNodePorts = spec.allocateLoadBalancerNodePorts ?? true
            }
        }
        table.add(CoreV1.ServicePort.self) { port in
            if port.targetPort.underlying.isEmpty || port.targetPort == IntStr.IntOrString("") {
                port.targetPort = IntStr.IntOrString(port.port)
            }
        }
        table.add(CoreV1.Service.self) { service in
            guard service.spec.type == .loadBalancer else { return }
            service.status.loadBalancer.ingress = service.status.loadBalancer.ingress.map { ingress in
                var ingress = ingress
                if !ingress.ip.isEmpty { ingress.ipMode = ingress.ipMode ?? .vip }
                return ingress
            }
        }
        table.add(NetworkingV1.NetworkPolicySpec.self) { spec in
            guard spec.policyTypes.isEmpty else { return }
            spec.policyTypes = spec.egress.isEmpty ? [.ingress] : [.ingress, .egress]
        }
    }

    private static func sessionAffinity(_ spec: inout CoreV1.ServiceSpec) {
        guard spec.sessionAffinity == .clientIP else {
            if spec.sessionAffinity == .noneValue { spec.sessionAffinityConfig = nil }
            return
        }
        var config = spec.sessionAffinityConfig ?? CoreV1.SessionAffinityConfig()
        var clientIP = config.clientIP ?? CoreV1.ClientIPConfig()
        clientIP.timeoutSeconds = clientIP.timeoutSeconds ?? 10800
        config.clientIP = clientIP
        spec.sessionAffinityConfig = config
    }
}
