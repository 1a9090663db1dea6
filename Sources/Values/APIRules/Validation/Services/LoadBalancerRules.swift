internal import Core
internal import KubernetesAPI
internal import Wire

/// Validation of a Service's fields for external load balancers.
enum LoadBalancerRules {
    /// The legacy annotation for `loadBalancerSourceRanges`.
    private static let sourceRanges = "service.beta.kubernetes.io/load-balancer-source-ranges"
    private static let onlyForBalancers = "may only be used when `type` is 'LoadBalancer'"

    static func errors(_ service: CoreV1.Service, _ path: FieldPath) -> [FieldError] {
        let spec = service.spec
        let isBalanced = spec.type == .loadBalancer
        var errors = Self.rangeErrors(service, path.child("LoadBalancerSourceRanges"))
        if spec.allocateLoadBalancerNodePorts != nil, !isBalanced {
            errors.append(.forbidden(path.child("allocateLoadBalancerNodePorts"), Self.onlyForBalancers))
        }
        guard let name = spec.loadBalancerClass else { return errors }
        let place = path.child("loadBalancerClass")
        return errors
            + (isBalanced
                ? Check.name(name, at: place, rule: NameRules.qualifiedName)
                : [.forbidden(place, Self.onlyForBalancers)])
    }

    private static func rangeErrors(_ service: CoreV1.Service, _ path: FieldPath) -> [FieldError] {
        let ranges = service.spec.loadBalancerSourceRanges
        let isBalanced = service.spec.type == .loadBalancer
        guard ranges.isEmpty else {
            return (isBalanced ? [] : [.forbidden(path, Self.onlyForBalancers)])
                + ranges.enumerated().flatMap { Check.network($1.trimmed, path.index($0)) }
        }
        guard let text = service.metadata.annotations[Self.sourceRanges] else { return [] }
        let place = FieldPath("metadata.annotations").key(Self.sourceRanges)
        return (isBalanced ? [] : [.forbidden(place, Self.onlyForBalancers)])
            + (text.trimmed.isEmpty ? [] : text.split(separator: ",", omittingEmptySubsequences: false))
            .flatMap { Check.network(String($0).trimmed, place) }
    }

    /// Validates `healthCheckNodePort`, at which a load balancer checks whether a node has endpoints of the Service.
    static func healthCheckErrors(_ spec: CoreV1.ServiceSpec, _ path: FieldPath) -> [FieldError] {
        let port = spec.healthCheckNodePort
        guard Self.needsHealthCheck(spec) else {
            let detail = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"
            return port == 0 ? [] : [.invalid(path, .integer(port), detail)]
        }
        return port == 0 ? [.required(path)] : Check.portNumber(port, path)
    }

    private static func needsHealthCheck(_ spec: CoreV1.ServiceSpec) -> Bool {
        spec.type == .loadBalancer && spec.externalTrafficPolicy == .local
    }

    static func updateErrors(_ spec: CoreV1.ServiceSpec, from old: CoreV1.ServiceSpec) -> [FieldError] {
        var errors: [FieldError] = []
        if spec.type == .loadBalancer, old.type == .loadBalancer, spec.loadBalancerClass != old.loadBalancerClass {
            let value = spec.loadBalancerClass.map { BadValue.string($0) } ?? .null
            errors.append(.invalid("spec.loadBalancerClass", value, "may not change once set"))
        }
        if Self.needsHealthCheck(spec), Self.needsHealthCheck(old), spec.healthCheckNodePort != old.healthCheckNodePort
        {
            errors.append(.forbidden("spec.healthCheckNodePort", Check.immutable))
        }
        return errors
    }

    /// Validates `status.loadBalancer.ingress` of a Service or an Ingress.
    static func statusErrors(_ points: [(ip: String, hostname: String)]) -> [FieldError] {
        points.enumerated().flatMap { index, point in
            let path = FieldPath("status.loadBalancer.ingress").index(index)
            var errors = point.ip.isEmpty ? [] : Check.ipAddress(point.ip, path.child("ip"))
            errors += Check.name(unlessEmpty: point.hostname, path.child("hostname"), NameRules.dnsSubdomain)
            if IPAddress(point.hostname) != nil {
                errors.append(.invalid(path.child("hostname"), point.hostname, "must be a DNS name, not an IP address"))
            }
            return errors
        }
    }
}
