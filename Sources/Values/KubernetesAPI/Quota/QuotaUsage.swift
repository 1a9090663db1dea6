/// The ResourceQuota usage of objects.
package enum QuotaUsage {
    private static let computed = ["cpu", "memory", "ephemeral-storage"]
    /// The resources that also have a legacy quota name without the `count/` prefix.
    private static let named: Set<String> = [
        "configmaps", "persistentvolumeclaims", "replicationcontrollers", "resourcequotas", "secrets", "services",
    ]
    private static let classMark = ".storageclass.storage.k8s.io/"
    private static let devicesSuffix = ".deviceclass.resource.k8s.io/devices"

    /// An object's usage, by quota resource name; `resource` is the object's kind.
    package static func of(_ object: Message, _ resource: GroupResource, now: Instant) -> [String: Quantity] {
        var usage: [String: Quantity] = ["count/\(resource)": Quantity(1)]
        if resource.group.isEmpty, Self.named.contains(resource.resource) { usage[resource.resource] = Quantity(1) }
        switch object.schema {
        case CoreV1.Pod.schema:
            let pod = CoreV1.Pod(underlying: object)
            guard Self.isAlive(pod, now) else { break }
            usage["pods"] = Quantity(1)
            usage.merge(
                Self.amounts(
                    requests: PodResources.requests(of: pod),
                    limits: PodResources.limits(of: pod)
                )
            ) { $1 }
        case CoreV1.Service.schema: usage.merge(Self.service(CoreV1.Service(underlying: object))) { $1 }
        case CoreV1.PersistentVolumeClaim.schema:
            usage.merge(Self.claim(CoreV1.PersistentVolumeClaim(underlying: object))) { $1 }
        case ResourceV1.ResourceClaim.schema:
            for (name, count) in DeviceQuota.counts(of: ResourceV1.ResourceClaim(underlying: object)) {
                usage[name + Self.devicesSuffix] = count
            }
        default: break
        }
        return usage
    }

    /// True if objects of a kind count against the quota resource `name`.
    package static func concerns(_ name: String, _ resource: GroupResource) -> Bool {
        if name == "count/\(resource)" { return true }
        if resource.group == "resource.k8s.io" {
            let isExtended = name.hasPrefix("requests.") && Self.isExtended(name)
            return resource.resource == "resourceclaims" && (isExtended || name.hasSuffix(Self.devicesSuffix))
        }
        guard resource.group.isEmpty else { return false }
        switch resource.resource {
        case "pods":
            if name == "pods" || Self.computed.contains(name) || name.hasPrefix("hugepages-") { return true }
            if name.hasPrefix("limits.") { return true }
            return name.hasPrefix("requests.") && name != "requests.storage"
        case "persistentvolumeclaims":
            return name == "persistentvolumeclaims" || name == "requests.storage" || name.contains(Self.classMark)
        case "services": return name == "services" || name.hasPrefix("services.")
        default: return Self.named.contains(resource.resource) && name == resource.resource
        }
    }

    /// Returns false for a pod that has finished or is overdue for deletion, which counts only toward `count/pods`.
    private static func isAlive(_ pod: CoreV1.Pod, _ now: Instant) -> Bool {
        guard !pod.status.hasTerminalPhase else { return false }
        guard let deletion = pod.metadata.deletionTimestamp, let seconds = pod.metadata.deletionGracePeriodSeconds
        else {
            return true
        }
        // Kubernetes gives a pod whose grace period is over as much time again before it stops counting it.
        return now <= deletion.instant + .seconds(seconds)
    }

    private static func isExtended(_ name: String) -> Bool {
        name.contains("/") && (!name.contains("kubernetes.io/") || name.contains(ResourceClaims.classResourcePrefix))
    }

    /// Amounts by the names that quotas give them.
    static func amounts(requests: [String: Quantity], limits: [String: Quantity]) -> [String: Quantity] {
        var usage: [String: Quantity] = [:]
        for (name, amount) in requests {
            if Self.computed.contains(name) || name.hasPrefix("hugepages-") { usage[name] = amount }
            if usage[name] != nil || Self.isExtended(name) { usage["requests.\(name)"] = amount }
        }
        for (name, amount) in limits where Self.computed.contains(name) { usage["limits.\(name)"] = amount }
        return usage
    }

    private static func service(_ service: CoreV1.Service) -> [String: Quantity] {
        let ports = Int64(service.spec.ports.count)
        switch service.spec.type {
        case .nodePort: return ["services.nodeports": Quantity(ports), "services.loadbalancers": .zero]
        case .loadBalancer:
            let given = Int64(service.spec.ports.count { $0.nodePort != 0 })
            let hasAll = service.spec.allocateLoadBalancerNodePorts ?? true
            return ["services.nodeports": Quantity(hasAll ? ports : given), "services.loadbalancers": Quantity(1)]
        default: return ["services.nodeports": .zero, "services.loadbalancers": .zero]
        }
    }

    private static func claim(_ claim: CoreV1.PersistentVolumeClaim) -> [String: Quantity] {
        var usage: [String: Quantity] = [:]
        let storageClass = claim.className
        if !storageClass.isEmpty {
            usage["\(storageClass)\(Self.classMark)persistentvolumeclaims"] = Quantity(1)
        }
        // Lowering the request after a failed expansion does not free storage that may already be allocated.
        let sizes = [claim.spec.resources.requests["storage"], claim.status.allocatedResources["storage"]]
        if let request = sizes.compactMap({ $0?.amount }).max()?.rounded(to: 0) {
            usage["requests.storage"] = request
            if !storageClass.isEmpty { usage["\(storageClass)\(Self.classMark)requests.storage"] = request }
        }
        return usage
    }
}
